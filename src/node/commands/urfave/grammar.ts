// Command-line parsing for programs built with urfave/cli (crictl, ctr). Flags precede positional arguments and take
// one or two dashes.
import { tryOr } from '#lib/errors.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { parseGoBoolean } from '#lib/go/strconv.ts';

/** A tuple of the value type, the help line (the flag's names precede the tab) and the default value. */
export type UrfaveFlag = readonly string[];

export interface UrfaveCommandSpec {
  name: string;
  aliases?: readonly string[];
  usage?: string;
  usageText?: string;
  argsUsage?: string;
  description?: string;
  /** Allows combined short options: -aq means -a -q. */
  shortOptions?: boolean;
  flags?: readonly UrfaveFlag[];
  commands?: readonly UrfaveCommandSpec[];
}

export interface UrfaveAppSpec extends UrfaveCommandSpec {
  version: string;
  /** Custom help text for the built-in --help and --version flags. */
  ownFlags?: { help: string; version: string };
}

/** An invalid command line. The messages match those of Go's flag package. */
export class UrfaveUsageError extends Error {}

export const helpFlagOf = ({ ownFlags }: UrfaveAppSpec): UrfaveFlag => [
  'bool',
  `--help, -h\t${ownFlags?.help ?? 'show help'}`,
];
export const versionFlagOf = ({ ownFlags }: UrfaveAppSpec): UrfaveFlag => [
  'bool',
  `--version, -v\t${ownFlags?.version ?? 'print the version'}`,
];
export const helpCommand: UrfaveCommandSpec = {
  name: 'help',
  aliases: ['h'],
  usage: 'Shows a list of commands or help for one command',
};

const namesOf = ([, text = '']: UrfaveFlag): string[] =>
  [...text.replace(/\t[\s\S]*$/, '').matchAll(/(?:^|[ ,])--?([\w-]+)/g)].flatMap((match) => match.slice(1));
/** The environment variable that supplies the value when the flag is not given. */
const variableOf = ([, text = '']: UrfaveFlag): string | undefined => /\[\$(\w+)\]$/.exec(text)?.[1];

export const isNamed = ({ name, aliases = [] }: UrfaveCommandSpec, word: string): boolean =>
  name === word || aliases.includes(word);

/** Parsed flag values, keyed by each flag's first name. */
export class UrfaveFlagValues {
  private readonly given = new Map<string, string[]>();
  private readonly byName = new Map<string, UrfaveFlag>();

  constructor(flags: readonly UrfaveFlag[], env: Readonly<Record<string, string>>) {
    for (const flag of flags) for (const name of namesOf(flag)) this.byName.set(name, flag);
    for (const flag of flags) {
      const value = env[variableOf(flag) ?? ''];
      if (value) this.set(namesOf(flag)[0] as string, value);
    }
  }

  find(name: string): UrfaveFlag | undefined {
    return this.byName.get(name);
  }

  set(name: string, value: string): void {
    const flag = this.byName.get(name) as UrfaveFlag;
    const wrong = (): UrfaveUsageError =>
      new UrfaveUsageError(
        `invalid ${flag[0] === 'bool' ? 'boolean ' : ''}value ${JSON.stringify(value)} for ${flag[0] === 'bool' ? '' : 'flag '}-${name}: parse error`,
      );
    if (flag[0] === 'bool' && parseGoBoolean(value) === undefined) throw wrong();
    if (flag[0] === 'int' && !/^[-+]?\d+$/.test(value)) throw wrong();
    if (flag[0] === 'duration' && Number.isNaN(tryOr(() => parseGoDuration(value), Number.NaN))) throw wrong();
    const first = namesOf(flag)[0] as string;
    this.given.set(first, flag[0] === 'list' ? [...(this.given.get(first) ?? []), ...value.split(',')] : [value]);
  }

  isSet(name: string): boolean {
    return this.given.has(namesOf(this.byName.get(name) ?? [])[0] ?? name);
  }

  string(name: string): string {
    return this.given.get(name)?.at(-1) ?? this.byName.get(name)?.[2] ?? '';
  }

  list(name: string): readonly string[] {
    return this.given.get(name) ?? [];
  }

  bool(name: string): boolean {
    return parseGoBoolean(this.string(name)) ?? false;
  }

  int(name: string): number {
    return Number(this.string(name) || 0);
  }
}

/** Splits `-aq` into `-a -q` if every letter is a known flag. */
const splitShortOptions = (word: string, values: UrfaveFlagValues): string[] | undefined => {
  const letters = /^-([^-].+)$/.exec(word)?.[1];
  return letters && [...letters].every((letter) => values.find(letter))
    ? [...letters].map((letter) => `-${letter}`)
    : undefined;
};

/** Parses the leading flags into `values` and returns the remaining arguments. */
export function readFlags(words: readonly string[], values: UrfaveFlagValues, hasShortOptions: boolean): string[] {
  const rest = [...words];
  for (let [word] = rest; word !== undefined; [word] = rest) {
    if (word === '-' || !word.startsWith('-')) return rest;
    rest.shift();
    if (word === '--') return rest;
    const [, name = '', value] = /^--?([^=]*)(?:=([\s\S]*))?$/.exec(word) ?? [];
    if (name === '' || name.startsWith('-')) throw new UrfaveUsageError(`bad flag syntax: ${word}`);
    const flag = values.find(name);
    const letters = flag || !hasShortOptions ? undefined : splitShortOptions(word, values);
    if (letters) rest.unshift(...letters);
    else if (!flag) throw new UrfaveUsageError(`flag provided but not defined: -${name}`);
    else if (flag[0] === 'bool') values.set(name, value ?? 'true');
    else {
      const given = value ?? rest.shift();
      if (given === undefined) throw new UrfaveUsageError(`flag needs an argument: -${name}`);
      values.set(name, given);
    }
  }
  return rest;
}
