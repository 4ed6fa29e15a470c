// Parses the command line of jq.
import { getOwn } from '#lib/json.ts';
import { type CommandCall, FileError } from '../../machine.ts';
import { help } from './help.ts';
import { JqJsonError, JqJsonReader, type JqOutputStyle } from './json.ts';
import { JqError, type JqValue } from './values.ts';

const version = 'jq-1.8.1\n';

/** The message is the option. */
export class JqUnsimulatedOption extends Error {}

/** An invalid command line. An empty message prints the help text. */
export class JqUsageError extends Error {
  constructor(
    message: string,
    readonly isBare = false,
  ) {
    super(message);
  }
}

export interface JqOptions {
  program: string;
  files: string[];
  isNull: boolean;
  isRaw: boolean;
  slurps: boolean;
  printsRaw: boolean;
  isSequence: boolean;
  setsExitStatus: boolean;
  end: string;
  style: JqOutputStyle;
  named: Map<string, JqValue>;
  positional: JqValue[];
}

const long: Readonly<Record<string, string>> = {
  'null-input': 'n',
  'raw-input': 'R',
  slurp: 's',
  'compact-output': 'c',
  'raw-output': 'r',
  'join-output': 'j',
  'ascii-output': 'a',
  'sort-keys': 'S',
  'color-output': 'C',
  'monochrome-output': 'M',
  'from-file': 'f',
  'exit-status': 'e',
  version: 'V',
  help: 'h',
};

const parseJsonValues = (text: string): JqValue[] => {
  const reader = new JqJsonReader(text);
  const out: JqValue[] = [];
  for (let value = reader.next(); value !== undefined; value = reader.next()) out.push(value);
  return out;
};

class JqOptionParser {
  private readonly seen = new Set<string>();
  private rest: 'files' | 'strings' | 'json' = 'files';
  private program: string | undefined;
  private indent = '  ';
  readonly settings: Pick<JqOptions, 'files' | 'named' | 'positional'> = {
    files: [],
    named: new Map(),
    positional: [],
  };

  constructor(private readonly call: CommandCall) {}

  read(): JqOptions | string {
    const { args } = this.call;
    for (let i = 0; ; i += 1) {
      const arg = args[i];
      if (arg === undefined) break;
      if (arg === '--') {
        for (const word of args.slice(i + 1)) this.word(word);
        break;
      }
      if (!/^-./.test(arg)) this.word(arg);
      else i += this.option(arg, args.slice(i + 1));
    }
    if (this.seen.has('h')) return help;
    if (this.seen.has('V')) return version;
    if (this.program === undefined && this.call.input.terminal) throw new JqUsageError('');
    return this.settled();
  }

  private settled(): JqOptions {
    const has = (letter: string): boolean => this.seen.has(letter);
    const fromFile = has('f') && this.program !== undefined ? this.call.shell.readFile(this.program) : this.program;
    return {
      ...this.settings,
      program: fromFile ?? '.',
      isNull: has('n'),
      isRaw: has('R'),
      slurps: has('s'),
      printsRaw: has('r') || has('j') || has('raw-output0'),
      isSequence: has('seq'),
      setsExitStatus: has('e'),
      end: has('j') ? '' : has('raw-output0') ? '\0' : '\n',
      style: {
        indent: has('c') ? '' : this.indent,
        sortsKeys: has('S'),
        isAscii: has('a'),
        colors: has('C') || (this.call.out.terminal && !has('M') && this.call.env.NO_COLOR === undefined),
      },
    };
  }

  private word(word: string): void {
    if (this.program === undefined) this.program = word;
    else if (this.rest === 'files') this.settings.files.push(word);
    else this.settings.positional.push(this.rest === 'strings' ? word : this.json(word, '--jsonargs'));
  }

  private json(text: string, option: string): JqValue {
    try {
      const [value, ...others] = parseJsonValues(text);
      if (value !== undefined && others.length === 0) return value;
    } catch (error) {
      if (!(error instanceof JqJsonError || error instanceof JqError)) throw error;
    }
    throw new JqUsageError(`invalid JSON text passed to ${option}`);
  }

  /** Handles one option and returns how many of the following arguments it consumes. */
  private option(arg: string, remaining: readonly string[]): number {
    const name = arg.startsWith('--') ? arg.slice(2) : undefined;
    if (name === undefined) {
      for (const letter of arg.slice(1)) {
        if (!Object.values(long).includes(letter) && letter !== 'L') throw new JqUsageError(`Unknown option ${arg}`);
        this.seen.add(letter);
      }
      return arg.includes('L') ? 1 : 0;
    }
    const known = getOwn(long, name);
    if (known !== undefined) this.seen.add(known);
    else if (name === 'args' || name === 'jsonargs') this.rest = name === 'args' ? 'strings' : 'json';
    else if (name === 'tab') this.indent = '\t';
    else if (name === 'indent') return this.indented(remaining[0]);
    else if (['arg', 'argjson', 'slurpfile', 'rawfile'].includes(name)) return this.variable(name, remaining);
    else if (['seq', 'raw-output0', 'unbuffered'].includes(name)) this.seen.add(name);
    else if (name === 'stream' || name === 'stream-errors') throw new JqUnsimulatedOption(arg);
    else throw new JqUsageError(`Unknown option ${arg}`);
    return 0;
  }

  private indented(text: string | undefined): number {
    if (text === undefined) throw new JqUsageError('--indent takes one parameter');
    if (!/^[0-7]$/.test(text)) throw new JqUsageError('--indent takes a number between -1 and 7');
    this.indent = ' '.repeat(Number(text));
    return 1;
  }

  private variable(option: string, [name, value]: readonly string[]): number {
    if (name === undefined || value === undefined)
      throw new JqUsageError(
        `--${option} takes two parameters (e.g. --${option} varname ${option === 'argjson' ? 'text' : option === 'arg' ? 'value' : 'filename'})`,
      );
    const { named } = this.settings;
    if (named.has(name)) return 2;
    if (option === 'arg') named.set(name, value);
    else if (option === 'argjson') named.set(name, this.json(value, '--argjson'));
    else {
      try {
        const text = this.call.shell.readFile(value);
        named.set(name, option === 'rawfile' ? text : parseJsonValues(text));
      } catch (error) {
        if (!(error instanceof FileError || error instanceof JqJsonError)) throw error;
        throw new JqUsageError(
          `Bad JSON in --${option} ${name} ${value}: ${error instanceof FileError ? `Could not open ${value}: ${error.message}` : error.message}`,
          true,
        );
      }
    }
    return 2;
  }
}

/** Returns the parsed options, or the help or version text to print instead. Throws JqUsageError. */
export const parseJqOptions = (call: CommandCall): JqOptions | string => new JqOptionParser(call).read();
export { help as usage };
