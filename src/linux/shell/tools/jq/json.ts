// Parses and prints JSON as jq does: value streams, errors with line and column, colors and indentation.
import { textAfterLast } from '#lib/strings.ts';
import {
  formatJqNumber,
  isArray,
  isNumber,
  isObject,
  JqError,
  type JqValue,
  jsonEscapes,
  parseNumberLiteral,
  sortedKeys,
} from './values.ts';

/** Invalid JSON input. */
export class JqJsonError extends Error {}

const word = /[^\s[\]{}:,"]+/y;
const plainText = /[^"\\]*/y;
const maxDepth = 10_000;

export class JqJsonReader {
  private at = 0;
  private depth = 0;

  constructor(private readonly text: string) {}

  /** Throws an error with jq's position format: the line number, and the characters read since the last newline. */
  private fail(problem: string, at = this.at): never {
    const consumed = this.text.slice(0, at);
    throw new JqJsonError(
      `${problem} at line ${consumed.split('\n').length}, column ${textAfterLast(consumed, '\n').length}`,
    );
  }

  private unfinished(what = 'JSON term'): never {
    return this.fail(`Unfinished ${what} at EOF`, this.text.length);
  }

  /** jq reports a missing separator at the end of the second value. */
  private unseparated(): never {
    const char = this.text[this.at];
    if (char === '"') this.string();
    else {
      word.lastIndex = this.at;
      this.at += (word.exec(this.text)?.[0].length ?? 0) + 1;
    }
    return this.fail('Expected separator between values');
  }

  private blanks(): string | undefined {
    while (' \t\n\r\ufeff\x1e'.includes(this.text[this.at] ?? 'x')) this.at += 1;
    return this.text[this.at];
  }

  /** The number of lines read so far, used in runtime error messages. */
  get line(): number {
    let count = 0;
    for (let i = this.text.indexOf('\n'); i >= 0 && i <= this.at; i = this.text.indexOf('\n', i + 1)) count += 1;
    return count;
  }

  /** Returns the next value, or undefined at the end of input. */
  next(): JqValue | undefined {
    return this.blanks() === undefined ? undefined : this.value();
  }

  private value(): JqValue {
    const char = this.blanks();
    if (char === undefined) this.unfinished();
    if (char === '{') return this.object();
    if (char === '[') return this.array();
    if (char === '"') return this.string();

    if (char === "'") this.fail('Invalid string literal; expected ", but got \'', this.at + 1);
    if (']},:'.includes(char))
      this.fail(
        char === ':'
          ? "Expected string key before ':'"
          : char === ','
            ? "Expected value before ','"
            : `Unmatched '${char}'`,
        this.at + 1,
      );

    return this.word();
  }

  private word(): JqValue {
    word.lastIndex = this.at;
    const found = word.exec(this.text)?.[0] ?? '';
    this.at += found.length;
    if (found === 'true' || found === 'false') return found === 'true';
    if (found === 'null') return null;
    if (found === 'nan' || found === 'NaN') return Number.NaN;

    if (!/^-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(found))
      this.fail(/^[tfn]/.test(found) ? 'Invalid literal' : 'Invalid numeric literal', this.at + 1);
    return parseNumberLiteral(found);
  }

  private string(): string {
    this.at += 1;
    let out = '';
    for (;;) {
      plainText.lastIndex = this.at;
      const part = plainText.exec(this.text)?.[0] ?? '';
      out += part;
      this.at += part.length;
      const char = this.text[this.at++];
      if (char === undefined) this.unfinished('string');
      if (char === '"') return out;
      const letter = this.text[this.at++] ?? '';
      if (letter === 'u') {
        const code = this.text.slice(this.at, this.at + 4);
        if (!/^[0-9a-fA-F]{4}$/.test(code)) this.fail('Invalid escape');
        out += String.fromCharCode(Number.parseInt(code, 16));
        this.at += 4;
      } else out += jsonEscapes[letter] ?? this.fail('Invalid escape');
    }
  }

  private enter(): void {
    this.at += 1;
    this.depth += 1;
    if (this.depth > maxDepth) this.fail('Exceeds depth limit for parsing');
  }

  private array(): JqValue {
    this.enter();
    const out: JqValue[] = [];
    if (this.blanks() !== ']')
      for (;;) {
        if (this.blanks() === ']') this.fail('Expected another array element', this.at + 1);
        out.push(this.value());
        if (this.blanks() !== ',') break;
        this.at += 1;
      }
    this.close(']');
    return out;
  }

  private close(end: string): void {
    const char = this.blanks();
    if (char === undefined) this.unfinished();
    if (char !== end) this.unseparated();
    this.at += 1;
    this.depth -= 1;
  }

  private object(): JqValue {
    this.enter();
    const out = new Map<string, JqValue>();
    if (this.blanks() !== '}')
      for (;;) {
        const begin = this.blanks();
        if (begin === '}') this.fail('Expected another key-value pair', this.at + 1);
        const key = this.value();
        if (typeof key !== 'string') this.fail('Object keys must be strings', this.at + 1);
        const colon = this.blanks();
        if (colon === undefined) this.unfinished();
        if (colon === ',' || colon === '}') this.fail('Objects must consist of key:value pairs', this.at + 1);
        if (colon !== ':') this.unseparated();
        this.at += 1;
        out.set(key, this.value());
        if (this.blanks() !== ',') break;
        this.at += 1;
      }
    this.close('}');
    return out;
  }
}

export interface JqOutputStyle {
  /** The indentation per level; empty for single-line output. */
  indent: string;
  sortsKeys?: boolean;
  isAscii?: boolean;
  colors?: boolean;
}

const quoteString = (text: string, isAscii: boolean): string => {
  const out = JSON.stringify(text).replaceAll('\x7f', '\\u007f');
  return isAscii
    ? out.replace(/[\u0080-\uffff]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
    : out;
};

/** Returns the ANSI color for a value's type. Object keys use `keyColor`. */
const colorOf = (value: JqValue): string => {
  if (value === null) return '0;90';
  if (typeof value === 'boolean' || isNumber(value)) return '0;39';
  return typeof value === 'string' ? '0;32' : '1;39';
};
const keyColor = '1;34';

export function formatJqJson(value: JqValue, style: JqOutputStyle = { indent: '' }, margin = '\n'): string {
  const { indent, isAscii = false } = style;
  const painted = (code: string, text: string): string => (style.colors ? `\u001b[${code}m${text}\u001b[0m` : text);
  const mark = (text: string): string => painted(colorOf(value), text);
  if (!isArray(value) && !isObject(value))
    return mark(
      typeof value === 'string' ? quoteString(value, isAscii) : isNumber(value) ? formatJqNumber(value) : String(value),
    );

  const below = margin + indent;
  const members = isArray(value)
    ? value.map((one) => formatJqJson(one, style, below))
    : (style.sortsKeys ? sortedKeys(value) : [...value.keys()]).map(
        (key) =>
          `${painted(keyColor, quoteString(key, isAscii))}${mark(':')}${indent === '' ? '' : ' '}${formatJqJson(value.get(key) as JqValue, style, below)}`,
      );
  const [open, close] = isArray(value) ? ['[', ']'] : ['{', '}'];
  if (members.length === 0) return mark(open + close);

  const [inner, end] = indent === '' ? ['', ''] : [below, margin];
  return `${mark(open)}${inner}${members.join(`${mark(',')}${inner}`)}${end}${mark(close)}`;
}

/** Formats a value for an error message, truncating long ones. */
export function formatTruncatedJson(value: JqValue): string {
  const text = formatJqJson(value);
  if (text.length <= 29) return text;
  if (typeof value === 'string') return `"${text.slice(1, 25)}..."`;
  return isArray(value) ? `${text.slice(0, 25)}...]` : `${text.slice(0, 25)}...}`;
}

/** Parses a single JSON value, as `fromjson` and `--argjson` do. */
export function parseJqJson(text: string): JqValue {
  try {
    const reader = new JqJsonReader(text);
    const value = reader.next();
    if (value === undefined) return null;
    if (reader.next() !== undefined) throw new JqJsonError('Unexpected extra JSON values');
    return value;
  } catch (error) {
    if (error instanceof JqJsonError) throw new JqError(`${error.message} (while parsing '${text}')`);
    throw error;
  }
}
