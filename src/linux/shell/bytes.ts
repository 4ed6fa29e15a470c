// Converts the contents of files and streams between bytes and strings.
import { fromBytes as asText, toBytes } from '#lib/formats/bytes.ts';
import { databaseFileSize, parseDatabaseFile } from '../host/index.ts';

export { toBytes };

/** Database files are decoded as Latin-1, one character per byte, so that they stay intact. */
export function fromBytes(bytes: Uint8Array): string {
  const latin = bytes[0] === 0 ? Buffer.from(bytes).toString('latin1') : '';
  return parseDatabaseFile(latin) ? latin : asText(bytes);
}

export const isAscii = (text: string): boolean => !/[^\x00-\x7f]/.test(text);

/** For a database file, returns the simulated size, which exceeds the stored text. */
export const byteLength = (text: string): number =>
  isAscii(text) ? text.length : (databaseFileSize(text) ?? toBytes(text).length);

/** Counts code points, so a surrogate pair counts once. Works for strings of any length. */
export function characterCount(text: string): number {
  let pairs = 0;
  if (/[\ud800-\udbff]/.test(text)) for (const _ of text.matchAll(/[\ud800-\udbff][\udc00-\udfff]/g)) pairs += 1;
  return text.length - pairs;
}
