// Parses a sed script into addresses, commands and their arguments.
import { bareClassMessage, type CompiledRegex, compilePosixRegex, isPatternError } from '../../regexp/index.ts';
import { parseSedReplacement, SedError, type SedReplacement } from './replacement.ts';

export { SedError } from './replacement.ts';

export type SedAddress =
  | { type: 'line'; number: number }
  | { type: 'step'; first: number; step: number }
  | { type: 'last' }
  /** The pattern is undefined for `//`, which reuses the last regular expression. */
  | { type: 'pattern'; pattern: CompiledRegex | undefined }
  | { type: 'more'; lines: number }
  | { type: 'multiple'; of: number };

export interface SedInstruction {
  name: string;
  from?: SedAddress | undefined;
  to?: SedAddress | undefined;
  isNegated: boolean;
  /** The text of a, i and c; the label of b, t, T and `:`; or the file of r, R, w and W. */
  text: string;
  /** The instruction index of the block's end or of the branch target. */
  target: number;
  number?: number | undefined;
  substitution?:
    | {
        pattern: CompiledRegex | undefined;
        by: SedReplacement;
        count: number;
        isGlobal: boolean;
        prints: number;
        file?: string | undefined;
      }
    | undefined;
  table?: ReadonlyMap<string, string> | undefined;
}

const oneAddress = new Set(['=', 'a', 'i', 'q', 'Q', 'r']);
const withFile = new Set(['r', 'R', 'w', 'W']);
const plainCommands = new Set(['d', 'D', 'p', 'P', 'n', 'N', 'g', 'G', 'h', 'H', 'x', '=', 'F', 'z']);

/** In `s|a\|b|x|`, the escaped bar is a literal, not an alternation. */
function toLiteralPattern(char: string): string {
  if (char === '^') return '[\\^]';
  return /[.*[\]$+?(){}|]/.test(char) ? `[${char}]` : char;
}

class SedScriptParser {
  private at = 0;
  readonly out: SedInstruction[] = [];
  private readonly blocks: number[] = [];

  constructor(
    private readonly text: string,
    private readonly extended: boolean,
  ) {}

  private fail(problem: string, at = this.at): never {
    // Clamp the position, since the parser may have advanced past the end.
    throw new SedError(problem, Math.min(at, this.text.length));
  }

  read(): SedInstruction[] {
    for (;;) {
      this.skip(/[\s;]*/y);
      if (this.at >= this.text.length) break;
      this.instruction();
    }
    if (this.blocks.length > 0) this.fail("unmatched `{'", 0);
    this.join();
    return this.out;
  }

