// Makes room on a full disk by emptying the cache of starting states, which can hold tens of megabytes.
import { readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isDiskFull } from '../system/disk.ts';
import { removeFile } from '../system/remove.ts';

export const startCacheDirectory = (home: string): string => join(home, 'prepared');

/** Entries are named after a hash (session/startCache.ts). Any other file belongs to the user. */
const entryName = /^[0-9a-f]{64}(?:\.[\w-]+\.draft)?$/;

/** Returns the entries of the lab home that contains the path, if there is one. */
function listCacheEntries(path: string): string[] {
  const parent = dirname(path);
  if (parent === path) return [];
  const cache = startCacheDirectory(parent);
  if (!statSync(cache, { throwIfNoEntry: false })?.isDirectory()) return listCacheEntries(parent);
  return readdirSync(cache).flatMap((name) => (entryName.test(name) ? join(cache, name) : []));
}

/** Runs `write`, and once more if the disk was full and the cache had something to give. It must be safe to repeat. */
export function writeWithFreedSpace(path: string, write: () => void): void {
  try {
    write();
  } catch (error) {
    const entries = isDiskFull(error) ? listCacheEntries(resolve(path)) : [];
    if (entries.length === 0) throw error;
    for (const entry of entries) removeFile(entry);
    write();
  }
}
