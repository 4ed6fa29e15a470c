// Exposes the user's real file system through the simulated hosts' file interface, so that scp can copy between them.
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmdirSync,
  statSync,
  symlinkSync,
  unlinkSync,
  utimesSync,
} from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { errorCode, tryOr } from '#lib/errors.ts';
import { FileError, type FileInfo, fromBytes, type ShellFileSystem, toBytes } from '#linux/shell/index.ts';
import { overwriteFile } from '../store/atomicWrite.ts';
import { userHomeDirectory } from '../system/home.ts';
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
    if (error instanceof FileError) throw error;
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

/** As many as Linux follows. */
const maxLinks = 40;

/** Also resolves a path that does not exist yet, and a link to one. */
function resolveLinks(path: string, depth = 0): string {
  const real = tryOr(() => realpathSync.native(path), undefined);
  if (real !== undefined || dirname(path) === path) return real ?? path;

  const parent = resolveLinks(dirname(path), depth);
  const target = depth < maxLinks ? tryOr(() => readlinkSync(path), undefined) : undefined;
  return target === undefined ? join(parent, basename(path)) : resolveLinks(resolve(parent, target), depth + 1);
}

/** Whether a path leads through the user's ~/.kube, or to their kubeconfig, either of which can be a link. */
export function isRealKubePath(path: string): boolean {
  const directory = join(userHomeDirectory(), '.kube');
  const places = [directory, join(directory, 'config')].map((place) => resolveLinks(place) + sep);
  for (let at = resolve(path); at !== dirname(at); at = dirname(at)) {
    const real = resolveLinks(at) + sep;
    if (places.some((place) => real.startsWith(place))) return true;
  }
  return false;
}

function withAccess<Result>(paths: readonly string[], action: () => Result): Result {
  if (paths.some(isRealKubePath))
    throw new FileError('EACCES', 'cka-lab does not read or change your own ~/.kube, which may have real credentials');
  return withFileErrors(action);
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
  names: (path) => unlessMissing(() => withAccess([path], () => readdirSync(path).sort())),
  read: (path) => withAccess([path], () => fromBytes(readUserFile(path))),
  write: (path, text) => withAccess([path], () => overwriteFile(path, toBytes(text))),
  // Simulated programs never use up space on a real disk.
  fill: () => 0,
  makeDirectory: (path) => withAccess([path], () => void mkdirSync(path)),
  remove: (path) => withAccess([path], () => (lstatSync(path).isDirectory() ? rmdirSync(path) : unlinkSync(path))),
  rename: (from, to) => withAccess([from, to], () => renameSync(from, to)),
  chmod: (path, mode) => withAccess([path], () => chmodSync(path, mode)),
  chown: () => {
    throw new FileError('EPERM');
  },
  link: (target, path) => withAccess([path], () => symlinkSync(target, path)),
  touch: (path, at = Date.now()) => withAccess([path], () => utimesSync(path, at / 1000, at / 1000)),
  allows: (path) => unlessMissing(() => statSync(path)) !== undefined,
};
