// Lays out input text in rows of a given width, as a terminal displays it.

import { charWidth } from '../text/width.ts';
import type { CursorPosition } from '../tty/screen.ts';

const tab = 8;

/** Returns a control character in caret notation, such as `^[`, and any other character unchanged. */
function toCaretNotation(char: string): string {
  const code = char.charCodeAt(0);
  if (code >= 0x80 && code < 0xa0) return `M-${toCaretNotation(String.fromCharCode(code - 0x80))}`;
  return char < ' ' ? `^${String.fromCharCode(code + 64)}` : char === '\x7f' ? '^?' : char;
}

/** Wraps the text into rows, the first starting at `column`, and returns the cursor position for offset `at`. */
export function layOutInput(
  text: string,
  at: number,
  width: number,
  column: number,
): { rows: string[]; cursor: CursorPosition } {
  const rows = [''];
  let x = column;
  let cursor: CursorPosition | undefined;
  let index = 0;
  const nextRow = (): void => {
    rows.push('');
    x = 0;
  };
  const put = (char: string): void => {
    const size = charWidth(char);
    if (x + size > width) nextRow();
    rows[rows.length - 1] += char;
    x += size;
  };
  const here = (): CursorPosition => (x < width ? { x, y: rows.length - 1 } : { x: 0, y: rows.length });
  for (const char of text) {
    // A wide character that does not fit moves to the next row.
    if (index === at) cursor = x + charWidth(char) > width ? { x: 0, y: rows.length } : here();
    if (char === '\n') nextRow();
    else if (char === '\t')
      for (let blanks = Math.min(tab - (x % tab), Math.max(1, width - x)); blanks > 0; blanks--) put(' ');
    else for (const one of toCaretNotation(char)) put(one);
    index += char.length;
  }

  cursor ??= here();
  if (cursor.y === rows.length) rows.push('');
  return { rows, cursor };
}
