// Backslash escapes in `echo -e`, `printf` and `$'...'`.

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
    if (rest[0] === 'c') return { text: out, stop: true };
    if (number !== undefined) {
      out += String.fromCharCode(Number.parseInt(number, 8));
      i += number.length;
    } else if (hex) {
      out += String.fromCodePoint(Number.parseInt(hex.slice(1, 4).join(''), 16));
      i += hex[0].length;
    } else if (escapes[rest.charAt(0)] !== undefined) {
      out += escapes[rest.charAt(0)];
      i += 1;
    } else out += '\\';
  }
  return { text: out, stop: false };
}
