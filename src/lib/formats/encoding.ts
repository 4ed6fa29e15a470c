// Decodes user files as UTF-8, or as UTF-16 if they start with its byte-order mark.
import { tryOr } from '../errors.ts';

function decoderFor([first, second]: Uint8Array): InstanceType<typeof TextDecoder> {
  if (first === 0xff && second === 0xfe) return new TextDecoder('utf-16le');
  return new TextDecoder(first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8');
}

/** Decodes a file as kubectl does for -f: invalid bytes become U+FFFD. */
export const decodeText = (bytes: Uint8Array): string => decoderFor(bytes).decode(bytes);

/** Matches valid UTF-8 sequences in a Latin-1 string. Any other byte matches individually. */
const utf8Sequences =
  /[\0-\x7f]+|[\xc2-\xdf][\x80-\xbf]|\xe0[\xa0-\xbf][\x80-\xbf]|\xed[\x80-\x9f][\x80-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]{2}|\xf0[\x90-\xbf][\x80-\xbf]{2}|\xf4[\x80-\x8f][\x80-\xbf]{2}|[\xf1-\xf3][\x80-\xbf]{3}|./gs;

/** For parsers that reject invalid UTF-8: preserves each invalid byte as a lone surrogate, U+DC80 to U+DCFF. */
export function decodeStrictly(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (!text.includes('\ufffd')) return text;
  return Buffer.from(bytes)
    .toString('latin1')
    .replace(utf8Sequences, (letter) =>
      letter.length === 1 && letter > '\x7f'
        ? String.fromCharCode(0xdc00 + letter.charCodeAt(0))
        : Buffer.from(letter, 'latin1').toString(),
    );
}

/** Returns the index of the first byte that `decodeStrictly` could not decode, or -1 if there is none. */
export const indexOfInvalidByte = (text: string): number => text.search(/[\udc80-\udcff]/u);

/** Returns the length of a UTF-8 sequence from its leading byte, or 0 for an invalid one such as 10xxxxxx. */
const lengthOf = (first: number): number => {
  if (first >= 0xf8 || first < 0xc0) return 0;
  if (first >= 0xf0) return 4;
  return first >= 0xe0 ? 3 : 2;
};
const minCodePointByLength: Readonly<Record<number, number>> = { 2: 0x80, 3: 0x800, 4: 0x10000 };

/** Returns libyaml's error message for the first invalid UTF-8 byte, or undefined if there is none. */
export function findEncodingError(text: string): string | undefined {
  const at = indexOfInvalidByte(text);
  if (at < 0) return undefined;

  const first = text.charCodeAt(at) & 0xff;
  const length = lengthOf(first);
  if (length === 0) return 'invalid leading UTF-8 octet';

  const others = [...text.slice(at + 1, at + length)].map((char) => char.charCodeAt(0) - 0xdc00);
  if (others.length < length - 1) return 'incomplete UTF-8 octet sequence';
  if (others.some((byte) => byte < 0x80 || byte > 0xbf)) return 'invalid trailing UTF-8 octet';

  const code = others.reduce((sum, byte) => (sum << 6) | (byte & 0x3f), first & (0x7f >> length));
  return code < (minCodePointByLength[length] as number)
    ? 'invalid length of a UTF-8 sequence'
    : 'invalid Unicode character';
}

/** Returns undefined if the bytes are not valid UTF-8. */
export function tryDecodeUtf8(bytes: Uint8Array): string | undefined {
  return tryOr(() => new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes), undefined);
}
