// Tests catching up in slices: Ctrl-C ends the wait, and the time already simulated is kept.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { InteractiveShell } from '#app/shell/terminal.ts';
import { stdioWindow } from '#app/system/terminalWindow.ts';
import { newTerminal } from '#practice/session/index.ts';

it('Ctrl-C interrupts a command line that waits for the cluster to catch up, and the next one continues', async () => {
  const home = mkdtempSync(join(tmpdir(), 'catch-up-'));
  let wall = Date.now();
  vi.spyOn(Date, 'now').mockImplementation(() => wall);
  const lease = openLab(home, 'plain');
  const shell = new InteractiveShell(lease, newTerminal(), () => {}, {});
  onTestFinished(() => {
    shell.close();
    vi.restoreAllMocks();
    rmSync(home, { recursive: true, force: true });
  });
  let output = '';
  const run = (line: string) => shell.run(line, { ...stdioWindow, write: (text) => (output += text) });
  await run('kubectl create deployment web --image=nginx --replicas=40').done;
  const createdAt = lease.cluster.now;
  wall += 60_000;
  // Each reading of the monotonic clock takes 10 ms, so that a slice has the same length on any computer.
  let uptime = process.uptime();
  const slowClock = vi.spyOn(process, 'uptime').mockImplementation(() => (uptime += 0.01));
  const interrupted = run('echo never');
  interrupted.interrupt();
  expect(await interrupted.done).toEqual({ status: 130, unread: '' });
  expect(output).toBe('deployment.apps/web created\n');
  expect(lease.cluster.now).toBeGreaterThan(createdAt);
  expect(lease.cluster.now).toBeLessThan(createdAt + 60_000);
  slowClock.mockRestore();
  await run('kubectl get deployment web --no-headers').done;
  expect(output.split('\x1b[K').at(-1)?.split('\n').at(-2)).toBe('web   40/40   40    40    60s');
});
