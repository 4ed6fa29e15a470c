// Scans plain, quoted, literal and folded YAML scalars at the cursor.
import type { YamlCursor } from './yamlCursor.ts';

/** Accumulates the whitespace between two words: spaces and tabs on the line, then line breaks. */
class Gap {
  blanks = '';
  firstBreak = '';
  moreBreaks = '';
  hasBreak = false;

  addBreak(text: string): void {
    if (this.hasBreak) this.moreBreaks += text;
    else {
      this.blanks = '';
      this.firstBreak = text;
      this.hasBreak = true;
    }
  }

  /** The folded whitespace: a single line break becomes a space, and additional ones are kept. */
  get folded(): string {
    if (!this.hasBreak) return this.blanks;
    return this.firstBreak === '\n' ? this.moreBreaks || ' ' : this.firstBreak + this.moreBreaks;
  }
}

const flowEnds = ',[]{}';

function scanPlainWord(cursor: YamlCursor, inFlow: boolean): string {
  let word = '';
  for (;;) {
    word += cursor.takeLetters();
    if (cursor.isSpaceOrEnd()) return word;
    const char = cursor.at();
    if (char === ':' && cursor.isSpaceOrEnd(1)) return word;
    if (inFlow && (flowEnds.includes(char) || (char === '?' && cursor.isSpaceOrEnd(1)))) return word;
    word += cursor.take();
  }
}

/** Adds the white space at the cursor to `gap`. A tab must not stand in the first `indent` columns of a line. */
function scanGap(cursor: YamlCursor, gap: Gap, indent: number, start: YamlCursor['mark']): void {
  while (cursor.isBlank() || cursor.isBreak()) {
    if (cursor.isBreak()) gap.addBreak(cursor.takeBreak());
    else if (!gap.hasBreak) gap.blanks += cursor.take();
    else if (cursor.column < indent && cursor.at() === '\t')
      cursor.fail('found a tab character that violates indentation', start);
    else cursor.skip();
  }
}

/**
 * Scans a plain scalar. It ends at `: `, at ` #`, at a less indented line, or at a flow indicator inside a flow
 * collection.
 */
export function scanPlainScalar(
  cursor: YamlCursor,
  indent: number,
  inFlow: boolean,
): { text: string; crossedLines: boolean } {
  const start = cursor.mark;
  let text = '';
  let gap = new Gap();
  for (;;) {
    if (cursor.isDocumentIndicator() || cursor.at() === '#') break;
    const word = scanPlainWord(cursor, inFlow);
    if (word !== '') {
      text += gap.folded + word;
      gap = new Gap();
    }
    if (!cursor.isBlank() && !cursor.isBreak()) break;
    scanGap(cursor, gap, indent, start);
    if (!inFlow && cursor.column < indent) break;
  }
  return { text, crossedLines: gap.hasBreak };
}

const simpleEscapes: Record<string, string> = {
  '0': '\0',
  a: '\x07',
  b: '\b',
  t: '\t',
  '\t': '\t',
  n: '\n',
  v: '\v',
  f: '\f',
  r: '\r',
  e: '\x1b',
  ' ': ' ',
  '"': '"',
  "'": "'",
  '\\': '\\',
  N: '\u0085',
  _: '\u00a0',
  L: '\u2028',
  P: '\u2029',
};
const codeLengths: Record<string, number> = { x: 2, u: 4, U: 8 };

