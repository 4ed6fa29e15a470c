// Tests invariants of skipped time: suspending a cluster changes only ages, and no simulated instant loops forever.
import { expect, it } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { deepCopy } from '#lib/json.ts';
import { LoopError, Simulation } from '#lib/sim/index.ts';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';
import { createAdminClient, createInitialState, scenarioStartTime } from './scenario.ts';

const minute = 60_000;
const day = 1440 * minute;

const pod = (command: string, rest: object = {}) => ({
  restartPolicy: 'Never',
  containers: [{ name: 'c', image: 'busybox', command: ['sh', '-c', command] }],
  ...rest,
});
const object = (name: string, spec: object) => ({ metadata: { name, namespace: 'default' }, spec });

/** Returns a cluster with every kind of timer pending: deadlines, backoffs, an unresponsive kubelet, and a CronJob. */
function busy(): ClusterState {
  const cluster = new Cluster(createInitialState('standard'));
  cluster.advance(scenarioStartTime + minute);
  const client = createAdminClient(cluster);
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  client.create(
    'deployments.apps',
    object('web', { replicas: 2, selector: { matchLabels: { app: 'web' } }, template }),
  );
  client.create(
    'deployments.apps',
    object('late', {
      replicas: 1,
      minReadySeconds: 1200,
      progressDeadlineSeconds: 1300,
      selector: { matchLabels: { app: 'web' } },
      template,
    }),
  );
  client.create('pods', object('crash', { ...pod('exit 1'), restartPolicy: 'Always' }));
  client.create('pods', object('tired', pod('echo begun; sleep 900; echo done')));
  client.create('pods', object('limited', pod('sleep 3000', { activeDeadlineSeconds: 1000 })));
  client.create('jobs.batch', object('slow', { activeDeadlineSeconds: 1100, template: { spec: pod('sleep 5000') } }));
  client.create('jobs.batch', object('gone', { ttlSecondsAfterFinished: 1200, template: { spec: pod('true') } }));
  client.create(
    'cronjobs.batch',
    object('tick', { schedule: '0 * * * *', jobTemplate: { spec: { template: { spec: pod('date') } } } }),
  );
  cluster.advance(cluster.now + 10 * minute);
  return cluster.state;
}

const state = busy();

/** Summarizes objects and their states, omitting timestamps and objects created by the CronJob. */
const outcome = (state: ClusterState): string[] =>
  Object.values(state.etcd.keys)
    .map((kv) => kv.value as KubeObject)
    .filter(
      ({ kind, metadata }) =>
        kind !== 'Event' && kind !== 'Lease' && kind !== 'CronJob' && !metadata.name.startsWith('tick-'),
    )
    .map(({ kind, metadata, status }) => {
      const conditions = (status?.conditions ?? []).map(
        (c: { type: string; status: string }) => `${c.type}=${c.status}`,
      );
      return [
        kind,
        metadata.name,
        status?.phase,
        status?.containerStatuses?.[0].restartCount,
        status?.availableReplicas,
        ...conditions,
      ].join(' ');
    })
    .sort();

const after = (state: ClusterState, ...spans: [what: 'sleep' | 'advance', minutes: number][]): Cluster => {
  const cluster = new Cluster(deepCopy(state));
  for (const [what, minutes] of spans) cluster[what](cluster.now + minutes * minute);
  return cluster;
};

it('sleeping for a day preserves the state and pending deadlines', () => {
  const slept = after(state, ['sleep', 1440]);
  expect(outcome(slept.state)).toEqual(outcome(state));
  expect(slept.now).toBe(state.sim.now + day);
  // A second sleep is also a no-op, and the cluster then continues as if it had never slept.
  const again = after(slept.state, ['sleep', 1440]);
  expect(outcome(again.state)).toEqual(outcome(state));
  for (const minutes of [4, 12])
    expect(outcome(after(again.state, ['advance', minutes]).state), `${minutes} minutes later`).toEqual(
      outcome(after(state, ['advance', minutes]).state),
    );
});

it('a CronJob detects missed schedules and runs only one', () => {
  const slept = after(state, ['sleep', 3 * 1440], ['advance', 1]);
  const jobs = createAdminClient(slept)
    .list('jobs.batch')
    .filter(({ metadata }) => metadata.name.startsWith('tick-'));
  expect(jobs.map(({ metadata }) => metadata.name)).toEqual([`tick-${Math.floor(slept.now / (60 * minute)) * 60}`]);
});

it('reports two processes that livelock an instant, and time advances', () => {
  const failed: unknown[] = [];
  const wakes = (name: string, other: string) => ({
    name,
    reconcile: () => {
      simulation.enqueue(other, 'mill');
      return undefined;
    },
  });
  const processes = [wakes('maker', 'collector'), wakes('collector', 'maker')];
  const simulation = new Simulation(
    { now: 0, seq: 0, agenda: [] },
    {
      process: (wanted) => processes.find(({ name }) => name === wanted),
      dispatch: () => {},
      passing: () => {},
      failed: (_, error) => failed.push(error),
    },
  );
  simulation.enqueue('maker', 'mill');
  simulation.advance(1000);
  expect([simulation.now, failed]).toEqual([1000, [new LoopError(['maker mill', 'collector mill'])]]);
});

it('a create and delete loop between controllers does not stop the clock', () => {
  const { apply, cluster, type } = createKubectlTerminal();
  type('taint node node01 disk=broken:NoExecute');
  apply(`apiVersion: apps/v1
kind: Deployment
metadata: {name: stubborn}
spec:
  selector: {matchLabels: {app: stubborn}}
  template:
    metadata: {labels: {app: stubborn}}
    spec: {nodeName: node01, containers: [{name: web, image: nginx}]}`);
  expect(cluster.internalErrors[0]).toMatch(
    /^these components keep triggering each other and are paused for one minute: .*replicaset-controller default\/stubborn-/,
  );
  type('taint node node01 disk-');
  apply('apiVersion: v1\nkind: Namespace\nmetadata: {name: next}');
  cluster.advance(cluster.now + 2 * minute);
  expect(type('get deployment stubborn')).toMatch(/stubborn +1\/1/);
});
