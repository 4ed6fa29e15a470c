// Tests that a long run, in which V8 collects old bytecode, leaves no incomplete code cache.
// @module-tag nightly
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { node, shippedPackageDir } from './package.ts';

const root = mkdtempSync(join(tmpdir(), 'code-cache-'));
const compiled = join(root, 'dist/compiled');
afterAll(() => rmSync(root, { recursive: true, force: true }));

/** Returns the size of the code cache that a first run leaves. `preload` runs before the program. */
function measureCache(args: string[], preload: string): number {
  rmSync(compiled, { recursive: true, force: true });
  writeFileSync(join(root, 'preload.cjs'), preload);
  execFileSync(node, ['--expose-gc', '-r', join(root, 'preload.cjs'), join(root, 'bin/cka-lab.js'), ...args], {
    env: { ...process.env, CKA_LAB_HOME: join(root, 'home') },
    input: 'echo\n',
  });
  return readdirSync(compiled).reduce((sum, name) => sum + statSync(join(compiled, name)).size, 0);
}

it('the shell keeps its bytecode, and another command that has run for long writes no cache', () => {
  cpSync(shippedPackageDir, root, { recursive: true, filter: (path) => !path.endsWith('compiled') });
  const collect = "process.on('exit', () => { for (let i = 0; i < 10; i++) gc(); });";
  const longRun = 'process.uptime = () => 3600;';
  measureCache(['shell'], '');

  expect(measureCache(['shell'], collect + longRun)).toBeGreaterThan(0.95 * measureCache(['shell'], ''));
  expect(measureCache(['status'], '')).toBeGreaterThan(0);
  expect(measureCache(['status'], longRun)).toBe(0);
});
