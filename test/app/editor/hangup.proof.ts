// Emacs moves into its own process group, so the app gets no SIGHUP if the terminal closes while Emacs is open.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findRealProgram } from '../../realPrograms.ts';
import { node, programs } from '../../shipped/package.ts';
import { pty } from '../ui/ptyApp.ts';

it.runIf(pty && process.platform === 'linux' && findRealProgram(['emacs']))(
  'the app exits if the terminal closes while Emacs is open',
  async () => {
    const home = mkdtempSync(join(tmpdir(), 'hangup-'));
    const script = `sh -c 'echo $$ > pid; exec "$@"' sh "$@"; exit`;
    const child = pty!.spawn('/bin/sh', ['-c', script, 'sh', node, programs['cka-lab'], 'sandbox'], {
      cwd: home,
      env: { ...process.env, HOME: home, CKA_LAB_HOME: join(home, 'lab') },
    });
    let output = '';
    child.onData((data) => {
      output += data;
    });
    const options = { timeout: 60_000 };
    await expect.poll(() => output, options).toContain('@base');

    const pid = Number(readFileSync(join(home, 'pid'), 'utf8'));
    // A process that has exited has no working directory, even before it is reaped.
    const isRunning = () => existsSync(`/proc/${pid}/cwd`);
    onTestFinished(() => {
      if (isRunning()) process.kill(pid, 'SIGKILL');
      rmSync(home, { recursive: true, force: true, maxRetries: 10 });
    });
    child.write('EDITOR=emacs editor notes\r');
    await expect.poll(() => output, options).toContain('Fundamental');

    (child as unknown as { destroy(): void }).destroy();
    await expect.poll(isRunning, options).toBe(false);
  },
);
