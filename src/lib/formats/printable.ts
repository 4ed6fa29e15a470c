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

const unprintableOrStyle = new RegExp(String.raw`(\x1b\[[\d;:]*m)|${unprintable.source}`, 'gu');

/**
 * Like `printable`, but keeps colors and other styles.
 * @public build/ink.mjs passes all text of the app's screens through it.
 */
export const printableWithStyles = (text: string): string =>
  text.replace(unprintableOrStyle, (found, style?: string) => style ?? toEscape(found));

/** Characters that look like a regular space, or like nothing. */
const invisible = /(?! )[\p{Z}\p{Default_Ignorable_Code_Point}]/gu;

/** Like `printable`, for values that the user compares: a no-break space becomes `\u00a0`, and a tab `\t`. */
export const revealInvisible = (text: string): string =>
  printable(text)
    .replaceAll('\t', '\\t')
    .replace(invisible, (character) => {
      const code = (character.codePointAt(0) ?? 0).toString(16);
      return code.length > 4 ? `\\U${code.padStart(8, '0')}` : `\\u${code.padStart(4, '0')}`;
    });

/** Removes colors and the other escape sequences that start with `ESC [`. */
export const stripStyles = (text: string): string => text.replace(/\x1b\[[\d;:?]*[a-zA-Z]/g, '');
