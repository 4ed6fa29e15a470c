// The changes that `kuberc set` makes to the preferences: command defaults, aliases and the credential plugin policy.
import { toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { aggregateErrors, CommandError } from '../../errors.ts';
import type { KubectlFlags } from '../../flagValues.ts';

type Change = (preference: Json) => Json;

const sections = ['defaults', 'aliases', 'credentialplugin'] as const;
const policies = ['AllowAll', 'DenyAll', 'Allowlist'] as const;

function validateFlags(flags: KubectlFlags): void {
  const section = flags.string('section');
  const quoted = (words: readonly string[]): string =>
    words
      .map(goQuote)
      .join(', ')
      .replace(/, (?=[^,]*$)/, ', or ');
  const problem = (): string | undefined => {
    if (!sections.some((each) => each === section)) return `--section must be ${quoted(sections)}, got: ${section}`;
    if (section === 'aliases' && !flags.string('name')) return '--name is required when --section=aliases';
    if (section === 'defaults' && flags.string('name')) return '--name should not be specified when --section=defaults';
    if (section === 'defaults' && (flags.list('prependarg').length > 0 || flags.list('appendarg').length > 0))
      return '--prependarg and --appendarg are only valid for --section=aliases';
    if (section !== 'credentialplugin')
      return flags.string('command') ? undefined : '--command is required when --section=aliases or --section=defaults';

    const policy = flags.string('policy');
    const entries = flags.list('allowlist-entry').length;
    if (!policy) return '--policy is required when --section=credentialplugin';
    if (!policies.some((each) => each === policy)) return ` --policy must be  ${quoted(policies)}, got: ${policy}`;
    if (policy === 'Allowlist')
      return entries > 0
        ? undefined
        : '--allowlist-entry is required when --section=credentialplugin and --policy=Allowlist';

    return entries === 0
      ? undefined
      : '--allowlist-entry may only be used when --section=credentialplugin and --policy=Allowlist';
  };
  const found = problem();
  if (found) throw new CommandError(found);
}

function optionsOf(flags: KubectlFlags): Json[] {
  return flags.list('option').map((text) => {
    const equals = text.indexOf('=');
    if (equals < 0) throw new CommandError(`invalid option format ${goQuote(text)}, expected flag=value`);
    return { name: text.slice(0, equals).replace(/^-+/, ''), default: text.slice(equals + 1) };
  });
}

/** Returns the list with the entry of the same name replaced, or with the new entry appended. */
function upsertEntry(
  list: Json[] | null,
  key: string,
  name: string,
  overwrite: boolean,
  conflictMessage: string,
  make: (old: Json | undefined) => Json,
): Json[] {
  const at = (list ?? []).findIndex((entry) => entry[key] === name);
  if (at < 0) return [...(list ?? []), make(undefined)];
  if (!overwrite) throw new CommandError(`${conflictMessage}, use --overwrite to replace`);
  return (list as Json[]).with(at, make((list as Json[])[at]));
}

/** Keeps the old value if the flag was not given. */
const orOld = (given: readonly Json[], old: Json): Json => (given.length > 0 ? given : (old ?? null));

function setDefaults(flags: KubectlFlags): Change {
  const command = flags.string('command');
  const options = optionsOf(flags);
  return (preference) => ({
    ...preference,
    defaults: upsertEntry(
      preference.defaults,
      'command',
      command,
      flags.bool('overwrite'),
      `defaults for command ${goQuote(command)} already exist`,
      (old) => ({
        command,
        options: orOld(options, old?.options),
      }),
    ),
  });
}

function setAlias(flags: KubectlFlags): Change {
  const name = flags.string('name');
  const options = optionsOf(flags);
  const make = (old: Json | undefined): Json => {
    const lists = {
      prependArgs: orOld(flags.list('prependarg'), old?.prependArgs),
      appendArgs: orOld(flags.list('appendarg'), old?.appendArgs),
      options: orOld(options, old?.options),
    };
    return {
      name,
      command: flags.string('command'),
      ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list?.length > 0)),
    };
  };
  return (preference) => ({
    ...preference,
    aliases: upsertEntry(
      preference.aliases,
      'name',
      name,
      flags.bool('overwrite'),
      `alias ${goQuote(name)} already exists`,
      make,
    ),
  });
}

function parseAllowlistEntry(pair: string): Json {
  const equals = pair.indexOf('=');
  const field = pair.slice(0, equals);
  if (equals < 0) throw new Error(`improperly formatted allowlist entry: ${goQuote(pair)}`);
  if (field === 'name') throw new Error('allowlist entry field "name" is deprecated, use "command" instead');
  if (field !== 'command') throw new Error(`unrecognized allowlist entry field: ${goQuote(field)}`);
  if (pair.slice(equals + 1).trim() === '')
    throw new Error(`empty value in allowlist entry for field ${goQuote(field)}`);
  return { command: pair.slice(equals + 1) };
}

function setPolicy(flags: KubectlFlags): Change {
  const errors: Error[] = [];
  const entries = flags.list('allowlist-entry').flatMap((text) =>
    text.split(',').flatMap((pair) => {
      try {
        return [parseAllowlistEntry(pair)];
      } catch (error) {
        errors.push(toError(error));
        return [];
      }
    }),
  );
  const failed = aggregateErrors(errors);
  if (failed) throw failed;
  const policy = flags.string('policy');
  return (preference) => ({
    ...preference,
    credentialPluginPolicy: policy,
    ...(policy === 'Allowlist' ? { credentialPluginAllowlist: entries } : {}),
  });
}

/** Validates the flags and returns the change that they describe. */
export function buildKubercChange(flags: KubectlFlags): Change {
  validateFlags(flags);
  const section = flags.string('section');
  return section === 'defaults' ? setDefaults(flags) : section === 'aliases' ? setAlias(flags) : setPolicy(flags);
}
