// Tests that large changes are spread over simulated time, and that pausing the simulation does not change its result.
import { expect, it } from 'vitest';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { Cluster } from '#cluster/index.ts';
import { ApiClient, type Transport } from '#kubernetes/client/index.ts';
import { justStartedClusterState } from '../initialClusters.ts';

const admin = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;
const metadata = { name: 'web', namespace: 'default' };
const selector = { matchLabels: { app: 'web' } };
/** No scheduler has this name, so the Pods stay pending and cost little. */
const template = (spec: object = { schedulerName: 'none' }) => ({
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'c', image: 'nginx' }], ...spec },
});

function createCluster() {
  const cluster = new Cluster(justStartedClusterState());
  const client = new ApiClient(cluster.transport as Transport, admin, 'kubectl');
  /** Advances the clock and returns the number of Pods. */
  const podsAfter = (seconds: number): number => {
    cluster.advance(cluster.now + seconds * 1000);
    return client.list('pods', { namespace: 'default' }).length;
  };
  return { cluster, client, podsAfter };
}

it('a ReplicaSet creates a burst of 30 Pods, and the rest at about 20 per second', () => {
  const { client, podsAfter } = createCluster();
  client.create('replicasets.apps', { metadata, spec: { replicas: 70, selector, template: template() } });
  expect([0, 1, 1, 1].map(podsAfter)).toEqual([30, 40, 60, 70]);
  client.delete('replicasets.apps', 'web', 'default');
  expect([0, 1].map(podsAfter)).toEqual([40, 0]);
});

it.each([
  ['statefulsets.apps', { replicas: 45, selector, podManagementPolicy: 'Parallel', template: template() }, 29],
  ['jobs.batch', { parallelism: 45, template: template({ schedulerName: 'none', restartPolicy: 'Never' }) }, 30],
])('%s are limited in the same way', (resource, spec, burst) => {
  const { client, podsAfter } = createCluster();
  client.create(resource, { metadata, spec });
  expect([0, 3].map(podsAfter)).toEqual([burst, 45]);
});

it('each of several small changes at the same instant completes at once', () => {
  const { client, podsAfter } = createCluster();
  client.create('replicasets.apps', { metadata, spec: { replicas: 20, selector, template: template() } });
  client.patch('replicasets.apps', 'web', 'default', { spec: { replicas: 40 } });
  expect(podsAfter(0)).toBe(40);
});

it('deferring, pausing, saving and loading during a large change produce the same state', { tags: ['nightly'] }, () => {
  const direct = createCluster();
  const paused = createCluster();
  paused.cluster.reconcilesPerWrite = 0;
  for (const { client } of [direct, paused])
    client.create('deployments.apps', { metadata, spec: { replicas: 35, selector, template: template({}) } });
  expect(Object.keys(paused.cluster.state.etcd.keys).filter((key) => key.includes('/default/web'))).toEqual([
    '/registry/deployments/default/web',
  ]);
  const until = direct.cluster.now + 20_000;
  direct.cluster.advance(until);
  let cluster = paused.cluster;
  do {
    cluster = new Cluster(unpackCluster(packCluster(cluster.state)));
    let left = 97;
    cluster.advance(until, () => left-- === 0);
  } while (cluster.hasDeferredWork);
  expect(direct.client.get('deployments.apps', 'web', 'default').status?.readyReplicas).toBe(35);
  expect(JSON.parse(JSON.stringify(cluster.state))).toEqual(JSON.parse(JSON.stringify(direct.cluster.state)));
});

it('Pod creation stops at the limit with a FailedCreate Event', { tags: ['nightly'] }, () => {
  const { cluster, client, podsAfter } = createCluster();
  client.create('replicasets.apps', { metadata, spec: { replicas: 20_000, selector, template: template() } });
  podsAfter(90);
  expect(client.list('pods')).toHaveLength(1000);
  const failures = client.list('events', { namespace: 'default', fieldSelector: 'reason=FailedCreate' });
  expect(failures[0]?.message).toMatch(
    /^Error creating: pods "web-\w{5}" is forbidden: exceeded the cka-lab limit of 1000 Pods per cluster$/,
  );
  expect(cluster.internalErrors).toEqual([]);
});
