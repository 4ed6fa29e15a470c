// Decodes text files as UTF-8, or as UTF-16 if they start with its byte order mark.
import { isUtf8 } from 'node:buffer';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** Decodes a file as kubectl does for -f: invalid bytes become U+FFFD. */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes);

export const formatEncodingError = (name: string): string => `${name} is not valid UTF-8; save it as UTF-8`;

/** Like `decodeText`, but throws instead of replacing invalid bytes. `name` is the subject of the message. */
export function decodeValidText(bytes: Uint8Array, name: string): string {
  const text = decodeText(bytes);
  if (text.includes('\ufffd') && !isUtf8(bytes)) throw new Error(formatEncodingError(name));
  return text;
}
