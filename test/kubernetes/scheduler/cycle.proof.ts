// Tests the scheduler's messages and placement decisions, mostly from Pods and Nodes alone.
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Node, ObjectOf, Pod, ResourceName } from '#kubernetes/apis/types.ts';
import { createSchedulingCycle, runCycle } from '#kubernetes/scheduler/cycle.ts';
import type { SchedulerLister } from '#kubernetes/scheduler/framework.ts';
import { formatSchedulingFailure } from '#kubernetes/scheduler/message.ts';
import { defaultSchedulerPlugins } from '#kubernetes/scheduler/plugins/index.ts';
import { findVictims } from '#kubernetes/scheduler/preemption.ts';
import { takeSnapshot } from '#kubernetes/scheduler/snapshot.ts';
import type { Json } from '#lib/json.ts';
import { currentRelease } from '#releases/index.ts';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';

const node = (name: string, more: Json = {}): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, uid: name, labels: { 'kubernetes.io/hostname': name, ...more.labels } },
  spec: { taints: more.taints, unschedulable: more.unschedulable },
  status: { allocatable: { cpu: '1', memory: '3840Mi', pods: '110' }, images: more.images },
});
const controlplane = node('controlplane', {
  taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
});
const pod = (name: string, spec: Json = {}, more: Json = {}): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', uid: name, labels: more.labels ?? {} },
  spec: {
    containers: [{ name: 'c', image: 'nginx', resources: { requests: more.requests }, ports: more.ports }],
    ...spec,
  },
});

function schedule(wanted: Pod, objects: Record<string, KubeObject[]> = {}): string {
  const all: Record<string, KubeObject[]> = { nodes: [controlplane, node('node01'), node('node02')], ...objects };
  const list = <R extends string>(resource: ResourceName<R>) => (all[resource] ?? []) as ObjectOf<R>[];
  const lister: SchedulerLister = {
    list,
    find: (resource, name) => list(resource).find((o) => o.metadata.name === name),
  };
  const nodes = takeSnapshot(lister);
  const outcome = runCycle(defaultSchedulerPlugins, createSchedulingCycle(wanted, nodes, lister), 'seed');
  if ('node' in outcome) return outcome.node.name;
  const preemption = findVictims(wanted, nodes, outcome.diagnosis, defaultSchedulerPlugins, lister);
  return preemption.node
    ? `${preemption.node} without ${preemption.victims.map((v) => v.metadata.name)}`
    : formatSchedulingFailure(nodes.length, outcome.diagnosis, preemption, currentRelease.features);
}

const notHelpful = 'preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.';
const anti = (app: string) => ({
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { labelSelector: { matchLabels: { app } }, topologyKey: 'kubernetes.io/hostname' },
    ],
  },
});
const spread = (topologyKey: string) => ({
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'x' } },
      nodeTaintsPolicy: 'Honor',
    },
  ],
});
const labelled = { labels: { app: 'x' } };

describe('a pod that fits nowhere', () => {
  test.each([
    [
      'selector',
      pod('p', { nodeSelector: { disk: 'ssd' } }),
      {},
      `0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector. ${notHelpful}`,
    ],
    [
      'too big',
      pod('p', { tolerations: [{ operator: 'Exists' }] }, { requests: { cpu: '900', memory: '90Ti' } }),
      {},
      `0/3 nodes are available: 3 Insufficient cpu, 3 Insufficient memory. ${notHelpful}`,
    ],
    [
      'no label to spread over',
      pod('p', spread('zone'), labelled),
      {},
      `0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod topology spread constraints (missing required label). ${notHelpful}`,
    ],
    [
      'a port in use',
      pod('p', { nodeSelector: { 'kubernetes.io/hostname': 'node01' } }, { ports: [{ hostPort: 8080 }] }),
      { pods: [pod('a', { nodeName: 'node01' }, { ports: [{ hostPort: 8080 }] })] },
      "0/3 nodes are available: 1 node(s) didn't have free ports for the requested pod ports, 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint(s). preemption: 0/3 nodes are available: 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.",
    ],
    [
      'company that it shuns',
      pod('p', { affinity: anti('x') }, labelled),
      { pods: [pod('a', { nodeName: 'node01' }, labelled), pod('b', { nodeName: 'node02' }, labelled)] },
      "0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod anti-affinity rules. preemption: 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod.",
    ],
    [
      'a claim that is not there',
      pod('p', { volumes: [{ persistentVolumeClaim: { claimName: 'missing' } }] }),
      {},
      '0/3 nodes are available: persistentvolumeclaim "missing" not found. not found',
    ],
  ])('%s', (_, wanted, objects, expected) => {
    expect(schedule(wanted, objects as Record<string, KubeObject[]>)).toBe(expected);
  });
});

