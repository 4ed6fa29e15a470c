// The sed interpreter: the pattern space, the hold space and the output at the end of each cycle.
import { textBefore } from '#lib/strings.ts';
import type { CompiledRegex } from '../../regexp/index.ts';
import { yieldToScheduler } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { expandSedReplacement } from './replacement.ts';
import { type SedAddress, SedError, type SedInstruction } from './script.ts';

/** The input and output of a sed script. */
export interface SedIo {
  /** Returns the next line and whether it had a terminator. */
  next(): ShellProgram<{ line: string; isEnded: boolean } | undefined>;
  isLast(): ShellProgram<boolean>;
  print(text: string, isEnded?: boolean): ShellProgram<void>;
  /** Writes to the file of a `w` command. */
  save(path: string, text: string): void;
  /** Returns a file's contents for `r`, or undefined if it cannot be read. */
  file(path: string): string | undefined;
  /** Returns the next line of a file for `R`. */
  lineOf(path: string): string | undefined;
  readonly name: string;
}

interface Options {
  isQuiet: boolean;
  delimiter: string;
  width: number;
}

/**
 * The result of an instruction: the next instruction's index, start the next cycle, restart the cycle without reading
 * input, or quit.
 */
type ControlFlow = number | 'next' | 'again' | { status: number; prints: boolean };

const stepsPerYield = 200_000;

export class SedInterpreter {
  private space = '';
  private isEnded = true;
  private hold = '';
  private number = 0;
  private hasReplaced = false;
  private used: CompiledRegex | undefined;
  private appendQueue: (() => ShellProgram<void>)[] = [];
  /** The work done since the last yield to other processes. */
  private stepsSinceYield = 0;
  /** The end line of each instruction's active range. */
  private readonly ranges = new Map<SedInstruction, number>();

  constructor(
    private readonly script: readonly SedInstruction[],
    private readonly options: Options,
    private readonly world: SedIo,
  ) {}

  /** Runs until the input ends. Returns an exit status if the script quit. */
  *run(): ShellProgram<number | undefined> {
    let isAgain = false;
    for (;;) {
      if (!isAgain && !(yield* this.read())) return undefined;
      isAgain = false;
      const flow = yield* this.cycle();
      if (typeof flow === 'object') {
        if (flow.prints) yield* this.finish();
        else yield* this.append();
        return flow.status;
      }
      isAgain = flow === 'again';
      if (flow === 'next' || isAgain) yield* this.append();
      else yield* this.finish();
    }
  }

  private *read(): ShellProgram<boolean> {
    const next = yield* this.world.next();
    if (!next) return false;
    this.space = next.line;
    this.isEnded = next.isEnded;
    this.number += 1;
    this.hasReplaced = false;
    return true;
  }

  private *cycle(): ShellProgram<ControlFlow> {
    const { script } = this;
    for (let i = 0; ;) {
      const one = script[i];
      if (one === undefined) break;
      if ((yield* this.isChosen(one)) === one.isNegated) {
        i = one.name === '{' ? one.target : i + 1;
        continue;
      }
      const flow = yield* this.execute(one, i);
      if (typeof flow !== 'number') return flow;
      if (flow <= i) yield* this.again();
      i = flow;
    }
    return script.length;
  }

  /** Called on a backward branch. Periodically yields to other processes. */
  private *again(): ShellProgram<void> {
    this.stepsSinceYield += 100 + this.space.length;
    if (this.stepsSinceYield < stepsPerYield) return;
    this.stepsSinceYield = 0;
    yield* yieldToScheduler(5);
  }

  private *finish(): ShellProgram<void> {
    if (!this.options.isQuiet) yield* this.world.print(this.space, this.isEnded);
    yield* this.append();
  }

  private *append(): ShellProgram<void> {
    const { appendQueue } = this;
    this.appendQueue = [];
    for (const each of appendQueue) yield* each();
  }

  private pattern(own: CompiledRegex | undefined): CompiledRegex {
    const pattern = own ?? this.used;
    if (!pattern) throw new SedError('no previous regular expression');
    this.used = pattern;
    return pattern;
  }

  private *fits(address: SedAddress): ShellProgram<boolean> {
    switch (address.type) {
      case 'line':
        return this.number === address.number;
      case 'step':
        return address.step === 0
          ? this.number === address.first
          : this.number >= address.first && (this.number - address.first) % address.step === 0;
      case 'last':
        return yield* this.world.isLast();
      case 'pattern':
        return this.pattern(address.pattern).test(this.space);
      default:
        return false;
    }
  }

  private *isChosen(one: SedInstruction): ShellProgram<boolean> {
    const { from, to } = one;
    if (!from) return true;
    if (!to) return yield* this.fits(from);

    const begun = this.ranges.get(one);
    if (begun === undefined && from.type === 'line' && from.number === 0 && this.number === 1)
      return yield* this.begins(one, to, true);
    if (begun === undefined) return (yield* this.fits(from)) ? yield* this.begins(one, to, false) : false;
    if (to.type === 'pattern' || to.type === 'last') {
      if (yield* this.fits(to)) this.ranges.delete(one);
      return true;
    }

    if (this.number >= begun) this.ranges.delete(one);
    return this.number <= begun;
  }

