// The one reader for the files of labs, scenarios and pages: which files count, and how they are decoded.
import { tryOr } from '#lib/errors.ts';
import { toBytes } from '#lib/formats/bytes.ts';
import { decodeValidText } from '#lib/formats/encoding.ts';

/** Hidden files, editor backups and the files of file managers. build/prebuilt.mjs has the same rule. */
const strayName = /^[.#]|~$|\.(?:bak|orig|rej|swp|tmp)$|^(?:__MACOSX|Thumbs\.db|desktop\.ini|Icon\r)$/i;

/** Whether another program left this file or directory. Everything in a lab's `files/` is content, such as `.bashrc`. */
export function isStrayPath(path: string): boolean {
  const decisive = path.split('/').find((name) => name === 'files' || strayName.test(name));
  return decisive !== undefined && decisive !== 'files';
}

const withLineFeeds = (text: string): string => text.replace(/\r\r?\n|\r/g, '\n');

/** Converts the bytes of a file, as `fromBytes` represents them, to text with LF line endings. Throws if they are not text. */
export const decodeSourceText = (raw: string, path: string): string =>
  withLineFeeds(decodeValidText(toBytes(raw), path));

/** For a file that is only copied to a host, and so may be binary or in any encoding. */
export function decodeUnlessBinary(raw: string): string {
  const text = tryOr(() => decodeValidText(toBytes(raw), 'the file'), raw);
  return text.includes('\0') ? raw : withLineFeeds(text);
}
