// Records the commit of a build for `cka-lab version --json`. It is not in the bundle, so a commit needs no new build.
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns undefined without Git, and for a copy of the sources, even one inside another repository.
 * @param {string} root
 */
function readCommit(root) {
  if (!existsSync(join(root, '.git'))) return undefined;
  const { status, stdout } = spawnSync('git', ['rev-parse', '--verify', 'HEAD'], { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/**
 * Call when `dist/` is up to date with the sources.
 * @param {string} root
 */
export function recordCommit(root) {
  const path = join(root, 'dist', 'commit');
  const commit = readCommit(root);
  if (commit === undefined) rmSync(path, { force: true });
  else writeFileSync(path, commit);
}