  /** Starts a range on its first line. An end pattern is tested only from the next line on, except with `0,/re/`. */
  private *begins(one: SedInstruction, to: SedAddress, testsCurrentLine: boolean): ShellProgram<boolean> {
    const findLastLine = (): number => {
      if (to.type === 'line') return to.number;
      if (to.type === 'more') return this.number + to.lines;
      if (to.type === 'multiple') return Math.ceil(this.number / (to.of || 1)) * (to.of || 1);
      return Number.POSITIVE_INFINITY;
    };
    const end = findLastLine();
    const isOver = testsCurrentLine
      ? yield* this.fits(to)
      : to.type === 'last'
        ? yield* this.world.isLast()
        : end <= this.number;
    if (!isOver) this.ranges.set(one, end);
    return true;
  }

  private *execute(one: SedInstruction, i: number): ShellProgram<ControlFlow> {
    const { world } = this;
    switch (one.name) {
      case 's':
        yield* this.substitute(one);
        break;
      case 'd':
        return 'next';
      case 'D': {
        const end = this.space.indexOf('\n');
        if (end < 0) return 'next';
        this.space = this.space.slice(end + 1);
        return 'again';
      }
      case 'p':
        yield* world.print(this.space);
        break;
      case 'P':
        yield* world.print(textBefore(this.space, '\n'));
        break;
      case 'n':
      case 'N':
        return yield* this.advance(one.name, i);
      case 'b':
        return one.target;
      case 't':
      case 'T': {
        const jumps = this.hasReplaced === (one.name === 't');
        this.hasReplaced = false;
        return jumps ? one.target : i + 1;
      }
      case 'q':
      case 'Q':
        return { status: one.number ?? 0, prints: one.name === 'q' };
      case 'c':
        return yield* this.change(one);
      default:
        yield* this.simple(one);
    }
    return i + 1;
  }

  private *simple({ name, text, table, number }: SedInstruction): ShellProgram<void> {
    const { world } = this;
    if (name === 'g') this.space = this.hold;
    else if (name === 'G') this.space += `\n${this.hold}`;
    else if (name === 'h') this.hold = this.space;
    else if (name === 'H') this.hold += `\n${this.space}`;
    else if (name === 'x') [this.space, this.hold] = [this.hold, this.space];
    else if (name === 'z') this.space = '';
    else if (name === 'y') this.space = [...this.space].map((char) => table?.get(char) ?? char).join('');
    else if (name === '=') yield* world.print(`${this.number}`);
    else if (name === 'F') yield* world.print(world.name);
    else if (name === 'l') yield* world.print(formatUnambiguously(this.space, number ?? this.options.width));
    else if (name === 'i') yield* world.print(text.slice(0, -1));
    else if (name === 'a') this.appendQueue.push(() => world.print(text.slice(0, -1)));
    else if (name === 'w') world.save(text, `${this.space}\n`);
    else if (name === 'W') world.save(text, `${this.space.split('\n', 1)[0]}\n`);
    else if (name === 'r' || name === 'R') {
      this.appendQueue.push(function* () {
        const read = name === 'r' ? world.file(text) : world.lineOf(text);
        if (read) yield* name === 'r' ? world.print(read.replace(/\n$/, ''), read.endsWith('\n')) : world.print(read);
      });
    }
  }

  private *advance(name: string, i: number): ShellProgram<ControlFlow> {
    if (yield* this.world.isLast()) return { status: 0, prints: true };
    const before = this.space;
    if (name === 'n') yield* this.finish();
    else yield* this.append();

    const { hasReplaced } = this;
    yield* this.read();
    this.hasReplaced = hasReplaced;
    if (name === 'N') this.space = `${before}\n${this.space}`;
    return i + 1;
  }

  /** Implements `c`: for a range, deletes every line and prints the text once at the end. */
  private *change(one: SedInstruction): ShellProgram<ControlFlow> {
    if (!one.to || one.isNegated || !this.ranges.has(one)) yield* this.world.print(one.text.slice(0, -1));
    return 'next';
  }

  private *substitute({ substitution }: SedInstruction): ShellProgram<void> {
    if (!substitution) return;
    const { by, count, isGlobal, prints, file } = substitution;
    let out = '';
    let from = 0;
    let number = 0;
    for (const found of this.pattern(substitution.pattern).all(this.space)) {
      number += 1;
      if (number < count) continue;
      out += this.space.slice(from, found.index) + expandSedReplacement(by, found);
      from = found.end;
      if (!isGlobal) break;
    }

    if (number < count) return;
    this.space = out + this.space.slice(from);
    this.hasReplaced = true;
    if (prints > 0) yield* this.world.print(this.space);
    if (file !== undefined) this.world.save(file, `${this.space}\n`);
  }
}

const controlEscapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
};
const encoder = new TextEncoder();

/** Formats text for `l`: escapes nonprinting characters and wraps at `width`. */
function formatUnambiguously(text: string, width: number): string {
  const pieces = [...text].flatMap(
    (char) =>
      controlEscapes[char] ??
      (/^[ -~]$/.test(char) ? char : [...encoder.encode(char)].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`)),
  );
  const lines: string[] = [];
  let line = '';
  for (const piece of pieces) {
    if (width > 1 && line.length + piece.length > width - 1) {
      lines.push(line);
      line = '';
    }
    line += piece;
  }
  lines.push(line);
  return `${lines.join('\\\n')}$`;
}