describe('a pod that fits', () => {
  const full = (name: string, priority: number) =>
    pod(name, { nodeName: 'node01', priority }, { requests: { cpu: '1' } });

  test('spreads over hosts', () => {
    expect(
      schedule(pod('p', spread('kubernetes.io/hostname'), labelled), {
        pods: [pod('a', { nodeName: 'node01' }, labelled)],
      }),
    ).toBe('node02');
  });

  test('prefers the emptier node', () => {
    expect(schedule(pod('p'), { pods: [pod('a', { nodeName: 'node02' }, { requests: { cpu: '500m' } })] })).toBe(
      'node01',
    );
  });

  test('prefers the node that has its image, all else being equal', () => {
    const images = [{ names: ['docker.io/library/big:1'], sizeBytes: 900 * 2 ** 20 }];
    const wanted = pod('p', { containers: [{ name: 'c', image: 'docker.io/library/big:1' }] });
    for (const there of ['node01', 'node02'])
      expect(
        schedule(wanted, { nodes: ['node01', 'node02'].map((name) => node(name, name === there ? { images } : {})) }),
      ).toBe(there);
  });

  test('balances CPU and memory usage', () => {
    const used = (name: string, requests: Json): KubeObject => pod(`on-${name}`, { nodeName: name }, { requests });
    const pods = [used('node01', { cpu: '500m', memory: '384Mi' }), used('node02', { cpu: '100m', memory: '1920Mi' })];
    expect(schedule(pod('p', {}, { requests: { cpu: '400m', memory: '10Mi' } }), { pods })).toBe('node02');
  });

  test("is placed in its volume's zone", () => {
    const zone = 'topology.kubernetes.io/zone';
    const bound = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data', annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
      spec: { volumeName: 'vol' },
    };
    const volume = {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'vol', labels: { [zone]: 'b' } },
      spec: {},
    };
    const objects = { persistentvolumeclaims: [bound], persistentvolumes: [volume] };
    const wanted = pod('p', { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] });
    const inZones = (...zones: string[]): KubeObject[] =>
      zones.map((each, i) => node(`node0${i + 1}`, { labels: { [zone]: each } }));
    expect(schedule(wanted, { ...objects, nodes: inZones('a', 'b') })).toBe('node02');
    expect(schedule(wanted, { ...objects, nodes: inZones('a', 'c') })).toMatch(
      /^0\/2 nodes are available: 2 node\(s\) had no available volume zone\./,
    );
  });

  test('preempts lower-priority Pods', () => {
    const winner = pod(
      'winner',
      { priority: 9, nodeSelector: { 'kubernetes.io/hostname': 'node01' } },
      { requests: { cpu: '1' } },
    );
    expect(schedule(winner, { pods: [full('filler', 1)] })).toBe('node01 without filler');
    expect(
      schedule({ ...winner, spec: { ...winner.spec, preemptionPolicy: 'Never' } }, { pods: [full('filler', 1)] }),
    ).toMatch(/preemption: not eligible due to preemptionPolicy=Never\.$/);
  });
});

test('clears nominatedNodeName once a preempting Pod is bound', { tags: ['nightly'] }, () => {
  const { type, apply } = createKubectlTerminal();
  const pod = (name: string, priority: string) =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${priority}nodeSelector: {kubernetes.io/hostname: node01}, containers: [{name: c, image: nginx, resources: {requests: {cpu: 1500m}}}]}}`;
  apply(pod('filler', ''));
  type('create priorityclass high --value=1000');
  apply(pod('winner', 'priorityClassName: high, '));
  expect(
    type('get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName,NOMINATED:.status.nominatedNodeName'),
  ).toBe('NAME     NODE     NOMINATED\nwinner   node01   <none>\n');
  expect(type('events --for pod/filler --no-headers')).toContain('Preempted by pod');
});

test('a ReadWriteOncePod claim that is in use blocks every node', () => {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'default', annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
    spec: { accessModes: ['ReadWriteOncePod'], volumeName: 'disk' },
    status: { phase: 'Bound' },
  };
  const volume = { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'disk' }, spec: {} };
  const storage = { persistentvolumeclaims: [claim], persistentvolumes: [volume] };
  expect(schedule(pod('second', { volumes }), storage)).toMatch(/^node0[12]$/);
  expect(
    schedule(pod('second', { volumes }), { ...storage, pods: [pod('first', { volumes, nodeName: 'node01' })] }),
  ).toContain(
    '2 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
  );
});

test('a failure in one cluster does not keep the same Pod from being scheduled in another', () => {
  const blocked = createKubectlTerminal();
  const other = createKubectlTerminal();
  blocked.type('taint nodes --all blocked:NoSchedule');
  for (const { type, pass } of [blocked, other]) {
    type('create deployment web --image=nginx');
    pass(15);
  }
  const phases = [blocked, other].map(({ type }) => type('get pods -o jsonpath={.items[*].status.phase}'));
  expect(phases).toEqual(['Pending', 'Running']);
});
