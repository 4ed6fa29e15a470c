// Converts between bytes and the strings that represent files and streams. Bytes that are not valid UTF-8 are stored as
// the lone surrogates U+DC80 to U+DCFF, which never occur in valid text.
import { isUtf8 } from 'node:buffer';

const encoder = new TextEncoder();
const surrogateBase = 0xdc00;

/** Returns the length of the UTF-8 sequence that starts at `at`, or 0 if it is invalid. */
function sequenceLengthAt(bytes: Buffer, at: number): number {
  const lead = bytes.readUInt8(at);
  if (lead < 0x80) return 1;

  // The number of leading one bits is the length.
  const length = Math.clz32(~lead << 24);
  return length >= 2 && length <= 4 && isUtf8(bytes.subarray(at, at + length)) ? length : 0;
}

/** Decodes bytes losslessly: `toBytes` restores the original bytes. */
export function fromBytes(bytes: Uint8Array): string {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (isUtf8(buffer)) {
    const text = buffer.toString();
    // Use Latin-1 if `toBytes` would mistake the decoded string for binary data.
    return isBinaryString(text) ? buffer.toString('latin1') : text;
  }

  const parts: string[] = [];
  let from = 0;
  for (let at = 0; at < buffer.length;) {
    const length = sequenceLengthAt(buffer, at);
    at += length || 1;
    if (length > 0) continue;
    parts.push(buffer.toString('utf8', from, at - 1), String.fromCharCode(surrogateBase + buffer.readUInt8(at - 1)));
    from = at;
  }
  return parts.join('') + buffer.toString('utf8', from);
}

/** Whether a string from `fromBytes` contains bytes that are not valid UTF-8. */
export const hasInvalidBytes = (text: string): boolean => /[\udc80-\udcff]/u.test(text);

const stray = /[\udc80-\udcff]/;
const strays = /(?<![\ud800-\udbff])[\udc80-\udcff]/g;
/** Detects binary data, such as archives and databases, that simulated programs write as one character per byte. */
const isBinaryString = (text: string): boolean =>
  text.includes('\0') && /[\u0080-\u00ff]/.test(text) && !/[\u0100-\uffff]/.test(text);

export function toBytes(text: string): Uint8Array {
  if (!stray.test(text)) return isBinaryString(text) ? Buffer.from(text, 'latin1') : encoder.encode(text);
  const bytes = Buffer.allocUnsafe(3 * text.length);
  let from = 0;
  let length = 0;
  for (const { index } of text.matchAll(strays)) {
    if (index > from) length += bytes.write(text.slice(from, index), length);
    bytes[length++] = text.charCodeAt(index) - surrogateBase;
    from = index + 1;
  }
  if (from < text.length) length += bytes.write(text.slice(from), length);
  return Buffer.from(bytes.subarray(0, length));
}
