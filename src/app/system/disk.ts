// Converts file system errors into messages that name the file and suggest a fix.
import { existsSync, mkdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { errorCode, tryOr } from '#lib/errors.ts';
import { errorField } from './errors.ts';
import { quoteShellArgument } from './invocation.ts';

export class DiskError extends Error {
  override name = 'DiskError';
}

/** Whether a write failed because the disk is full or read-only, or because permission was denied. */
export const isUnwritable = (error: unknown): error is DiskError =>
  error instanceof DiskError && ['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM'].includes(errorCode(error.cause) ?? '');

/** Whether a write failed for lack of space. Accepts an error of Node.js or a DiskError. */
export const isDiskFull = (error: unknown): boolean =>
  error instanceof DiskError ? isDiskFull(error.cause) : ['ENOSPC', 'EDQUOT', 'EFBIG'].includes(errorCode(error) ?? '');

/**
 * Returns the directory to chown if the path or an ancestor belongs to another user while its parent belongs to the
 * current user. A command run with sudo leaves such files.
 */
function findDirectoryLeftBySudo(path: string): string | undefined {
  const uid = process.getuid?.();
  for (let at = path; at !== dirname(at); at = dirname(at)) {
    const owner = ownerOf(at);
    if (owner !== undefined && owner !== uid && ownerOf(dirname(at)) === uid)
      return statSync(at).isDirectory() ? at : dirname(at);
  }
  return undefined;
}

/** Returns undefined if the file does not exist or its directory is not accessible. */
function ownerOf(path: string): number | undefined {
  return tryOr(() => statSync(path).uid, undefined);
}

function permissionDeniedMessage(path: string): string {
  const directory = findDirectoryLeftBySudo(path);
  return directory === undefined
    ? `permission denied: ${path}. Check its permissions, or set CKA_LAB_HOME to another directory`
    : `${path} is owned by another user, possibly because a command was run with sudo. To fix this, run \`sudo chown -R "$(id -un)" ${quoteShellArgument(directory)}\``;
}

const diskFullMessage = (path: string): string =>
  `the disk is full: could not write ${path}. The file was not changed. Free some space and try again`;

const messagesByCode: Readonly<Record<string, (path: string) => string>> = {
  ENOSPC: diskFullMessage,
  EDQUOT: diskFullMessage,
  EFBIG: (path) =>
    `could not write ${path}, because it would exceed a limit on the size of files. The file was not changed. Check \`ulimit -f\``,
  EACCES: permissionDeniedMessage,
  EPERM: permissionDeniedMessage,
  EROFS: (path) => `${path} is on a read-only file system. Set CKA_LAB_HOME to a writable directory`,
  ENOENT: (path) => `${path} does not exist`,
  EISDIR: (path) => `${path} is a directory, but a file is expected. Move or delete it`,
  ENOTDIR: (path) =>
    `cannot create ${path} because one of its parent directories is a file. Move that file, or set CKA_LAB_HOME to another directory`,
  EEXIST: (path) => `${path} is a file, but a directory is expected. Move or delete it`,
  EMFILE: (path) => `could not open ${path}: too many open files`,
  EIO: (path) => `input/output error while accessing ${path}`,
};

/**
 * Converts a known Node file system error to a DiskError and returns other errors unchanged. `path` is for errors that
 * carry no path.
 */
export function toDiskError(error: unknown, path?: string): unknown {
  const code = errorCode(error) ?? '';
  const syscall = errorField(error, 'syscall');
  const named = errorField(error, 'path') ?? path;
  if (error instanceof DiskError || !syscall || named === undefined) return error;
  const formatMessage = messagesByCode[code];
  return formatMessage ? new DiskError(formatMessage(path ?? named), { cause: error }) : error;
}

/** Runs a file operation and reports failures under `path`, the name that the user knows. */
export function withDiskErrors<Result>(path: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw toDiskError(error, path);
  }
}

/** Runs file operations in the system's temporary directory, which does not depend on CKA_LAB_HOME. */
export function withTempDirectoryErrors<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (!errorField(error, 'syscall')) throw error;
    const state = isDiskFull(error) ? 'is full' : existsSync(tmpdir()) ? 'is not writable' : 'does not exist';
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
    throw new DiskError(`the temporary directory ${tmpdir()} ${state}. Set ${variable} to another directory`, {
      cause: error,
    });
  }
}

export const ensureDirectory = (path: string): void => withDiskErrors(path, () => mkdirWithParents(path));

/**
 * Replaces Node's recursive mkdir, which loops forever where directories cannot be created, as in /proc, and reports an
 * unwritable disk as a missing path.
 */
function mkdirWithParents(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  try {
    mkdirSync(path);
  } catch (error) {
    const code = errorCode(error);
    // Another process created it in the meantime.
    if (code === 'EEXIST' && statSync(path).isDirectory()) return;
    const parent = dirname(path);
    if (code !== 'ENOENT' || parent === path || existsSync(parent)) throw error;
    mkdirWithParents(parent);
    mkdirWithParents(path);
  }
}
