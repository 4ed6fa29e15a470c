// Decodes base64 as Go does: line breaks are ignored, and errors report the offset of the first invalid byte.

const isBreak = (char: string | undefined): boolean => char === '\r' || char === '\n';

/** Returns the offset of the first invalid byte, or undefined if the input is valid. */
function findInvalidOffset(text: string): number | undefined {
  if (text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text)) return undefined;
  let count = 0;
  for (let at = 0; at < text.length; at++) {
    const char = text.charAt(at);
    if (isBreak(char)) continue;
    if (/[A-Za-z0-9+/]/.test(char)) {
      count = (count + 1) % 4;
      continue;
    }
    if (char !== '=' || count < 2) return at;
    const rest = text.slice(at + 1).replace(/^[\r\n]+/, '');
    const next = text.length - rest.length;
    if (count === 2 && rest === '') return text.length;
    if (count === 2 && !rest.startsWith('=')) return next - 1;
    const behind = count === 2 ? rest.slice(1).replace(/^[\r\n]+/, '') : rest;
    return behind === '' ? undefined : text.length - behind.length;
  }
  return count === 0 ? undefined : text.length - count;
}

/** Decodes base64. Throws with Go's error message if the input is invalid. */
export function fromBase64(text: string): Buffer {
  const fault = findInvalidOffset(text);
  if (fault !== undefined) throw new Error(`illegal base64 data at input byte ${fault}`);
  return Buffer.from(text, 'base64');
}
