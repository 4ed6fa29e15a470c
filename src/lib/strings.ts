// Small string helpers: cutting at a separator, comparing, and joining lines.

/** Returns the text before the first separator, or all of it if there is none. */
export function textBefore(text: string, separator: string): string {
  const index = text.indexOf(separator);
  return index < 0 ? text : text.slice(0, index);
}

/** Returns the text after the last separator, or all of it if there is none. */
export function textAfterLast(text: string, separator: string): string {
  const index = text.lastIndexOf(separator);
  return index < 0 ? text : text.slice(index + separator.length);
}

/** Compares by UTF-16 code unit, unlike `localeCompare`. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Ends every line with a newline. */
export const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** Returns a pattern that matches the text literally, outside a character class. It equals Go's `regexp.QuoteMeta`. */
export const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
