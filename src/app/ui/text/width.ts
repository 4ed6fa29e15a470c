// Measures, truncates and pads text by its display width in a terminal. Escape sequences have zero width.

import { eastAsianWidth } from 'get-east-asian-width';
import { stripStyles } from '#lib/formats/printable.ts';

const noWidth = /[\p{Mn}\p{Me}\p{Cf}\p{Cc}]/u;

export function charWidth(char: string): number {
  if (char >= ' ' && char <= '\x7e') return 1;
  return noWidth.test(char) ? 0 : eastAsianWidth(char.codePointAt(0) ?? 0);
}

export { stripStyles };

export function widthOf(text: string): number {
  const bare = stripStyles(text);
  // Most rows of a frame have only ASCII, lines and marks, which are one column each.
  if (/^[\x20-\x7e\u2500-\u25ff·×…✓]*$/.test(bare)) return bare.length;
  let width = 0;
  for (const char of bare) width += charWidth(char);
  return width;
}

/** Truncates to `width` columns with an ellipsis, and resets any styles at the end. */
export function truncateToWidth(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  if (width < 1) return '';
  let taken = '';
  let room = width - 1;
  for (const [piece] of text.matchAll(/\x1b\[[\d;:]*m|./gsu)) {
    if (piece[0] !== '\x1b' || piece.length === 1) {
      room -= charWidth(piece);
      if (room < 0) break;
    }
    taken += piece;
  }
  return `${taken}…${taken.includes('\x1b') ? '\x1b[0m' : ''}`;
}

/** Truncates or pads with spaces to exactly `width` columns. */
export function fitToWidth(text: string, width: number): string {
  const short = truncateToWidth(text, width);
  return short + ' '.repeat(Math.max(0, width - widthOf(short)));
}

/** Pads with spaces at the start to at least `width` columns. */
export const alignRight = (text: string, width: number): string =>
  ' '.repeat(Math.max(0, width - widthOf(text))) + text;

/** Aligns one string left and one right. The left one is truncated if needed, and a space always separates them. */
export function alignLeftRight(left: string, right: string, width: number): string {
  const room = width - widthOf(right);
  const gap = right.startsWith(' ') ? 0 : 1;
  return room > 0 ? fitToWidth(truncateToWidth(left, room - gap), room) + right : truncateToWidth(right, width);
}
