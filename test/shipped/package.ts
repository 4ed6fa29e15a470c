// Provides the package as users receive it. It is packed by npm and unpacked once per test run, on first use.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { inject } from 'vitest';

const root = resolve(import.meta.dirname, '../..');
const folder = inject('shipped');
const unpacked = join(folder, 'package');

function run(...[program, ...words]: [string, ...string[]]): void {
  // On Windows npm is a script, which needs a shell to run.
  const done = spawnSync(program, words, { cwd: root, encoding: 'utf8', shell: process.platform === 'win32' });
  if (done.status !== 0) throw new Error(`${program} ${words.join(' ')}: ${done.error ?? done.stderr}`);
}

function pack(): void {
  // Equivalent to npm's prepare step, but skipped if the sources are unchanged.
  run('node', 'build/ensure.mjs');
  run('npm', 'pack', '--ignore-scripts', '--offline', '--pack-destination', folder);
  const parts = join(folder, 'parts');
  mkdirSync(parts);
  run('tar', '-xzf', join(folder, readdirSync(folder).find((name) => name.endsWith('.tgz')) as string), '-C', parts);
  renameSync(join(parts, 'package'), unpacked);
}

/** Test files run in several processes. The one that creates the `asked` directory packs, and the others wait. */
function packedOnce(): string {
  const failed = join(folder, 'failed');
  try {
    mkdirSync(join(folder, 'asked'));
  } catch {
    while (!existsSync(unpacked) && !existsSync(failed))
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
    if (existsSync(failed)) throw new Error('The package could not be made: another test file says why.');
    return unpacked;
  }
  try {
    pack();
  } catch (error) {
    writeFileSync(failed, '');
    throw error;
  }
  return unpacked;
}

export const shippedPackageDir = packedOnce();
export const node = process.execPath;
/** The paths of the two programs. */
export const programs = {
  kubectl: join(shippedPackageDir, 'bin', 'kubectl.js'),
  'cka-lab': join(shippedPackageDir, 'bin', 'cka-lab.js'),
} as const;
