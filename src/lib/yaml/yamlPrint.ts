// Prints YAML byte for byte as kubectl does: keys in natural order, lists not indented, and long strings folded near
// column 80.
import { goFloat } from '../go/goFormat.ts';
import type { Json } from '../json.ts';
import { doubleQuotedEscapes, needsQuotes } from './yamlScalars.ts';

const longestSimpleKey = 128;

const isLetter = (char: string): boolean => /\p{L}/u.test(char);
const isDigit = (char: string | undefined): boolean => char !== undefined && /\p{Nd}/u.test(char);

/** Parses the digits that start at `at`. Returns their value and end index. */
function numberAt(chars: string[], at: number, start: number): [value: number, end: number] {
  let value = start;
  let end = at;
  for (; isDigit(chars[end]); end++) value = value * 10 + Number(chars[end]);
  return [value, end];
}

/** go-yaml's key order: embedded numbers compare by value, and letters sort after other characters. */
function naturalOrder(left: string, right: string): number {
  const a = [...left];
  const b = [...right];
  for (let i = 0; ; i++) {
    const x = a[i];
    const y = b[i];
    if (x === undefined || y === undefined) break;
    if (x === y) continue;
    const byCode = (x.codePointAt(0) as number) - (y.codePointAt(0) as number);
    if (isLetter(x) && isLetter(y)) return byCode;
    if (isLetter(x) || isLetter(y)) return isLetter(x) ? 1 : -1;
    let start = 0;
    if (x === '0' || y === '0') for (let j = i - 1; j >= 0 && isDigit(a[j]); j--) if (a[j] !== '0') start = 1;
    const [m, mEnd] = numberAt(a, i, start);
    const [n, nEnd] = numberAt(b, i, start);
    return m - n || mEnd - nEnd || byCode;
  }
  return a.length - b.length;
}

/** A program's YAML output style. */
export interface YamlStyle {
  /** The indentation of a list relative to its parent key. */
  listIndent: 0 | 2;
  /** The column after which long strings are folded. */
  width: number;
  /** Prints whole numbers in float format too: `1e+06`. */
  hasFloats?: boolean;
  /** Prints keys in their own order instead of sorting them. */
  keepsOrder?: boolean;
}

interface AllowedStyles {
  plain: boolean;
  single: boolean;
  block: boolean;
}

const isBreak = (char: string | undefined): boolean => char !== undefined && /[\r\n\u0085\u2028\u2029]/.test(char);
const isBlank = (char: string | undefined): boolean => char === ' ' || char === '\t';
/**
 * Whether libyaml prints a character unescaped. Emoji and other characters outside the Basic Multilingual Plane are
 * escaped.
 */
