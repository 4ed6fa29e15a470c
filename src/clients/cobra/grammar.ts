// The command-line grammar of cobra programs: nested subcommands, with flags allowed in any position.

import { getOwn } from '#lib/json.ts';
import type { FlagDefinition, FlagType, KnownFlags } from '../kubectl/grammar/flagTypes.ts';
import { firstPositionalIndex } from '../kubectl/grammar/positionals.ts';

export interface FlagFact {
  short?: string;
  /**
   * The value's type name in the help, with the value used if none is given (`string[="unset"]`). Undefined for a
   * boolean flag.
   */
  value?: string;
  usage: string;
  /** The default as shown in the help. */
  default?: string;
  /** The actual default, if it differs from the one in the help. */
  unset?: string;
  /** The deprecation message, naming the replacement. */
  deprecated?: string;
}

export type NamedCobraFlag = FlagFact & { name: string };

export interface CommandFact {
  short: string;
  /** The long description in the help. Defaults to `short`. */
  long?: string;
  example?: string;
  /**
   * The text after the command name in the usage line. Defaults to ` [flags]`. Empty for a command that cannot be run.
   */
  use?: string;
  aliases?: readonly string[];
  /** Keys into the program's `flags` table. */
  flags?: readonly string[];
  /** Flags that subcommands inherit. */
  persistent?: readonly string[];
}

export interface CobraFacts {
  /** Keyed by flag name. Flags that share a name get a numeric suffix, as in `token#2`. */
  flags: Readonly<Record<string, FlagFact>>;
  /**
   * Keyed by command path, such as `init phase certs`. The root's path is empty. Phases are listed in execution order.
   */
  commands: Readonly<Record<string, CommandFact>>;
}

/** The settings for parsing a program's command line. */
export interface CobraGrammar {
  facts: CobraFacts;
  /** Whether an unambiguous prefix of a command name is accepted. */
  takesPrefixes?: boolean;
  /** Whether underscores are accepted in place of dashes in flag names. */
  takesUnderscores?: boolean;
}

const types: Readonly<Record<string, FlagType>> = {
  string: 'string',
  strings: 'slice',
  stringArray: 'array',
  stringToString: 'map',
  postRendererArgsSlice: 'array',
  int: 'int',
  uint: 'int',
  int32: 'int32',
  duration: 'duration',
  Level: 'int32',
  moduleSpec: 'string',
};

const helpFlag: FlagDefinition = { name: 'help', short: 'h', type: 'bool', default: 'false', alone: 'true' };

const unquoted = (text: string): string => (text.startsWith('"') ? JSON.parse(text) : text);

export function toFlagDefinition({
  name,
  short = '',
  value,
  default: displayed = '',
  unset,
  deprecated,
}: NamedCobraFlag): FlagDefinition {
  const [, word = '', alone = ''] = /^([^[]*)(?:\[=(.*)\])?$/.exec(value ?? '') ?? [];
  const type = value === undefined ? 'bool' : (types[word] ?? 'string');
  const defaultValue = unset ?? unquoted(displayed);
  const empty = getOwn({ bool: 'false', int: '0', int32: '0', duration: '0s' }, type) ?? '';
  return {
    name,
    short,
    type,
    default: defaultValue || empty,
    alone: type === 'bool' ? 'true' : unquoted(alone),
    ...(deprecated ? { deprecated } : {}),
  };
}

export const commandNameOf = (path: string): string => path.slice(path.lastIndexOf(' ') + 1);
const parentOf = (path: string): string | undefined =>
  path === '' ? undefined : path.slice(0, Math.max(path.lastIndexOf(' '), 0));

/** Returns the paths of a command's direct subcommands. */
export const subcommandsOf = ({ commands }: CobraFacts, path: string): string[] =>
  Object.keys(commands).filter((each) => each !== '' && parentOf(each) === path);

function childNamed({ facts, takesPrefixes }: CobraGrammar, path: string, word: string): string | undefined {
  const children = subcommandsOf(facts, path);
  const near = takesPrefixes ? children.filter((each) => commandNameOf(each).startsWith(word)) : [];
  return (
    children.find((each) => commandNameOf(each) === word || facts.commands[each]?.aliases?.includes(word)) ??
    (near.length === 1 ? near[0] : undefined)
  );
}

export const lookUpFlagFacts = ({ flags }: CobraFacts, keys: readonly string[] = []): NamedCobraFlag[] =>
  keys.map((key) => ({ ...(flags[key] as FlagFact), name: key.replace(/#.*$/, '') }));

/** Returns the persistent flags of a command's ancestors, nearest first. */
export function inheritedFlagsOf(facts: CobraFacts, path: string): NamedCobraFlag[] {
  const found: NamedCobraFlag[] = [];
  for (let above = parentOf(path); above !== undefined; above = parentOf(above))
    found.push(...lookUpFlagFacts(facts, facts.commands[above]?.persistent));
  return found;
}

export function flagsFor({ facts, takesUnderscores }: CobraGrammar, path: string): KnownFlags {
  const command = facts.commands[path];
  const own = [...lookUpFlagFacts(facts, command?.flags), ...lookUpFlagFacts(facts, command?.persistent)].map(
    toFlagDefinition,
  );
  const byName = new Map<string, FlagDefinition>();
  const byShort = new Map<string, FlagDefinition>();
  for (const flag of [...own, ...inheritedFlagsOf(facts, path).map(toFlagDefinition), helpFlag]) {
    if (byName.has(flag.name)) continue;
    byName.set(flag.name, flag);
    if (flag.short && !byShort.has(flag.short)) byShort.set(flag.short, flag);
  }
  return { byName, byShort, own, named: (name) => byName.get(takesUnderscores ? name.replaceAll('_', '-') : name) };
}

/** Resolves the command path and returns it with the remaining arguments. */
export function findCommand(
  grammar: CobraGrammar,
  argv: readonly string[],
): { path: string; args: string[]; unknown?: string } {
  const args = [...argv];
  for (let path = ''; ;) {
    const at = firstPositionalIndex(args, flagsFor(grammar, path));
    const word = args[at];
    const below = word === undefined ? undefined : childNamed(grammar, path, word);
    if (below === undefined) return { path, args, ...(word !== undefined ? { unknown: word } : {}) };
    args.splice(at, 1);
    path = below;
  }
}
