// Formats the help and usage output of cobra programs.
import { byCodePoint } from '#lib/go/goFormat.ts';
import {
  type CobraFacts,
  type CobraGrammar,
  type CommandFact,
  commandNameOf,
  inheritedFlagsOf,
  lookUpFlagFacts,
  type NamedCobraFlag,
  subcommandsOf,
} from './grammar.ts';

/** The flags that a command's usage lists. */
export interface ShownFlags {
  own: readonly NamedCobraFlag[];
  /** Flags inherited from parent commands. */
  global: readonly NamedCobraFlag[];
}

/** The data needed to print a program's help. */
export interface CobraManual extends CobraGrammar {
  name: string;
  /** Returns the description printed before the usage in help output. If absent, help prints only the usage. */
  describe?(path: string): string;
  /** Printed after the usage in help output. */
  helpFooter?: string;
  /** Formats a command's usage, for programs with a custom template. */
  usage?(path: string, flags: ShownFlags): string;
}

const widthOf = (text: string): number => [...text].length;

export function formatFlagList(flags: readonly NamedCobraFlag[]): string {
  const heads = flags.map(
    ({ name, short, value }) => `${short ? `  -${short}, ` : '      '}--${name}${value ? ` ${value}` : ''}`,
  );
  const width = Math.max(...heads.map(widthOf)) + 3;
  const text = ({ usage, default: displayed }: NamedCobraFlag): string =>
    `${usage.replaceAll('\n', `\n${' '.repeat(width)}`)}${displayed ? ` (default ${displayed})` : ''}\n`;
  return flags.map((flag, i) => (heads[i] as string).padEnd(width) + text(flag)).join('');
}

export const visibleFlags = (flags: readonly NamedCobraFlag[]): NamedCobraFlag[] =>
  [...new Map(flags.map((flag) => [flag.name, flag])).values()]
    .filter(({ deprecated }) => !deprecated)
    .sort((a, b) => byCodePoint(a.name, b.name));

function shownFlags({ name: program, facts }: CobraManual, path: string, help: boolean): ShownFlags {
  const { flags, persistent } = facts.commands[path] as CommandFact;
  const own = visibleFlags([
    ...lookUpFlagFacts(facts, flags),
    ...lookUpFlagFacts(facts, persistent),
    ...(help ? [{ name: 'help', short: 'h', usage: `help for ${commandNameOf(path) || program}` }] : []),
  ]);
  return {
    own,
    global: visibleFlags(inheritedFlagsOf(facts, path)).filter(({ name }) => !own.some((flag) => flag.name === name)),
  };
}

/** Formats sorted rows with the names in an aligned column. */
function rows(
  names: readonly string[],
  textOf: (name: string) => string,
  minWidth: number,
  displayed = commandNameOf,
): string {
  const width = Math.max(minWidth, ...names.map((each) => displayed(each).length));
  return [...names]
    .sort(byCodePoint)
    .map((each) => `  ${displayed(each).padEnd(width)} ${textOf(each)}\n`)
    .join('');
}

/** Whether the command is only a help topic. */
const isTopic = (facts: CobraFacts, path: string): boolean =>
  facts.commands[path]?.use === '' && subcommandsOf(facts, path).length === 0;

const synopsis = (program: string, path: string, { use = ' [flags]' }: CommandFact): string =>
  `${`${program} ${path}`.trimEnd()}${use}`;

/** Formats a command's usage line, such as `helm repo add [NAME] [URL] [flags]`. */
export const synopsisOf = ({ name, facts }: Pick<CobraManual, 'name' | 'facts'>, path: string): string =>
  synopsis(name, path, facts.commands[path] as CommandFact);

/** cobra's default usage template. `groups` maps the title of each section to its commands, separated by spaces. */
export function formatStandardUsage(
  { name: program, facts }: CobraManual,
  path: string,
  { own, global }: ShownFlags,
  groups?: Readonly<Record<string, string>>,
): string {
  const command = facts.commands[path] as CommandFact;
  const whole = `${program} ${path}`.trimEnd();
  const children = subcommandsOf(facts, path);
  const below = children.filter((each) => !isTopic(facts, each));
  const topics = children.filter((each) => isTopic(facts, each));
  const shortOf = (each: string): string => facts.commands[each]?.short ?? '';
  const lines = [
    ...(command.use === '' ? [] : [synopsis(program, path, command)]),
    ...(below.length > 0 ? [`${whole} [command]`] : []),
  ];
  const parts = [`Usage:\n${lines.map((line) => `  ${line}\n`).join('')}`];
  if (command.aliases?.length) parts.push(`Aliases:\n  ${[commandNameOf(path), ...command.aliases].join(', ')}\n`);
  if (command.example) parts.push(`Examples:\n${command.example}\n`);
  for (const [title, names] of Object.entries(groups ?? {}))
    parts.push(`${title}\n${rows(names.split(' '), shortOf, 11)}`);
  if (!groups && below.length > 0) parts.push(`Available Commands:\n${rows(below, shortOf, 11)}`);
  if (own.length > 0) parts.push(`Flags:\n${formatFlagList(own)}`);
  if (global.length > 0) parts.push(`Global Flags:\n${formatFlagList(global)}`);

  const widest = Math.max(...children.map((each) => `${program} ${each}`.length));
  if (topics.length > 0)
    parts.push(`Additional help topics:\n${rows(topics, shortOf, widest, (each) => `${program} ${each}`)}`);
  if (below.length > 0) parts.push(`Use "${whole} [command] --help" for more information about a command.\n`);
  return parts.join('\n');
}

/** `help` is whether to list --help, which cobra adds only to the command being run. */
export function formatCobraUsage(manual: CobraManual, path: string, help = true): string {
  const flags = shownFlags(manual, path, help);
  return manual.usage?.(path, flags) ?? formatStandardUsage(manual, path, flags);
}

export function formatCobraHelp(manual: CobraManual, path: string): string {
  const description = manual.describe ? `${manual.describe(path)}\n\n` : '';
  return isTopic(manual.facts, path)
    ? description
    : description + formatCobraUsage(manual, path) + (manual.helpFooter ?? '');
}
