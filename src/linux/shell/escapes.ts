// Backslash escapes in `echo -e`, `printf` and `$'...'`.
import { fromBytes, hasInvalidBytes, toBytes } from '#lib/formats/bytes.ts';

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  e: '\x1b',
  E: '\x1b',
  f: '\f',
  v: '\v',
  '\\': '\\',
};

const toByte = (code: number): string => fromBytes(Uint8Array.of(code));

/** Several escapes can be the bytes of one character. */
const joinBytes = (text: string): string => (hasInvalidBytes(text) ? fromBytes(toBytes(text)) : text);

/** Expands backslash escapes as `echo -e` and printf do. `stop` is true if `\c` ended the output. */
export function expandEscapes(text: string, octal: RegExp = /^[0-7]{1,3}/): { text: string; stop: boolean } {
  let out = '';
  for (let i = 0; i < text.length; i += 1) {
    if (text[i] !== '\\' || i + 1 >= text.length) {
      out += text[i];
      continue;
    }
    const rest = text.slice(i + 1);
    const number = octal.exec(rest)?.[0];
    const hex = /^(?:x([0-9a-fA-F]{1,2})|u([0-9a-fA-F]{1,4})|U([0-9a-fA-F]{1,8}))/.exec(rest);
    if (rest[0] === 'c') return { text: joinBytes(out), stop: true };
    if (number !== undefined) {
      out += toByte(Number.parseInt(number, 8));
      i += number.length;
    } else if (hex) {
      const code = Number.parseInt(hex.slice(1, 4).join(''), 16);
      out += hex[1] ? toByte(code) : String.fromCodePoint(code);
      i += hex[0].length;
    } else if (escapes[rest.charAt(0)] !== undefined) {
      out += escapes[rest.charAt(0)];
      i += 1;
    } else out += '\\';
  }
  return { text: joinBytes(out), stop: false };
}
