// Tests observing a cluster from another process while it is in use.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ClusterPoller } from '#app/cluster/clusterPoller.ts';
import { openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { TraceStepCache } from '#practice/live/trace/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { waitUntil } from '../../until.ts';

const home = mkdtempSync(join(tmpdir(), 'onlooker-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

it('marks the cluster as the sandbox, except while a tutorial is open', () => {
  const lease = openLab(join(home, 'marked'), 'plain');
  const isSandbox = (): boolean => withLease(lease, () => lease.cluster.state.isSandbox === true);
  expect(isSandbox()).toBe(true);
  lease.isInTutorial = true;
  expect(isSandbox()).toBe(false);
});

const pause = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

it("sees other processes' writes and their later effects without blocking them", { tags: ['nightly'] }, async () => {
  const worker = openLab(home);
  const poller = new ClusterPoller(openLab(home));
  const steps = new TraceStepCache();
  const kinds = (): string[] => steps.of(poller.cluster).flatMap(({ kind, isMinor }) => (isMinor ? [] : [kind]));
  let notifications = 0;
  poller.watch(() => {
    notifications += 1;
  });
  expect(kinds()).toEqual([]);
  withLease(worker, () => {
    const client = worker.cluster.client('kubectl', {
      kind: 'component',
      user: 'kubernetes-admin',
      groups: ['system:masters'],
    });
    client.create('pods', {
      metadata: { name: 'web', namespace: 'default' },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    });
    worker.cluster.settle();
  });
  await waitUntil(() => kinds().includes('running'));
  expect(kinds()).toEqual(['created', 'bind', 'starting', 'running']);
  expect(notifications).toBeGreaterThan(1);
  expect(poller.type([{ host: 'node01', line: 'systemctl stop kubelet' }])).toBeUndefined();
  expect(poller.type([{ host: 'node01', line: 'systemctl stop nobody' }])).toBe(
    'Failed to stop nobody.service: Unit nobody.service not loaded.',
  );
  poller.close();
});

it('is notified only of changes, whether by its process or another', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'cka-lab-onlooker-'));
  const own = openLab(folder, 'plain');
  const other = openLab(folder, 'plain');
  const create = (lease: typeof own, name: string): unknown =>
    withLease(lease, () => createLabWorld(lease.cluster).kubectl(['create', 'configmap', name], {}));
  const poller = new ClusterPoller(own);
  let notificationCount = 0;
  poller.watch(() => {
    notificationCount += 1;
  });
  const news = async (): Promise<number> => {
    for (let waited = 0, before = notificationCount; notificationCount === before && waited < 2000; waited += 50)
      await pause(50);
    return notificationCount;
  };
  expect(await news()).toBe(0);
  create(own, 'mine');
  expect(await news()).toBe(1);
  create(other, 'theirs');
  expect(await news()).toBe(2);
  poller.close();
  create(other, 'late');
  expect(await news()).toBe(2);
  rmSync(folder, { recursive: true });
}, 60_000);