  private skip(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0] ?? '';
    this.at += found.length;
    return found;
  }

  /** Resolves branch labels. A branch without a label jumps to the end of the script. */
  private join(): void {
    const labels = new Map(this.out.flatMap(({ name, text }, i) => (name === ':' ? [[text, i] as const] : [])));
    for (const one of this.out) {
      if (!['b', 't', 'T'].includes(one.name)) continue;
      const target = one.text === '' ? this.out.length : labels.get(one.text);
      if (target === undefined) throw new SedError(`can't find label for jump to \`${one.text}'`, undefined, 4);
      one.target = target;
    }
  }

  private instruction(): void {
    const from = this.address();
    let to: SedAddress | undefined;
    this.skip(/\s*/y);
    if (from && this.text[this.at] === ',') {
      this.at += 1;
      this.skip(/\s*/y);
      to = this.address(true) ?? this.fail("unexpected `,'", this.at + 1);
    }

    if (from?.type === 'line' && from.number === 0 && to?.type !== 'pattern')
      this.fail('invalid usage of line address 0');
    this.skip(/\s*/y);

    const marks = this.skip(/(?:!\s*)+/y);
    if (/!.*!/.test(marks)) this.fail("multiple `!'s", this.at);

    const isNegated = marks !== '';
    const name = this.text[this.at];
    if (name === undefined) this.fail('missing command');
    this.at += 1;

    const instruction: SedInstruction = { name, from, to, isNegated, text: '', target: 0 };
    if (name === '#') {
      if (from) this.fail("comments don't accept any addresses");
      this.skip(/[^\n]*/y);
      return;
    }

    if (to && oneAddress.has(name) && !['a', 'i', '=', 'r'].includes(name)) this.fail('command only uses one address');
    this.rest(instruction);
  }

  private rest(instruction: SedInstruction): void {
    const { name } = instruction;
    if (name === '{') {
      this.blocks.push(this.out.length);
      this.out.push(instruction);
      return;
    }
    if (name === '}') {
      if (instruction.from) this.fail("} doesn't want any addresses");
      const begin = this.blocks.pop() ?? this.fail("unexpected `}'");
      (this.out[begin] as SedInstruction).target = this.out.length;
    } else if (name === ':') {
      if (instruction.from) this.fail(": doesn't want any addresses");
      instruction.text = this.skip(/\s*[^\s;]*/y).trim() || this.fail('":" lacks a label');
      this.out.push(instruction);
    } else if (name === 'a' || name === 'i' || name === 'c') {
      instruction.text = this.words();
      this.out.push(instruction);
      return;
    } else if (name === 's') {
      this.out.push(instruction);
      this.substitution(instruction);
    } else if (name === 'y') {
      this.out.push(instruction);
      instruction.table = this.table();
    } else if (withFile.has(name)) {
      instruction.text = this.skip(/[^\n]*/y).trim() || this.fail('missing filename in r/R/w/W commands');
      this.out.push(instruction);
    } else if (['b', 't', 'T'].includes(name)) {
      instruction.text = this.skip(/[^\n;}]*/y).trim();
      this.out.push(instruction);
    } else if (['q', 'Q', 'l', 'L'].includes(name)) {
      const number = this.skip(/[^\S\n]*\d*/y).trim();
      instruction.number = number === '' ? undefined : Number(number);
      this.out.push(instruction);
    } else if (plainCommands.has(name)) this.out.push(instruction);
    else this.fail(`unknown command: \`${name}'`);
    this.end();
  }

  private end(): void {
    this.skip(/[^\S\n]*/y);
    const next = this.text[this.at];
    if (next !== undefined && !'\n;}#'.includes(next)) this.fail('extra characters after command', this.at + 1);
  }

  private address(isSecond = false): SedAddress | undefined {
    const char = this.text[this.at];
    if (char === '$') {
      this.at += 1;
      return { type: 'last' };
    }

    if (char === '/' || char === '\\') {
      if (char === '\\') this.at += 1;
      const delimiter = this.text[this.at] ?? '';
      this.at += 1;
      const source = this.until(delimiter, true) ?? this.fail('unterminated address regex', this.text.length);
      return { type: 'pattern', pattern: this.pattern(source, this.skip(/[IM]*/y)) };
    }

    const more = isSecond ? this.skip(/[+~]\d+/y) : '';
    if (more !== '')
      return more.startsWith('+')
        ? { type: 'more', lines: Number(more.slice(1)) }
        : { type: 'multiple', of: Number(more.slice(1)) };

    const number = this.skip(/\d+/y);
    if (number === '') return undefined;

    const step = this.skip(/~\d+/y);
    return step === ''
      ? { type: 'line', number: Number(number) }
      : { type: 'step', first: Number(number), step: Number(step.slice(1)) };
  }

  /** Reads up to the delimiter, which is literal when escaped or inside a bracket expression. */
  private until(delimiter: string, isPattern: boolean): string | undefined {
    let out = '';
    for (; this.at < this.text.length; this.at += 1) {
      const char = this.text.charAt(this.at);
      if (char === delimiter) {
        this.at += 1;
        return out;
      }
      const set = isPattern && char === '[' ? this.set() : undefined;
      if (set !== undefined) {
        out += set;
        this.at += set.length - 1;
        continue;
      }
      if (char === '\\') {
        this.at += 1;
        const next = this.text[this.at];
        if (next === undefined) return undefined;
        if (next !== delimiter) out += `\\${next}`;
        else out += isPattern ? toLiteralPattern(next) : next;
      } else if (char === '\n' && isPattern && delimiter !== '\n') return undefined;
      else out += char;
    }
    return undefined;
  }

  /** Returns the bracket expression at the current position, including the brackets. */
  private set(): string | undefined {
    const found = /\[\^?\]?(?:\[:\w+:\]|[^\]\n])*\]/y;
    found.lastIndex = this.at;
    return found.exec(this.text)?.[0];
  }

  private pattern(source: string, flags: string): CompiledRegex | undefined {
    if (source === '') return undefined;
    try {
      return compilePosixRegex(
        source,
        { extended: this.extended, escapes: 'controls', orphan: 'wrong', rejectsBareClass: true },
        { ignoreCase: /i/i.test(flags), multiline: /m/i.test(flags) },
      );
    } catch (error) {
      if (isPatternError(error) && error.message !== bareClassMessage) this.fail(error.message);
      throw error;
    }
  }

  private substitution(instruction: SedInstruction): void {
    const delimiter = this.text[this.at] ?? '';
    this.at += 1;

    const unterminated = (): never => this.fail("unterminated `s' command", this.text.length);
    if (delimiter === '' || delimiter === '\n' || delimiter === '\\') unterminated();

    const source = this.until(delimiter, true) ?? unterminated();
    const by = this.until(delimiter, false) ?? unterminated();
    const flags = this.skip(/[gpimIMe0-9]*/y);
    if (/p.*p/.test(flags)) this.fail("multiple `p' options to `s' command");
    if (/g.*g/.test(flags)) this.fail("multiple `g' options to `s' command");
    if (/(^|\D)0(\D|$)/.test(flags)) this.fail("number option to `s' command may not be zero");
    if (flags.includes('e')) this.fail("the `e' option of `s' is not simulated");

    const file =
      this.text[this.at] === 'w'
        ? this.skip(/w[^\n]*/y)
            .slice(1)
            .trim()
        : undefined;
    const next = this.text[this.at];
    if (next !== undefined && !/[\s;}#]/.test(next)) this.fail("unknown option to `s'", this.at + 1);

    const pattern = this.pattern(source, flags);
    const replacement = parseSedReplacement(by);
    if (pattern && replacement.groups > pattern.groups)
      this.fail(`invalid reference \\${replacement.groups} on \`s' command's RHS`);
    instruction.substitution = {
      pattern,
      by: replacement,
      count: Number(/\d+/.exec(flags)?.[0] ?? 1),
      isGlobal: flags.includes('g'),
      prints: Number(flags.includes('p')),
      file,
    };
  }

  private table(): ReadonlyMap<string, string> {
    const delimiter = this.text[this.at] ?? '';
    this.at += 1;
    const read = (): string[] => {
      const text = this.until(delimiter, false) ?? this.fail("unterminated `y' command", this.text.length);
      return [...text.replace(/\\([\s\S])/g, (_, char: string) => ({ n: '\n', t: '\t', r: '\r' })[char] ?? char)];
    };
    const from = read();
    const to = read();
    if (from.length !== to.length) this.fail("strings for `y' command are different lengths");
    return new Map(from.map((char, i) => [char, to[i] as string]));
  }

  /** Reads the text of a, i or c, from this line or the next. A trailing backslash continues it. */
  private words(): string {
    this.skip(/[^\S\n]*/y);
    if (this.at >= this.text.length) this.fail("expected \\ after `a', `c' or `i'");
    const isOld = this.skip(/\\[^\S\n]*\n/y) !== '';
    // In `a\text`, the backslash preserves the whitespace that follows it.
    if (!isOld && this.text[this.at] === '\\' && this.skip(/\\/y) !== '' && /\S/.test(this.text[this.at] ?? ''))
      this.skip(/[^\S\n]*/y);
    let out = '';
    for (; this.at < this.text.length && this.text[this.at] !== '\n'; this.at += 1) {
      const char = this.text.charAt(this.at);
      if (char !== '\\') {
        out += char;
        continue;
      }
      this.at += 1;
      const next = this.text[this.at] ?? '';
      out += { t: '\t', n: '\n' }[next] ?? next;
    }
    return `${out}\n`;
  }
}

/** Throws SedError. */
export const parseSedScript = (text: string, extended: boolean): SedInstruction[] =>
  new SedScriptParser(text, extended).read();
