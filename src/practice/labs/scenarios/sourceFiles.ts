// The one reader for the files of labs, scenarios and pages: which files count, and how they are decoded.
import { toBytes } from '#lib/formats/bytes.ts';
import { decodeStrictly } from '#lib/formats/encoding.ts';

/** Hidden files, editor backups and the files of file managers. build/prebuilt.mjs has the same rule. */
const strayName = /^[.#]|~$|\.(?:bak|orig|rej|swp|tmp)$|^(?:__MACOSX|Thumbs\.db|desktop\.ini|Icon\r)$/i;

/** Whether another program left this file or directory. Everything in a lab's `files/` is content, such as `.bashrc`. */
export function isStrayPath(path: string): boolean {
  const decisive = path.split('/').find((name) => name === 'files' || strayName.test(name));
  return decisive !== undefined && decisive !== 'files';
}

/**
 * Converts the bytes of a file, as `fromBytes` represents them, to text with LF line endings and no byte order mark.
 * Invalid bytes are kept, so that a parser can report their position.
 */
export const decodeSourceText = (raw: string): string =>
  decodeStrictly(toBytes(raw))
    .replace(/^\ufeff/, '')
    .replace(/\r\r?\n|\r/g, '\n');

/** For a file that is only copied to a host, and so may be binary. */
export function decodeUnlessBinary(raw: string): string {
  const text = decodeSourceText(raw);
  return text.includes('\0') ? raw : text;
}
