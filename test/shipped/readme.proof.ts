// Types the transcript of the README into the packed program.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { node, shippedPackageDir } from './package.ts';
import { normalize, toPattern } from './transcript.ts';

it('prints what the transcript of the README shows', () => {
  const home = mkdtempSync(join(tmpdir(), 'readme-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const env = { ...process.env, CKA_LAB_HOME: home, HOME: home, NO_COLOR: '1', LANG: 'en_US.UTF-8' };
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
  const [, ...steps] = /```console(.*?)```/s.exec(readme)?.[1]?.split('\n$ cka-lab ') ?? [];
  expect(steps.at(-1)).toContain('100 of 100 points: solved');
  for (const step of steps) {
    const [line = '', ...shown] = step.split(/\r?\n/);
    const args = [join(shippedPackageDir, 'bin', 'cka-lab.js'), ...line.split(' ')];
    const { stdout } = spawnSync(node, args, { cwd: home, env, encoding: 'utf8' });
    expect(normalize(stdout), line).toMatch(toPattern(shown.join('\n')));
  }
});
