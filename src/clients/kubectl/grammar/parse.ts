// Parses the flags and arguments of a command as pflag does.
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { KubectlFlags } from '../flagValues.ts';
import type { FlagDefinition, KnownFlags } from './flagTypes.ts';
import { defaultValue, type FlagValue, parseFlagValue } from './values.ts';

export interface ParsedKubectlArguments {
  flags: ParsedFlags;
  args: string[];
  /** The number of arguments before `--`, or -1 if there is no `--`. */
  argsLenAtDash: number;
  /** Whether -h or --help was given. */
  help: boolean;
  /** Deprecation notices, such as `Flag --x has been deprecated, ...`. */
  notices: string[];
}

export class ParsedFlags implements KubectlFlags {
  private readonly given = new Map<string, FlagValue>();
  private readonly words: string[] = [];
  private readonly listeners = new Map<string, () => void>();

  constructor(private readonly set: KnownFlags) {}

  assign(flag: FlagDefinition, text: string): void {
    this.given.set(flag.name, parseFlagValue(flag, text, this.given.get(flag.name)));
  }

  /** Like `give`, but also records that the user set the flag on the command line. */
  type(flag: FlagDefinition, text: string): void {
    this.assign(flag, text);
    this.words.push(`--${flag.name}=${text}`);
  }

  /** Sets a flag from a configuration file, unless the command does not have the flag or the user has set it. */
  setUnlessChanged(name: string, text: string): void {
    const flag = this.set.byName.get(name);
    if (flag && !this.changed(name)) this.assign(flag, text);
  }

  /** Calls `listener` the first time that the flag's value is read. */
  onFirstRead(name: string, listener: () => void): void {
    this.listeners.set(name, listener);
  }

  typed(): readonly string[] {
    return this.words;
  }

  private value(name: string): FlagValue {
    const listener = this.listeners.get(name);
    this.listeners.delete(name);
    listener?.();

    const given = this.given.get(name);
    if (given !== undefined) return given;

    const flag = this.set.byName.get(name);
    if (!flag) throw new Error(`flag accessed but not defined: ${name}`);

    return defaultValue(flag);
  }

  string(name: string): string {
    return String(this.value(name));
  }

  bool(name: string): boolean {
    return this.value(name) === true;
  }

  int(name: string): number {
    return Number(this.value(name));
  }

  duration(name: string): number {
    return Number(this.value(name));
  }

  list(name: string): readonly string[] {
    const value = this.value(name);
    return Array.isArray(value) ? value : [];
  }

  changed(name: string): boolean {
    return this.given.has(name);
  }

  has(name: string): boolean {
    return this.set.byName.has(name);
  }

  isGlobal(name: string): boolean {
    return this.has(name) && !this.set.own.some((flag) => flag.name === name);
  }
}

export function invalidArgument({ short, name }: FlagDefinition, text: string, error: unknown): string {
  return `invalid argument ${goQuote(text)} for "${short ? `-${short}, ` : ''}--${name}" flag: ${errorMessage(error)}`;
}

/** Parses the arguments of a command in a single pass. */
class FlagParser {
  readonly out: ParsedKubectlArguments;
  private rest: string[];
  private mayHaveUnreadValue = false;

  constructor(
    args: readonly string[],
    private readonly set: KnownFlags,
  ) {
    this.rest = [...args];
    this.out = { flags: new ParsedFlags(set), args: [], argsLenAtDash: -1, help: false, notices: [] };
  }

  run(): ParsedKubectlArguments {
    for (let word = this.rest.shift(); word !== undefined; word = this.rest.shift()) {
      if (word === '--') {
        this.out.argsLenAtDash = this.out.args.length;
        this.out.args.push(...this.rest);
        break;
      }
      this.mayHaveUnreadValue = !word.includes('=');
      if (word.startsWith('--')) this.long(word);
      else if (word.startsWith('-') && word.length > 1) this.shorts(word.slice(1));
      else this.out.args.push(word);
    }
    return this.out;
  }

  runSkippingErrors(): ParsedKubectlArguments {
    for (;;) {
      try {
        return this.run();
      } catch {
        // The word after an unknown flag is probably its value, as pflag assumes when it ignores such flags.
        if (this.mayHaveUnreadValue && !this.rest[0]?.startsWith('-')) this.rest.shift();
      }
    }
  }

  private long(word: string): void {
    const body = word.slice(2);
    if (body.startsWith('-') || body.startsWith('=')) throw new Error(`bad flag syntax: ${word}`);
    const equals = body.indexOf('=');
    const name = equals < 0 ? body : body.slice(0, equals);
    const flag = this.set.named(name);
    if (!flag) throw new Error(`unknown flag: --${name}`);
    if (equals >= 0) this.assign(flag, body.slice(equals + 1));
    else if (flag.alone) this.assign(flag, flag.alone);
    else if (this.rest.length > 0) this.assign(flag, this.rest.shift() as string);
    else throw new Error(`flag needs an argument: --${name}`);
  }

  /**
   * Parses a group of shorthand flags after one dash. The last one may take a value from the rest of the group or from
   * the next argument.
   */
  private shorts(letters: string): void {
    for (let at = 0; at < letters.length; at += 1) {
      const left = letters.slice(at);
      const flag = this.set.byShort.get(left.charAt(0));
      if (!flag) throw new Error(`unknown shorthand flag: '${left[0]}' in -${left}`);
      const value = this.shortValue(flag, left);
      if (flag.deprecated)
        this.out.notices.push(`Flag shorthand -${flag.short} has been deprecated, ${flag.deprecated}`);
      this.assign(flag, value ?? flag.alone);
      if (value !== undefined) return;
    }
  }

  /**
   * Returns the value of the first shorthand in `left`, or undefined if it takes none and more shorthands may follow.
   */
  private shortValue(flag: FlagDefinition, left: string): string | undefined {
    if (left.length > 2 && left[1] === '=') return left.slice(2);
    if (flag.alone) return undefined;
    if (left.length > 1) return left.slice(1);
    const next = this.rest.shift();
    if (next !== undefined) return next;
    throw new Error(`flag needs an argument: '${left[0]}' in -${left}`);
  }

  private assign(flag: FlagDefinition, text: string): void {
    this.mayHaveUnreadValue = false;
    try {
      this.out.flags.type(flag, text);
    } catch (error) {
      throw new Error(invalidArgument(flag, text, error));
    }
    if (flag.deprecated) this.out.notices.push(`Flag --${flag.name} has been deprecated, ${flag.deprecated}`);
    if (flag.name === 'help') this.out.help = this.out.flags.bool('help');
  }
}

/** Throws pflag's errors for an unknown flag, a missing argument or an invalid argument. */
export const parseFlags = (args: readonly string[], set: KnownFlags): ParsedKubectlArguments =>
  new FlagParser(args, set).run();

/** Like `parseFlags`, but leaves out the flags that are unknown or invalid. */
export const parseValidFlags = (args: readonly string[], set: KnownFlags): ParsedKubectlArguments =>
  new FlagParser(args, set).runSkippingErrors();
