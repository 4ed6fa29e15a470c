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

function type(home: string, line: string): string {
  const lease = openLab(home, 'plain');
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
