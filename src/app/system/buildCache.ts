// The directory in the lab home for what a read-only installation cannot keep next to its programs: compiled code
// (bin/start.js) and clusters. It may be deleted at any time.
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ensureDirectory } from './disk.ts';
import { labHome } from './home.ts';
import { removeTree } from './remove.ts';

export const buildCacheDirectory = (): string => join(labHome(), 'builds', __BUILD_ID__);

/** Creates the directory, and removes those of other builds. */
export function createBuildCache(): void {
  const directory = buildCacheDirectory();
  if (existsSync(directory)) return;
  ensureDirectory(directory);
  for (const name of readdirSync(dirname(directory))) {
    const path = join(dirname(directory), name);
    if (/^\d{13}-/.test(name) && path !== directory) removeTree(path);
  }
}
