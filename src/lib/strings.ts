// Extracts the part of a string on one side of a separator, without splitting the whole string.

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
