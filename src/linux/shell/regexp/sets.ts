// Character sets for regular expressions: code point ranges and the POSIX character classes.
import { getOwn } from '#lib/json.ts';

/** An inclusive range of code points. */
export type CodePointRange = readonly [number, number];

export const codePointOf = (char: string): number => char.codePointAt(0) as number;
const span = (from: string, to: string): CodePointRange => [codePointOf(from), codePointOf(to)];
/** An approximation of the non-ASCII characters that a UTF-8 locale classifies as letters. */
const nonAsciiLetters: readonly CodePointRange[] = [
  [0xc0, 0xd6],
  [0xd8, 0xf6],
  [0xf8, 0x2c1],
  [0x370, 0x1fff],
  [0x3040, 0xd7ff],
];
const upper = span('A', 'Z');
const lower = span('a', 'z');
const digit = span('0', '9');

export const posixClassRanges = {
  alpha: [upper, lower, ...nonAsciiLetters],
  digit: [digit],
  alnum: [digit, upper, lower, ...nonAsciiLetters],
  upper: [upper, [0xc0, 0xd6], [0xd8, 0xde]],
  lower: [lower, [0xdf, 0xf6], [0xf8, 0xff]],
  space: [
    [9, 13],
    [32, 32],
  ],
  blank: [
    [9, 9],
    [32, 32],
  ],
  punct: [span('!', '/'), span(':', '@'), span('[', '`'), span('{', '~')],
  print: [span(' ', '~'), [0xa0, 0x10ffff]],
  graph: [span('!', '~'), [0xa1, 0x10ffff]],
  cntrl: [
    [0, 31],
    [127, 127],
  ],
  xdigit: [digit, span('A', 'F'), span('a', 'f')],
} satisfies Record<string, readonly CodePointRange[]>;

export const wordRanges: readonly CodePointRange[] = [...posixClassRanges.alnum, span('_', '_')];

export const isInRanges = (ranges: readonly CodePointRange[], char: number): boolean =>
  ranges.some(([from, to]) => char >= from && char <= to);
export const isWordCharacter = (char: string | undefined): boolean =>
  char !== undefined && isInRanges(wordRanges, codePointOf(char));

export class BracketExpressionError extends Error {}

/**
 * Parses a bracket expression starting after the `[`. `end` is the index after the `]`. Throws BracketExpressionError.
 */
export function parseBracketExpression(
  text: string,
  from: number,
  escapes: 'controls' | 'all' | undefined,
): { ranges: CodePointRange[]; negated: boolean; end: number } {
  const ranges: CodePointRange[] = [];
  let at = from;
  const negated = text[at] === '^';
  if (negated) at += 1;

  const unclosed = (): BracketExpressionError =>
    new BracketExpressionError(
      /^\^?$/.test(text.slice(from)) ? 'Invalid regular expression' : 'Unmatched [, [^, [:, [., or [=',
    );
  const one = (): number => {
    const special = /^\[([.=])([^\]]+)\1\]/.exec(text.slice(at, at + 16));
    if (special?.[2]) {
      at += special[0].length;
      return codePointOf(special[2]);
    }

    const next = escapes && text[at] === '\\' ? text[at + 1] : undefined;
    const escaped =
      next === undefined ? undefined : (controls[next] ?? (escapes === 'all' ? codePointOf(next) : undefined));
    const char = text.codePointAt(at);
    if (char === undefined) throw unclosed();

    at += escaped !== undefined || char > 0xffff ? 2 : 1;
    return escaped ?? char;
  };
  for (let first = true; first || text[at] !== ']'; first = false) {
    if (at >= text.length) throw unclosed();
    const name = /^\[:(\w*):\]/.exec(text.slice(at, at + 16));
    if (name?.[1] !== undefined) {
      const found = getOwn<readonly CodePointRange[]>(posixClassRanges, name[1]);
      if (!found) throw new BracketExpressionError('Invalid character class name');
      ranges.push(...found);
      at += name[0].length;
      continue;
    }
    const low = one();
    if (text[at] !== '-' || text[at + 1] === ']' || at + 1 >= text.length) {
      ranges.push([low, low]);
      continue;
    }
    at += 1;
    const high = one();
    if (high < low) throw new BracketExpressionError('Invalid range end');
    ranges.push([low, high]);
  }

  return { ranges, negated, end: at + 1 };
}

/**
 * The backslash escapes that sed and awk recognize in a bracket expression. POSIX reads them as a backslash and a
 * letter.
 */
const controls: Readonly<Record<string, number>> = { n: 10, t: 9, r: 13, f: 12, v: 11, a: 7 };

export const maxCodePoint = 0x10ffff;

export function complementRanges(ranges: readonly CodePointRange[]): CodePointRange[] {
  const out: CodePointRange[] = [];
  let from = 0;
  for (const [low, high] of [...ranges].sort((a, b) => a[0] - b[0])) {
    if (low > from) out.push([from, low - 1]);
    from = Math.max(from, high + 1);
  }
  return from <= maxCodePoint ? [...out, [from, maxCodePoint]] : out;
}