function scanEscape(cursor: YamlCursor, start: ReturnType<() => YamlCursor['mark']>): string {
  const char = cursor.at(1);
  const simple = simpleEscapes[char];
  if (simple !== undefined) {
    cursor.skip(2);
    return simple;
  }

  const length = codeLengths[char];
  if (length === undefined) cursor.fail('found unknown escape character', start);
  cursor.skip(2);

  const digits = cursor.text.slice(cursor.index, cursor.index + length);
  if (digits.length < length || !/^[0-9a-fA-F]+$/.test(digits))
    cursor.fail('did not find expected hexdecimal number', start);

  const code = Number.parseInt(digits, 16);
  if ((code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff)
    cursor.fail('found invalid Unicode character escape code', start);
  cursor.skip(length);
  return String.fromCodePoint(code);
}

/** Scans up to white space or the closing quote. `joins` means that the word ended with an escaped line break. */
function scanQuotedWord(
  cursor: YamlCursor,
  quote: string,
  start: YamlCursor['mark'],
): { word: string; joins: boolean } {
  let word = '';
  while (!cursor.isSpaceOrEnd()) {
    const char = cursor.at();
    if (quote === "'" && char === "'" && cursor.at(1) === "'") {
      word += "'";
      cursor.skip(2);
    } else if (char === quote) break;
    else if (quote === "'" || char !== '\\') word += cursor.take();
    else if (cursor.isBreak(1)) {
      cursor.skip();
      cursor.takeBreak();
      return { word, joins: true };
    } else word += scanEscape(cursor, start);
  }
  return { word, joins: false };
}

export function scanQuotedScalar(cursor: YamlCursor): string {
  const start = cursor.mark;
  const quote = cursor.take();
  let text = '';
  for (;;) {
    if (cursor.isDocumentIndicator()) cursor.fail('found unexpected document indicator', start);
    if (cursor.isEnd) cursor.fail('found unexpected end of stream', start);
    const { word, joins } = scanQuotedWord(cursor, quote, start);
    text += word;
    if (cursor.at() === quote) break;

    const gap = new Gap();
    gap.hasBreak = joins;
    scanGap(cursor, gap, 0, start);
    text += joins ? gap.moreBreaks : gap.folded;
  }
  cursor.skip();
  return text;
}

interface Header {
  chomp: '' | '+' | '-';
  increment: number;
}

function blockHeader(cursor: YamlCursor, start: YamlCursor['mark']): Header {
  const header: Header = { chomp: '', increment: 0 };
  const chomp = (): void => {
    const indicator = cursor.at();
    if (indicator !== '+' && indicator !== '-') return;
    header.chomp = indicator;
    cursor.take();
  };
  const digit = (): void => {
    if (!/\d/.test(cursor.at())) return;
    if (cursor.at() === '0') cursor.fail('found an indentation indicator equal to 0', start);
    header.increment = Number(cursor.take());
  };
  chomp();
  digit();
  if (header.chomp === '') chomp();
  while (cursor.isBlank()) cursor.skip();
  if (cursor.at() === '#') while (!cursor.isBreakOrEnd()) cursor.skip();
  if (!cursor.isBreakOrEnd()) cursor.fail('did not find expected comment or line break', start);
  if (cursor.isBreak()) cursor.takeBreak();
  return header;
}

/**
 * Consumes the empty lines before a line of a block scalar, and detects the block's indentation if it is not known yet.
 */
function blockBreaks(
  cursor: YamlCursor,
  known: number,
  parentIndent: number,
  start: YamlCursor['mark'],
): { breaks: string; indent: number } {
  let breaks = '';
  let deepest = 0;
  for (;;) {
    while ((known === 0 || cursor.column < known) && cursor.at() === ' ') cursor.skip();
    deepest = Math.max(deepest, cursor.column);
    if ((known === 0 || cursor.column < known) && cursor.at() === '\t')
      cursor.fail('found a tab character where an indentation space is expected', start);
    if (!cursor.isBreak()) break;
    breaks += cursor.takeBreak();
  }
  return { breaks, indent: known || Math.max(deepest, parentIndent + 1, 1) };
}

/** Scans a literal (`|`) or folded (`>`) scalar. */
export function scanBlockScalar(cursor: YamlCursor, parentIndent: number): string {
  const start = cursor.mark;
  const isLiteral = cursor.take() === '|';
  const { chomp, increment } = blockHeader(cursor, start);
  let { breaks, indent } = blockBreaks(
    cursor,
    increment && (parentIndent >= 0 ? parentIndent + increment : increment),
    parentIndent,
    start,
  );
  let text = '';
  let lastBreak = '';
  let wasBlank = false;
  while (cursor.column === indent && !cursor.isEnd) {
    const isBlank = cursor.isBlank();
    if (!isLiteral && lastBreak.startsWith('\n') && !wasBlank && !isBlank) text += breaks === '' ? ' ' : '';
    else text += lastBreak;
    text += breaks;
    wasBlank = isBlank;
    while (!cursor.isBreakOrEnd()) text += cursor.take();
    lastBreak = cursor.isBreak() ? cursor.takeBreak() : '';
    ({ breaks } = blockBreaks(cursor, indent, parentIndent, start));
  }

  if (chomp !== '-') text += lastBreak;
  return chomp === '+' ? text + breaks : text;
}
