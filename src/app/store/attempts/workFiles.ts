// Records the files in a lab's working directory, which the user edits with programs that are not recorded. A file is
// read only when its size or modification time is new.
import { existsSync, lstatSync, readdirSync, readFileSync, type Stats, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FileVersion, FileVersions } from '#practice/review/record.ts';
import { removeFile } from '../../system/remove.ts';
import { replaceFile } from '../atomicWrite.ts';
import { checksum } from '../checksum.ts';

const maxFiles = 200;
const maxDepth = 4;
const maxFileSize = 1024 * 1024;
/** The limit for all versions of all files in one attempt. */
const maxTotalSize = 8 * 1024 * 1024;

export const fileVersionsDirectory = (directory: string): string => join(directory, 'files');

export const fileVersionPath = (directory: string, name: string, { modifiedAt, size }: FileVersion): string =>
  join(fileVersionsDirectory(directory), `${size}-${modifiedAt}-${checksum(Buffer.from(name))}`);

/** The name of each copy starts with its size. */
export const sizeOfFileVersions = (directory: string): number =>
  readdirSync(fileVersionsDirectory(directory)).reduce((sum, name) => sum + (Number.parseInt(name, 10) || 0), 0);

/**
 * Returns when a file in the working directory `root` was written or put into place. `mv` and `cp -p` keep the modification
 * time, but not the change time. That means nothing in a copy of the lab home, whose directories are older than their
 * creation, or if the clock has been set back since.
 */
export function readWriteTime(root: string, { mtimeMs, ctimeMs }: Stats): number {
  const directory = statSync(root);
  const isUnreliable = directory.birthtimeMs > directory.mtimeMs || Math.floor(ctimeMs) > Date.now();
  return isUnreliable ? mtimeMs : Math.max(mtimeMs, ctimeMs);
}

/** Lists regular files, those nearest to the top first. Symbolic links and hidden names are skipped. */
export function listFiles(root: string): [name: string, version: FileVersion][] {
  const found: [string, FileVersion][] = [];
  const prefixes = existsSync(root) ? [''] : [];
  for (const prefix of prefixes)
    for (const name of readdirSync(join(root, prefix)).sort()) {
      if (found.length + prefixes.length > maxFiles) return found;
      const stats = name.startsWith('.') ? undefined : lstatSync(join(root, prefix, name), { throwIfNoEntry: false });
      if (stats?.isFile()) found.push([prefix + name, { modifiedAt: readWriteTime(root, stats), size: stats.size }]);
      else if (stats?.isDirectory() && prefix.split('/').length < maxDepth) prefixes.push(`${prefix}${name}/`);
    }
  return found;
}

export const hasFileNewerThan = (root: string, time: number): boolean =>
  listFiles(root).some(([, { modifiedAt }]) => Math.floor(modifiedAt) > time);

/** Copies the new versions to the attempt's directory, and returns the current ones. */
export function recordWorkFiles(directory: string, root: string, until = Number.POSITIVE_INFINITY): FileVersions {
  const files = listFiles(root).filter(([, { modifiedAt }]) => Math.floor(modifiedAt) <= until);
  for (const [name, version] of files) {
    const copy = fileVersionPath(directory, name, version);
    if (version.size > maxFileSize || existsSync(copy) || sizeOfFileVersions(directory) > maxTotalSize) continue;
    const draft = `${copy}.${process.pid}`;
    try {
      // A file that is growing may already be longer than this version.
      writeFileSync(draft, readFileSync(join(root, name)).subarray(0, version.size), { mode: 0o600 });
      replaceFile(draft, copy);
    } catch (error) {
      removeFile(draft);
      throw error;
    }
  }
  return Object.fromEntries(files);
}
