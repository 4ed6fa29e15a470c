// Atomic and durable file replacement.
import {
  closeSync,
  fchownSync,
  fsyncSync,
  futimesSync,
  openSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { processExists } from './lockOwner.ts';
import { sleep } from '../system/sleep.ts';
import { errorCode } from '../system/errors.ts';

/** The errors that Windows returns when replacing a file that another process has open. */
const busyErrorCodes = new Set(['EPERM', 'EACCES', 'EBUSY']);

export function replaceFile(from: string, to: string): void {
  for (let tries = 0; ; tries++) {
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      if (process.platform !== 'win32' || tries === 50 || !busyErrorCodes.has(errorCode(error) ?? '')) throw error;
      sleep(10);
    }
  }
}

/** Writes and fsyncs a file. If `written` is given, it becomes the modification time. */
export function writeDurably(path: string, parts: readonly Uint8Array[], written?: number): void {
  const file = openSync(path, 'w', 0o600);
  try {
    // Under sudo, the file would otherwise be owned by root and inaccessible to the user.
    const { uid, gid } = statSync(dirname(path));
    if (process.getuid?.() === 0 && uid !== 0) fchownSync(file, uid, gid);
    for (const bytes of parts) for (let at = 0; at < bytes.length; ) at += writeSync(file, bytes, at);
    if (written !== undefined) futimesSync(file, written / 1000, written / 1000);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** Removes temporary files left by processes that died before renaming them. */
function removeDrafts(path: string): void {
  const [directory, start] = [dirname(path), `${basename(path)}.`];
  for (const name of readdirSync(directory)) {
    const pid = name.startsWith(start) ? /^(\d+)\.draft$/.exec(name.slice(start.length))?.[1] : undefined;
    if (pid !== undefined && !processExists(Number(pid))) rmSync(join(directory, name), { force: true });
  }
}

/** Replaces a file atomically, so that readers never see partial content. */
export function writeFileAtomically(path: string, text: string): void {
  const draft = `${path}.${process.pid}.draft`;
  try {
    writeDurably(draft, [Buffer.from(text)]);
    replaceFile(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
  removeDrafts(path);
}

/** Fsyncs a directory so that its entries are durable, where the platform supports it. */
export function fsyncDirectory(path: string): void {
  if (process.platform === 'win32') return;
  try {
    const directory = openSync(path, 'r');
    fsyncSync(directory);
    closeSync(directory);
  } catch {
    // A file system that cannot fsync a directory persists its entries by other means.
  }
}
