// Applies the user's kuberc preferences to a command line: expands aliases and overrides flag defaults.
import { errorMessage, succeeds } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Release } from '#releases/index.ts';
import { clientReleaseOf, type KubectlEnvironment } from '../environment.ts';
import { CommandError, exitError, UnknownCommand } from '../errors.ts';
import { findCommand, type ResolvedKubectlCommand } from '../grammar/find.ts';
import type { FlagDefinition } from '../grammar/flagTypes.ts';
import { type KubercAlias, type KubercOption, type KubercPreferences, readPreferences } from './file.ts';

export interface CommandWithPreferences {
  found: ResolvedKubectlCommand;
  /** Values for flags that are not on the command line, each with the error to throw if it is invalid. */
  options: readonly { flag: FlagDefinition; text: string; failure(reason: string): Error }[];
}

const preferencesError = (error: unknown): Error =>
  exitError(1, `error occurred while applying preferences ${errorMessage(error)}`);

/** Like `findCommand`, but applies the kuberc preferences. */
export function findCommandWithPreferences(
  argv: readonly string[],
  environment: KubectlEnvironment,
): CommandWithPreferences {
  let preferences: KubercPreferences | undefined;
  const release = clientReleaseOf(environment);
  if (environment.env.KUBECTL_KUBERC === 'false') return withoutPreferences(argv, release);
  try {
    preferences = argv.length > 0 ? readPreferences(argv, environment) : undefined;
  } catch (error) {
    throw preferencesError(error);
  }
  if (!preferences) return { found: findCommand(argv, release), options: [] };
  const alias = findAlias(argv, preferences);
  return alias
    ? expandAlias(argv, alias, preferences, release)
    : { found: findCommand(argv, release), options: defaultsFor(argv, preferences, environment) };
}

/** Disabling preferences also removes the `kuberc` command and the --kuberc flag. */
function withoutPreferences(argv: readonly string[], release: Release): CommandWithPreferences {
  const found = findCommand(argv, release);
  if (found.command.command.split(' ')[0] === 'kuberc')
    throw new UnknownCommand('unknown command "kuberc" for "kubectl"');
  found.flags.byName.delete('kuberc');
  return { found, options: [] };
}

function isCommand(words: readonly string[]): boolean {
  return succeeds(() => findCommand(words));
}

/** Finds the alias in the arguments. Aliases never override built-in commands. */
function findAlias(
  argv: readonly string[],
  { aliases }: KubercPreferences,
): (KubercAlias & { at: number }) | undefined {
  const at = argv.findIndex((word) => !word.startsWith('-') && !word.startsWith('__complete'));
  const alias = aliases.find(({ name }) => name === argv[at]);
  return alias && !isCommand(argv) ? { ...alias, at } : undefined;
}

const wordsOf = (command: string): string[] => command.split(/\s+/).filter(Boolean);

function expandAlias(
  argv: readonly string[],
  alias: KubercAlias & { at: number },
  { defaults }: KubercPreferences,
  release: Release,
): CommandWithPreferences {
  const words = wordsOf(alias.command);
  if (!isCommand(words))
    throw preferencesError(
      new Error(
        `command ${goQuote(alias.command)} not found to set alias ${goQuote(alias.name)}: [${words.join(' ')}]`,
      ),
    );
  if (defaults.some(({ command }) => command === alias.name))
    throw preferencesError(new Error(`alias ${alias.name} can not be overridden`));
  const found = findCommand(
    [...argv.slice(0, alias.at), ...words, ...alias.prependArgs, ...argv.slice(alias.at + 1), ...alias.appendArgs],
    release,
  );
  const options = optionsFor(found, alias.options, argv, {
    unknown: (name) => `invalid alias flag ${name} in alias kubectl`,
    unfit: ({ name, default: value }, reason) =>
      `could not apply value ${value} to flag ${name} in alias kubectl err: ${reason}`,
  });
  return { found, options };
}

function defaultsFor(
  argv: readonly string[],
  { defaults }: KubercPreferences,
  environment: KubectlEnvironment,
): CommandWithPreferences['options'] {
  if (!isCommand(argv)) return [];
  const found = findCommand(argv, clientReleaseOf(environment));
  return defaults.flatMap(({ command, options }) => {
    const words = wordsOf(command);
    if (!isCommand(words)) {
      environment.stderr(`Warning: command ${goQuote(command)} not found to set kuberc override\n`);
      return [];
    }
    if (findCommand(words).command.name !== found.command.name) return [];
    return optionsFor(found, options, argv, {
      unknown: (name) => `invalid flag ${name} for command ${command}`,
      unfit: ({ name, default: value }, reason) =>
        `could not apply override value ${value} to flag ${name} in command ${command} err: ${reason}`,
    });
  });
}

interface OptionErrorMessages {
  unknown(name: string): string;
  unfit(option: KubercOption, reason: string): string;
}

function optionsFor(
  { flags }: ResolvedKubectlCommand,
  options: readonly KubercOption[],
  argv: readonly string[],
  messages: OptionErrorMessages,
): CommandWithPreferences['options'] {
  return options.flatMap((option) => {
    const flag = flags.byName.get(option.name);
    if (!flag) throw preferencesError(new Error(messages.unknown(option.name)));
    if (isFlagGiven(flag, flags.byShort, argv)) return [];
    return [
      {
        flag,
        text: option.default,
        failure: (reason: string) => preferencesError(new CommandError(messages.unfit(option, reason))),
      },
    ];
  });
}

/** Whether the flag is on the command line: `--output x`, `--output=x`, `-ox`, or in a group of short flags. */
function isFlagGiven(
  { name, short }: FlagDefinition,
  shorts: ReadonlyMap<string, unknown>,
  argv: readonly string[],
): boolean {
  return argv.some((word) => {
    if (word === `--${name}` || word.startsWith(`--${name}=`)) return true;
    if (!short) return false;
    const letters = /^-([a-zA-Z]+)$/.exec(word)?.[1] ?? '';
    return (
      word.startsWith(`-${short}`) || (letters.includes(short) && [...letters].every((letter) => shorts.has(letter)))
    );
  });
}
