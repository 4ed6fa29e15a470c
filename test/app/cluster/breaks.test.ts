// Tests what the next command finds after a break, and after an update by another window.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { setSaveFormat } from '../store/savedData.ts';

function createHome(): string {
  const home = mkdtempSync(join(tmpdir(), 'breaks-'));
  vi.useFakeTimers({ toFake: ['Date'], now: Date.UTC(2031, 2, 3, 9, 0, 30) });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(home, { recursive: true, force: true });
  });
  return home;
}

function type(home: string, line: string, profile: 'plain' | 'standard' = 'plain'): string {
  const lease = openLab(home, profile);
  return withLease(lease, () => runScript(lease.cluster, line).stdout);
}

it('has run a CronJob during the ten minutes before the cluster slept', () => {
  const home = createHome();
  type(home, "kubectl create cronjob hello --image=busybox --schedule='*/5 * * * *' -- date");
  vi.advanceTimersByTime(12 * 60_000);

  expect(type(home, 'kubectl get jobs --no-headers -o custom-columns=:metadata.creationTimestamp')).toBe(
    '2031-03-03T09:05:00Z\n2031-03-03T09:10:00Z\n',
  );
});

it('reports a cluster from a newer version, also if the background has found it first', () => {
  const home = createHome();
  const lease = openLab(home, 'plain');
  withLease(lease, () => {});
  type(home, 'kubectl create namespace later');
  setSaveFormat(join(home, 'cluster.json'), 999);
  lease.visit();

  expect(() => lease.cluster).toThrow('was saved by a newer version of cka-lab');
});

it('sleeps at the same time if checkpoints and brief accesses divide the catching up', () => {
  const home = createHome();
  type(home, "kubectl create cronjob hello --image=busybx --schedule='* * * * *' -- date");
  vi.advanceTimersByTime(20 * 60_000);

  // Each reading of the clock costs a second, so every slice does the least work, and is followed by a checkpoint.
  let seconds = 0;
  const uptime = vi.spyOn(process, 'uptime').mockImplementation(() => ++seconds);
  const lease = openLab(home, 'plain');
  const start = Date.UTC(2031, 2, 3, 9, 0, 30);
  for (let slices = 0; slices < 5 || lease.cluster.now < start + 100_000; slices++) lease.catchUpBriefly();
  lease.resumeBriefly();
  lease.suspend();
  uptime.mockRestore();

  expect(type(home, 'kubectl get jobs -o name | wc -l')).toBe('11\n');
});

it('lets a short Job finish before the cluster sleeps', () => {
  const home = createHome();
  vi.advanceTimersByTime(31_000);
  type(home, "kubectl create cronjob hello --image=busybox --schedule='11 * * * *' -- date", 'standard');
  vi.advanceTimersByTime(40 * 60_000);

  expect(type(home, 'kubectl get jobs --no-headers | tr -s " " | cut -d" " -f2')).toBe('Complete\n');
});
