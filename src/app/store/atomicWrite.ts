// Atomic and durable file replacement.
import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  fchownSync,
  fsyncSync,
  futimesSync,
  openSync,
  readdirSync,
  realpathSync,
  renameSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { removeFile, retryWhileBusy } from '../system/remove.ts';
import { writeWithFreedSpace } from './freeSpace.ts';
import { processExists } from './lockOwner.ts';

export const replaceFile = (from: string, to: string): void => retryWhileBusy(() => renameSync(from, to));

interface WriteOptions {
  modifiedAt?: number;
  mode?: number | undefined;
  /** False for a file whose loss in a power failure does little harm. On macOS, an fsync flushes the whole drive. */
  isDurable?: boolean;
}

/** Writes a file in place, and by default fsyncs it. */
export function writeWholeFile(path: string, parts: readonly Uint8Array[], options: WriteOptions = {}): void {
  const { modifiedAt, mode = 0o600, isDurable = true } = options;
  writeWithFreedSpace(path, () => {
    const file = openSync(path, 'w', mode);
    try {
      // Under sudo, the file would otherwise be owned by root and inaccessible to the user.
      const { uid, gid } = statSync(dirname(path));
      if (process.getuid?.() === 0 && uid !== 0) fchownSync(file, uid, gid);
      for (const bytes of parts) for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at);
      if (modifiedAt !== undefined) futimesSync(file, modifiedAt / 1000, modifiedAt / 1000);
      if (isDurable) fsyncSync(file);
    } finally {
      closeSync(file);
    }
  });
}

/** Removes temporary files left by processes that died before renaming them. */
function removeDrafts(path: string): void {
  const directory = dirname(path);
  const start = `${basename(path)}.`;
  for (const name of readdirSync(directory)) {
    const pid = name.startsWith(start) ? /^(\d+)\.draft$/.exec(name.slice(start.length))?.[1] : undefined;
    if (pid !== undefined && !processExists(Number(pid))) removeFile(join(directory, name));
  }
}

/** Replaces a file atomically, so that readers never see partial content. */
export function writeFileAtomically(
  path: string,
  content: string | Uint8Array,
  { mode, isDurable = true }: Omit<WriteOptions, 'modifiedAt'> = {},
): void {
  const draft = `${path}.${process.pid}.draft`;
  try {
    writeWholeFile(draft, [typeof content === 'string' ? Buffer.from(content) : content], { isDurable });
    if (mode !== undefined) chmodSync(draft, mode);
    replaceFile(draft, path);
  } catch (error) {
    removeFile(draft);
    throw error;
  }
  removeDrafts(path);
}

/** Returns the real path and the mode of a regular file that a renamed file can replace without other effects. */
function findReplaceable(path: string): { path: string; mode: number } | undefined {
  try {
    const stats = statSync(path);
    const real = realpathSync(path);
    if (!stats.isFile() || stats.nlink > 1 || stats.uid !== (process.getuid?.() ?? stats.uid)) return undefined;
    for (const writable of [real, dirname(real)]) accessSync(writable, constants.W_OK);
    return { path: real, mode: stats.mode & 0o777 };
  } catch {
    return undefined;
  }
}

/**
 * Like `writeFileSync`, but a failure leaves an existing file unchanged. Symbolic links and permissions stay. Devices,
 * pipes, hard links and the files of other users are written in place. `mode` applies to a new file.
 */
export function overwriteFile(path: string, content: string | Uint8Array, mode = 0o666): void {
  const existing = findReplaceable(path);
  if (existing) writeFileAtomically(existing.path, content, { mode: existing.mode });
  else writeFileSync(path, content, { mode });
}

/** Fsyncs a directory so that its entries are durable, where the platform supports it. */
export function fsyncDirectory(path: string): void {
  if (process.platform === 'win32') return;
  try {
    const directory = openSync(path, 'r');
    try {
      fsyncSync(directory);
    } finally {
      closeSync(directory);
    }
  } catch {
    // A file system that cannot fsync a directory persists its entries by other means.
  }
}
