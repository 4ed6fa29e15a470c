// Tests full dashboard frames for a small cluster with a problem and for one with 200 Pods.

import { expect, it } from 'vitest';
import type { ClusterOverview, DashboardNodeSummary, DashboardPodSummary } from '#practice/live/dashboard/index.ts';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';
import { observerFactory } from './observer.ts';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

const pod = (name: string, more: Partial<DashboardPodSummary> = {}): DashboardPodSummary => ({
  ...{
    kind: 'pod',
    id: name,
    namespace: 'default',
    name,
    status: 'Running',
    ready: '1/1',
    restarts: '0',
    age: '3m',
    ip: '10.244.1.5',
    health: 'fine',
  },
  ...more,
});
const node = (
  name: string,
  pods: DashboardPodSummary[],
  more: Partial<DashboardNodeSummary> = { load: { cpu: 0.31, memory: 0.18, by: 'measured' } },
): DashboardNodeSummary => ({
  ...{ kind: 'node', id: name, name, status: 'Ready', age: '2h', health: 'fine' },
  ...more,
  pods,
});

const pending = pod('big-0', {
  status: 'Pending',
  ready: '0/1',
  ip: '<none>',
  health: 'waiting',
  why: "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector.",
});
const crashing = pod('web-7df5d97f8d-zk2pl', {
  status: 'CrashLoopBackOff',
  ready: '0/1',
  restarts: '4 (10s ago)',
  health: 'broken',
  why: 'back-off 1m20s restarting failed container',
});
const ending = pod('old-5c9d8f7b6-abcde', { status: 'Terminating', health: 'ending' });
const silent: Partial<DashboardNodeSummary> = {
  status: 'NotReady',
  health: 'broken',
  why: 'Kubelet stopped posting node status.',
};

const small: ClusterOverview = {
  missing: [],
  unscheduled: [pending],
  nodes: [
    node('controlplane', [
      pod('etcd-controlplane'),
      pod('kube-controller-manager-controlplane'),
      pod('kube-scheduler-controlplane'),
    ]),
    node('node01', [
      crashing,
      pod('web-7df5d97f8d-f8rp9'),
      pod('report-29811', { status: 'Completed', ready: '0/1', health: 'done' }),
    ]),
    node('node02', [ending, pod('kube-proxy-x7x2p')], silent),
  ],
};

const many = (from: string, count: number): DashboardPodSummary[] =>
  Array.from({ length: count }, (_, index) => pod(`${from}-7957885594-${(index + 46_700).toString(36)}`));
const large: ClusterOverview = {
  missing: ['kube-scheduler-controlplane'],
  unscheduled: [],
  nodes: [
    node('controlplane', many('system', 20)),
    node('node01', [crashing, ...many('web', 89)], {
      status: 'Ready,SchedulingDisabled',
      health: 'waiting',
      load: { cpu: 0.96, memory: 0.42, by: 'measured' },
    }),
    node('node02', [
      pod('api-0', { status: 'ContainerCreating', ready: '0/1', health: 'waiting' }),
      ...many('api', 89),
    ]),
  ],
};

it.each([
  [80, 24],
  [140, 45],
  [200, 60],
])('shows a small cluster and a large one at %dx%d', async (columns, rows) => {
  const { app, frame, type, deps } = openTestApp(columns, rows, {
    observeCluster: observerFactory(createKubectlTerminal().cluster),
  });
  deps.dashboard.overview = small;
  app.navigate('live');
  await type('');
  await type('4');
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot('small');
  deps.dashboard.overview = large;
  await type(keys.up);
  expect(frame()).toMatchSnapshot('large');
  expect(frame().split('\n')).toHaveLength(rows);
});

it('selects with the arrow keys, describes with Enter, and stops watching on exit', { tags: ['nightly'] }, async () => {
  const { app, frame, type, deps } = openTestApp(80, 24, {
    observeCluster: observerFactory(createKubectlTerminal().cluster),
  });
  deps.dashboard.overview = small;
  app.openSection('sandbox');
  await type('');
  app.navigate('live');
  await type('');
  await type('4');
  await type('');
  const chosen = (): string | undefined => /▌[×•…✓-] \S+/.exec(frame())?.[0];
  const seen = [chosen()];
  for (const key of [keys.down, keys.right, keys.up, keys.left, keys.up, keys.right]) {
    await type(key);
    seen.push(chosen());
  }
  expect(seen).toEqual([
    '▌× node02',
    '▌- old-5c9d8f7b6-abcde',
    '▌• kube-proxy-x7x2p',
    '▌- old-5c9d8f7b6-abcde',
    '▌× node02',
    '▌• web-7df5d97f8d-f8rp9',
    '▌✓ report-29811',
  ]);
  await type('\r');
  expect(frame()).toContain('kubectl describe pod report-29811 -n default');
  await type('\r', keys.f9);
  expect(frame()).toContain('candidate@base:~$');
  expect(deps.dashboard.isClosed).toBe(true);
});

it('reports an unreachable API server and shows the last known state', async () => {
  const { app, frame, type, deps } = openTestApp(80, 24, {
    observeCluster: observerFactory(createKubectlTerminal().cluster),
  });
  Object.assign(deps.dashboard, { overview: small, error: 'connection refused' });
  app.openSection('sandbox');
  await type('');
  app.navigate('live');
  await type('');
  await type('4');
  await type('');
  await waitForStableFrame();
  expect(frame()).toContain(' × Showing the last known state. Error: connection refused.\n');
});
