// Makes untrusted text safe to print on a terminal.

/**
 * Control characters other than newline and tab, the Unicode characters that reorder text, and the lone surrogates that
 * would be written as raw bytes (see bytes.ts).
 */
const unprintable = /[\0-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\udc80-\udcff]/gu;

function toEscape(character: string): string {
  const unit = character.charCodeAt(0);
  const code = unit >= 0xdc80 ? unit & 0xff : unit;
  return code > 0xff ? `\\u${code.toString(16)}` : `\\x${code.toString(16).padStart(2, '0')}`;
}

/** Shows each control character as an escape such as `\x1b`, so that the terminal does not act on it. */
export const printable = (text: string): string => text.replace(unprintable, toEscape);
