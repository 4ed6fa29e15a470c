// Searches one file for grep: selects lines and prints them with their context.
import type { CommandCall } from '../../machine.ts';
import type { CompiledRegex, RegexMatch } from '../../regexp/index.ts';
import { BufferedWriter, type InputSource, LineReader, yieldToScheduler } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import type { ToolOptions } from '../options.ts';

export interface GrepSearch {
  call: CommandCall;
  options: ToolOptions;
  patterns: readonly CompiledRegex[];
  isNamed: boolean;
  before: number;
  after: number;
  limit: number;
  colors: boolean;
  /** Set once any file has produced output, so that the next file's output starts with a group separator. */
  hasPrinted?: boolean;
}

/** The number of lines between yields to other processes. */
const linesPerYield = 20_000;

/** Returns the leftmost-longest match among all patterns. */
function findFirstMatch(patterns: readonly CompiledRegex[], line: string, from: number): RegexMatch | undefined {
  let best: RegexMatch | undefined;
  for (const pattern of patterns) {
    const found = pattern.exec(line, from);
    if (found && (!best || found.index < best.index || (found.index === best.index && found.end > best.end)))
      best = found;
  }
  return best;
}

function* matchesIn(patterns: readonly CompiledRegex[], line: string): Generator<RegexMatch> {
  for (let from = 0; from <= line.length;) {
    const found = findFirstMatch(patterns, line, from);
    if (!found) return;
    if (found.end > found.index) yield found;
    from = found.end > found.index ? found.end : found.index + 1;
  }
}

const paint = (code: string, text: string): string => `\u001b[${code}m\u001b[K${text}\u001b[m\u001b[K`;

export class GrepFileSearcher {
  private readonly printer: BufferedWriter;
  private count = 0;
  private trailing = 0;
  private shownUpTo = 0;
  private readonly contextBefore: { number: number; line: string }[] = [];

  constructor(
    private readonly search: GrepSearch,
    private readonly name: string,
  ) {
    this.printer = new BufferedWriter(search.call.out);
  }

  private has(option: string): boolean {
    return this.search.options.has(option);
  }

  private prefix(number: number, sign: string, at = 0): string {
    const { colors, isNamed } = this.search;
    const painted = (code: string, text: string): string => (colors ? paint(code, text) : text);
    const mark = painted('36', sign);
    const name = isNamed ? painted('35', this.name) + (this.has('Z') ? '\0' : mark) : '';
    return `${name}${this.has('n') ? painted('32', this.has('T') ? String(number).padStart(3) : String(number)) + mark : ''}${this.has('b') ? painted('32', String(at)) + mark : ''}${this.has('T') && (name || this.has('n') || this.has('b')) ? '\t' : ''}`;
  }

  private painted(line: string): string {
    let out = '';
    let from = 0;
    for (const { index, end } of matchesIn(this.search.patterns, line)) {
      out += line.slice(from, index) + paint('01;31', line.slice(index, end));
      from = end;
    }
    return out + line.slice(from);
  }

  private *print(text: string): ShellProgram<void> {
    if (this.printer.add(text + (this.has('z') ? '\0' : '\n')) || this.has('line-buffered'))
      yield* this.printer.flush();
  }

  /** Returns whether any line was selected. */
  *run(source: InputSource): ShellProgram<boolean> {
    const { options, patterns, limit } = this.search;
    const lines = new LineReader(source, options.has('z') ? '\0' : '\n');
    const inverted = options.has('v');
    for (let number = 1, at = 0; this.count < limit || this.trailing > 0; number += 1) {
      let line = lines.take();
      if (line === undefined) {
        yield* this.printer.flush();
        line = yield* lines.more();
      }
      if (line === undefined) break;
      if (number % linesPerYield === 0) yield* yieldToScheduler();
      const text = line;
      const isSelected = this.count < limit && patterns.some((pattern) => pattern.test(text)) !== inverted;
      if (isSelected) {
        if (this.isBinary(text)) return yield* this.binary();
        this.count += 1;
        if (options.has('q') || options.has('l') || options.has('L')) break;
        if (!options.has('c')) yield* this.selected(number, text, at);
      } else if (!options.has('c')) yield* this.handleContextLine(number, text);
      at += text.length + 1;
    }
    yield* this.summary();
    return this.count > 0;
  }

  private isBinary(line: string): boolean {
    return (
      line.includes('\0') && !this.has('a') && !this.has('z') && !this.has('c') && !this.has('q') && !this.has('l')
    );
  }

  private *binary(): ShellProgram<boolean> {
    yield* this.printer.flush();
    if (!this.has('I')) this.search.call.err.push(`grep: ${this.name}: binary file matches\n`);
    return !this.has('I');
  }

  private *selected(number: number, line: string, at: number): ShellProgram<void> {
    const { before, after, options, patterns, colors } = this.search;
    if (options.has('o')) {
      if (!options.has('v'))
        for (const { index, end } of matchesIn(patterns, line))
          yield* this.print(
            this.prefix(number, ':', at + index) +
              (colors ? paint('01;31', line.slice(index, end)) : line.slice(index, end)),
          );
      return;
    }

    const first = this.contextBefore[0]?.number ?? number;
    const isApart = this.shownUpTo > 0 ? first > this.shownUpTo + 1 : this.search.hasPrinted === true;
    this.search.hasPrinted = true;
    if ((before > 0 || after > 0) && isApart && !options.has('no-group-separator')) {
      const mark = options.value('group-separator') ?? '--';
      yield* this.print(colors ? paint('36', mark) : mark);
    }

    for (const one of this.contextBefore.splice(0)) yield* this.print(this.prefix(one.number, '-') + one.line);
    yield* this.print(this.prefix(number, ':', at) + (colors && !options.has('v') ? this.painted(line) : line));
    this.shownUpTo = number;
    this.trailing = after;
  }

  /** Handles an unselected line: prints it as trailing context or buffers it as leading context. */
  private *handleContextLine(number: number, line: string): ShellProgram<void> {
    if (this.trailing > 0) {
      this.trailing -= 1;
      this.shownUpTo = number;
      if (!this.has('o')) yield* this.print(this.prefix(number, '-') + line);
    } else if (this.search.before > 0) {
      this.contextBefore.push({ number, line });
      if (this.contextBefore.length > this.search.before) this.contextBefore.shift();
    }
  }

  private *summary(): ShellProgram<void> {
    const name = this.search.colors ? paint('35', this.name) : this.name;
    if (this.has('c') && !this.has('q'))
      yield* this.print(
        `${this.search.isNamed ? `${name}${this.search.colors ? paint('36', ':') : ':'}` : ''}${this.count}`,
      );
    if ((this.has('l') && this.count > 0) || (this.has('L') && this.count === 0)) {
      if (this.has('Z')) this.printer.add(`${name}\0`);
      else yield* this.print(name);
    }
    yield* this.printer.flush();
  }
}
