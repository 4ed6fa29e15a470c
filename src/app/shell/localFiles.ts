// Exposes the user's real file system through the simulated hosts' file interface, so that scp can copy between them.
import {
  chmodSync,
  type Dirent,
  lstatSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmdirSync,
  statSync,
  symlinkSync,
  unlinkSync,
  utimesSync,
} from 'node:fs';
import { errorCode } from '#lib/errors.ts';
import { FileError, type FileInfo, fromBytes, type ShellFileSystem, toBytes } from '#linux/shell/index.ts';
import { overwriteFile } from '../store/atomicWrite.ts';
import { FileTooLargeError, fileLimitMessage, readUserFile } from '../system/userFile.ts';

const mappedErrorCodes = new Set([
  'EACCES',
  'EEXIST',
  'EISDIR',
  'ELOOP',
  'ENOENT',
  'ENOTDIR',
  'ENOTEMPTY',
  'EPERM',
  'EROFS',
]);

/** Converts real file system errors to the simulated file system's FileError. */
function withFileErrors<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof FileTooLargeError) throw new FileError('ENOSPC', `the file ${fileLimitMessage}`);
    const code = errorCode(error) ?? '';
    throw mappedErrorCodes.has(code) ? new FileError(code as FileError['code']) : error;
  }
}

const isMissing = (error: unknown): boolean => error instanceof FileError && error.code === 'ENOENT';

function unlessMissing<Result>(action: () => Result): Result | undefined {
  try {
    return withFileErrors(action);
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

export const localFiles: ShellFileSystem = {
  stat: (path, follow = true) =>
    unlessMissing((): FileInfo => {
      const found = (follow ? statSync : lstatSync)(path);
      return {
        directory: found.isDirectory(),
        mode: found.mode & 0o7777,
        owner: String(found.uid),
        group: String(found.gid),
        size: found.size,
        at: found.mtimeMs,
      };
    }),
  names: (path) =>
    unlessMissing(() =>
      readdirSync(path, { withFileTypes: true })
        .map(({ name }: Dirent) => name)
        .sort(),
    ),
  read: (path) => withFileErrors(() => fromBytes(readUserFile(path))),
  write: (path, text) => withFileErrors(() => overwriteFile(path, toBytes(text))),
  // Simulated programs never use up space on a real disk.
  fill: () => 0,
  makeDirectory: (path) => withFileErrors(() => void mkdirSync(path)),
  remove: (path) => withFileErrors(() => (lstatSync(path).isDirectory() ? rmdirSync(path) : unlinkSync(path))),
  rename: (from, to) => withFileErrors(() => renameSync(from, to)),
  chmod: (path, mode) => withFileErrors(() => chmodSync(path, mode)),
  chown: () => {
    throw new FileError('EPERM');
  },
  link: (target, path) => withFileErrors(() => symlinkSync(target, path)),
  touch: (path, at = Date.now()) => withFileErrors(() => utimesSync(path, at / 1000, at / 1000)),
  allows: (path) => unlessMissing(() => statSync(path)) !== undefined,
};