const isPrintable = (char: string): boolean =>
  /[\n -~\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/.test(char) && char.length === 1;

const startIndicators = new Set(['#', ',', '[', ']', '{', '}', '&', '*', '!', '|', '>', "'", '"', '%', '@', '`']);

function hasIndicators(text: string): boolean {
  const first = text.charAt(0);
  if (/^(---|\.\.\.)/.test(text) || startIndicators.has(first)) return true;
  if ('?:-'.includes(first) && (text.length === 1 || isBlank(text[1]) || isBreak(text[1]))) return true;
  return /:([ \t\r\n\u0085\u2028\u2029]|$)/.test(text.slice(1)) || /[\s\0]#/.test(text);
}

/** Determines which scalar styles represent this string losslessly. */
function analyzeScalar(text: string): AllowedStyles {
  if (text === '') return { plain: true, single: true, block: false };
  const special = ![...text].every(isPrintable);
  const breakThenSpace = /[\r\n\u0085\u2028\u2029] /.test(text);
  const spaceThenBreak = / [\r\n\u0085\u2028\u2029]/.test(text);
  const edges = /^[ \r\n\u0085\u2028\u2029]|[ \r\n\u0085\u2028\u2029]$/.test(text);
  const multiline = /[\r\n\u0085\u2028\u2029]/.test(text);
  const never = special || spaceThenBreak;
  return {
    plain: !never && !edges && !breakThenSpace && !multiline && !hasIndicators(text),
    single: !never && !breakThenSpace,
    block: !never && !text.endsWith(' '),
  };
}

/** Wraps a string at spaces once a line exceeds `width`. */
function foldLines(
  text: string,
  column: number,
  indent: number,
  width: number,
  canBreakAt: (i: number) => boolean,
): string {
  if (column + text.length <= width) return text;
  let out = '';
  let at = column;
  let afterSpace = false;
  const chars = [...text];
  for (const [i, char] of chars.entries()) {
    if (char === ' ' && !afterSpace && at > width && canBreakAt(i) && chars[i + 1] !== ' ') {
      out += `\n${' '.repeat(indent)}`;
      at = indent;
      afterSpace = true;
      continue;
    }
    out += char;
    at++;
    afterSpace = char === ' ';
  }
  return out;
}

function escaped(char: string): string {
  const isPlain = isPrintable(char) && char !== '"' && char !== '\\' && !isBreak(char);
  return isPlain ? char : toEscapeSequence(char);
}

function toEscapeSequence(char: string): string {
  const known = doubleQuotedEscapes[char];
  if (known) return known;
  const code = char.codePointAt(0) as number;
  const [letter, width] = code <= 0xff ? ['x', 2] : code <= 0xffff ? ['u', 4] : ['U', 8];
  return `\\${letter}${code.toString(16).toUpperCase().padStart(width, '0')}`;
}

function doubleQuoted(text: string, column: number, indent: number, width: number): string {
  const pieces = [...text];
  // After a leading byte-order mark, go-yaml treats every character as one and escapes it.
  if (pieces[0] === '\ufeff') return `"${pieces.map(toEscapeSequence).join('')}"`;
  let out = '"';
  let at = column + 1;
  let afterSpace = false;
  for (const [i, char] of pieces.entries()) {
    if (char === ' ' && !afterSpace && at > width && i > 0 && i < pieces.length - 1) {
      const guard = pieces[i + 1] === ' ' ? '\\' : '';
      out += `\n${' '.repeat(indent)}${guard}`;
      at = indent + guard.length;
      afterSpace = true;
      continue;
    }
    const piece = escaped(char);
    out += piece;
    at += piece.length;
    afterSpace = char === ' ';
  }
  return `${out}"`;
}

function literal(text: string, indent: number): string {
  const hint = /^[ \r\n\u0085\u2028\u2029]/.test(text) ? '2' : '';
  const chomp = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : '';
  const lines = text.replace(/\n$/, '').split('\n');
  return `|${hint}${chomp}\n${lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line)).join('\n')}`;
}

/** Formats a string that starts at `column`, with continuation lines at `indent`. Keys are never folded. */
function scalarText(text: string, column: number, indent: number, isKey: boolean, longest: number): string {
  const width = isKey ? Number.POSITIVE_INFINITY : longest;
  const shape = analyzeScalar(text);
  const readsOtherwise = needsQuotes(text);
  if (text.includes('\n'))
    return shape.block && !isKey ? literal(text, indent) : doubleQuoted(text, column, indent, width);
  if (readsOtherwise) return doubleQuoted(text, column, indent, width);
  if (shape.plain) return foldLines(text, column, indent, width, () => true);
  if (!shape.single) return doubleQuoted(text, column, indent, width);

  const quoted = text.replace(/'/g, "''");
  const last = quoted.length - 1;
  return `'${foldLines(quoted, column + 1, indent, width, (i) => i > 0 && i < last)}'`;
}

/** Formats integers in full, and other numbers in strconv's shortest 'g' format. */
function goYamlNumber(value: number): string {
  if (Number.isInteger(value) && value < 2 ** 64 && value >= -(2 ** 63)) return String(value);
  return goFloat(value);
}

const isNonEmptyCollection = (value: Json): boolean =>
  value !== null &&
  typeof value === 'object' &&
  (Array.isArray(value) ? value.length > 0 : Object.keys(value).some((key) => value[key] !== undefined));
const emptyText = (value: Json): string => (Array.isArray(value) ? '[]' : '{}');

class Printer {
  constructor(private readonly style: YamlStyle) {}

  value(value: Json, column: number, indent: number): string {
    if (value === null || value === undefined) return 'null';
    if (typeof value === 'string') return scalarText(value, column, indent, false, this.style.width);
    if (typeof value !== 'number') return String(value);
    return this.style.hasFloats ? goFloat(value) : goYamlNumber(value);
  }

  /** Formats a mapping. The first line is not indented, because the caller writes its prefix. */
  mapping(value: Record<string, Json>, indent: number): string {
    const keys = Object.keys(value).filter((key) => value[key] !== undefined);
    const pad = ' '.repeat(indent);
    return keys
      .sort(this.style.keepsOrder ? () => 0 : naturalOrder)
      .map((key) => {
        const written = scalarText(key, indent, indent + 2, true, this.style.width);
        const isSimple = Buffer.byteLength(key) <= longestSimpleKey;
        return isSimple
          ? `${written}:${this.entry(value[key], indent, indent + written.length + 2)}`
          : `? ${written}\n${pad}:${this.complexEntry(value[key], indent)}`;
      })
      .join(`\n${pad}`);
  }

  private entry(value: Json, indent: number, column: number): string {
    if (value === null || typeof value !== 'object') return ` ${this.value(value, column, indent + 2)}`;
    if (!isNonEmptyCollection(value)) return ` ${emptyText(value)}`;
    const inner = indent + (Array.isArray(value) ? this.style.listIndent : 2);
    return `\n${' '.repeat(inner)}${this.filled(value, inner)}`;
  }

  /** Formats the value of a key that is too long to be a simple key. */
  private complexEntry(value: Json, indent: number): string {
    return isNonEmptyCollection(value) ? ` ${this.filled(value, indent + 2)}` : this.entry(value, indent, indent + 2);
  }

  filled(value: Json, indent: number): string {
    return Array.isArray(value) ? this.sequence(value, indent) : this.mapping(value, indent);
  }

  private sequence(value: Json[], indent: number): string {
    return value
      .map((item) => {
        if (isNonEmptyCollection(item)) return `- ${this.filled(item, indent + 2)}`;
        return `- ${item !== null && typeof item === 'object' ? emptyText(item) : this.value(item, indent + 2, indent + 2)}`;
      })
      .join(`\n${' '.repeat(indent)}`);
  }
}

const kubectlStyle: YamlStyle = { listIndent: 0, width: 80 };

/** Serializes a YAML document with a trailing newline. */
export const toYaml = (value: Json): string => toStyledYaml(value, kubectlStyle);

/** Like `toYaml`, in another program's style. */
export function toStyledYaml(value: Json, style: YamlStyle): string {
  const printer = new Printer(style);
  const text = isNonEmptyCollection(value)
    ? printer.filled(value, 0)
    : value !== null && typeof value === 'object'
      ? emptyText(value)
      : printer.value(value, 0, 2);
  return text.endsWith('\n') && typeof value === 'string' ? text : `${text}\n`;
}
