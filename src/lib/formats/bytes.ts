// Converts between bytes and the strings that represent files and streams. Bytes that are not valid UTF-8 are stored as
// the lone surrogates U+DC80 to U+DCFF, which never occur in valid text.
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const encoder = new TextEncoder();
const surrogateBase = 0xdc00;

// After these lead bytes, the limits exclude overlong forms, surrogates and code points above U+10FFFF.
const lowestSecondByte = new Map([
  [0xe0, 0xa0],
  [0xf0, 0x90],
]);
const highestSecondByte = new Map([
  [0xed, 0x9f],
  [0xf4, 0x8f],
]);

function sequenceLengthOf(lead: number): number {
  if (lead < 0x80) return 1;
  if (lead < 0xc2) return 0;
  if (lead < 0xe0) return 2;
  if (lead < 0xf0) return 3;
  return lead < 0xf5 ? 4 : 0;
}

/** Returns the length of the UTF-8 sequence that starts at `at`, or 0 if it is invalid. */
function sequenceAt(bytes: Buffer, at: number): number {
  const lead = bytes.readUInt8(at);
  const length = sequenceLengthOf(lead);
  if (length < 2) return length;
  const second = bytes[at + 1] ?? 0;
  if (second < (lowestSecondByte.get(lead) ?? 0x80) || second > (highestSecondByte.get(lead) ?? 0xbf)) return 0;
  for (let i = 2; i < length; i++) if (((bytes[at + i] ?? 0) & 0xc0) !== 0x80) return 0;
  return length;
}

/** Decodes bytes losslessly: `toBytes` restores the original bytes. */
export function fromBytes(bytes: Uint8Array): string {
  try {
    const text = strict.decode(bytes);
    // Use Latin-1 if `toBytes` would mistake the decoded string for binary data.
    return isBinaryString(text) ? Buffer.from(bytes).toString('latin1') : text;
  } catch {
    const parts: string[] = [];
    const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    for (let at = 0; at < buffer.length; ) {
      const length = sequenceAt(buffer, at);
      const lead = buffer.readUInt8(at);
      let code = length === 0 ? surrogateBase + lead : length === 1 ? lead : lead & (0x7f >> length);
      for (let i = 1; i < length; i++) code = (code << 6) | (buffer.readUInt8(at + i) & 0x3f);
      parts.push(String.fromCodePoint(code));
      at += length || 1;
    }
    return parts.join('');
  }
}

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
