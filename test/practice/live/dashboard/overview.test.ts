// Tests the dashboard's summary of a cluster and that it tracks changes.
import { expect, it } from 'vitest';
import type { Transport } from '#kubernetes/client/index.ts';
import {
  type ClusterOverview,
  ClusterOverviewReader,
  createApiGetter,
  type DashboardPodSummary,
} from '#practice/live/dashboard/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { createKubectlTerminal } from '../../../node/containers/clusterSession.ts';

const administrator = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;

const podsOf = ({ unscheduled: homeless, nodes }: ClusterOverview): DashboardPodSummary[] => [
  ...homeless,
  ...nodes.flatMap(({ pods }) => pods),
];
const summarizePods = (overview: ClusterOverview): string[] =>
  podsOf(overview).flatMap(({ name, namespace, health, status, why }) =>
    namespace === 'default' ? [`${name}: ${health}, ${status}${why ? `, ${why}` : ''}`] : [],
  );

it("reports each Pod's problem and its cause", () => {
  const { cluster, type, pass, apply } = createKubectlTerminal();
  const observer = new ClusterOverviewReader();
  const read = (): ClusterOverview => observer.read(createApiGetter(cluster.transport as Transport, administrator));
  type('run web --image=nginx');
  type('run crash --image=busybox -- false');
  type('run typo --image=nginxx:1.29');
  apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: big}, spec: {nodeSelector: {disk: ssd}, containers: [{name: big, image: nginx}]}}',
  );
  type('run once --image=busybox --restart=Never -- true');
  pass(30);
  expect(summarizePods(read()).sort()).toEqual([
    "big: waiting, Pending, 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.",
    expect.stringMatching(
      /^crash: broken, CrashLoopBackOff, back-off \d+s restarting failed container=crash pod=crash_default/,
    ),
    'once: done, Completed',
    expect.stringMatching(/^typo: broken, (ImagePullBackOff|ErrImagePull), .*nginxx:1\.29/),
    'web: fine, Running',
  ]);
});

it('tracks a cordoned Node and one whose kubelet is unresponsive', () => {
  const { cluster, type, pass } = createKubectlTerminal();
  const observer = new ClusterOverviewReader();
  const read = (): ClusterOverview['nodes'] =>
    observer.read(createApiGetter(cluster.transport as Transport, administrator)).nodes;
  expect(read().map(({ name, status, health, load }) => [name, status, health, load?.by])).toEqual([
    ['controlplane', 'Ready', 'fine', 'requested'],
    ['node01', 'Ready', 'fine', 'requested'],
    ['node02', 'Ready', 'fine', 'requested'],
  ]);
  for (const _ of read()) observer.measure(createApiGetter(cluster.transport as Transport, administrator));
  expect(read().map(({ load }) => load?.by)).toEqual(['measured', 'measured', 'measured']);
  type('cordon node01');
  createLabWorld(cluster).shell('node02', 'systemctl stop kubelet');
  pass(60);
  expect(read().map(({ status, health, why }) => [status, health, why])).toEqual([
    ['Ready', 'fine', undefined],
    ['Ready,SchedulingDisabled', 'waiting', undefined],
    ['NotReady', 'broken', 'Kubelet stopped posting node status.'],
  ]);
});

it('lists missing components and workloads', () => {
  const { cluster, type, pass } = createKubectlTerminal();
  const read = (): string[] =>
    new ClusterOverviewReader().read(createApiGetter(cluster.transport as Transport, administrator)).missing;
  expect(read()).toEqual([]);
  for (const program of ['kube-scheduler', 'kube-controller-manager'])
    createLabWorld(cluster).shell('controlplane', `mv /etc/kubernetes/manifests/${program}.yaml /root/`);
  pass(60);
  type('create deployment web --image=nginx --replicas=2');
  expect(read()).toEqual(['kube-controller-manager-controlplane', 'kube-scheduler-controlplane', 'deployment web 0/2']);
});
