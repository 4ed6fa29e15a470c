// A new lab home, in which each command is a process of the built programs.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { node, shippedPackageDir } from '../../shipped/package.ts';

/** `type` returns a command's standard output and standard error. */
export function openHome(): { home: string; type(line: string, input?: string): string } {
  const home = mkdtempSync(join(tmpdir(), 'why-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const env = { ...process.env, CKA_LAB_HOME: join(home, 'lab'), HOME: home, NO_COLOR: '1' };
  const type = (line: string, input = ''): string => {
    const [program = '', ...words] = line.split(' ');
    const args = [join(shippedPackageDir, 'bin', `${program}.js`), ...words];
    const { stdout, stderr } = spawnSync(node, args, { cwd: home, env, encoding: 'utf8', input });
    return stdout + stderr;
  };
  return { home, type };
}
