// The running `cka-lab serve` processes. Each keeps a file with its owner, so that one that was killed is ignored.

import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import { writeFileAtomically } from '../store/atomicWrite.ts';
import { currentOwner, ownerIsAlive } from '../store/lockOwner.ts';
import { removeFile } from '../system/remove.ts';

const serversPath = (home: string): string => join(home, 'servers');

/** Returns the function to call when the server stops. */
export function registerServer(home: string): () => void {
  const owner = currentOwner();
  const path = join(serversPath(home), owner.token);

  mkdirSync(serversPath(home), { recursive: true });
  writeFileAtomically(path, JSON.stringify(owner));
  return () => removeFile(path);
}

export function isServerRunning(home: string): boolean {
  const isAlive = (name: string): boolean =>
    ownerIsAlive(JSON.parse(readFileSync(join(serversPath(home), name), 'utf8')), Number.POSITIVE_INFINITY);

  const names = ignoreErrors(() => readdirSync(serversPath(home))) ?? [];
  return names.some((name) => ignoreErrors(() => isAlive(name)));
}
