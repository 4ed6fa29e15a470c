// Short scenarios on a full cluster for behavior that was found by manual testing and that no recording covers.
import { beforeAll, expect, test } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { Client } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { currentRelease } from '#releases/index.ts';

const createdAt = Date.parse('2026-11-21T00:00:00Z');
const admin = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;
let initialState: ClusterState;

beforeAll(() => {
  initialState = Cluster.create({ profile: 'plain', release: currentRelease, now: createdAt });
  new Cluster(initialState).advance(createdAt + 3_600_000);
});

function startCluster(): { client: Client; after(seconds: number): void } {
  const cluster = new Cluster(structuredClone(initialState));
  return {
    client: cluster.client('kubectl', admin),
    after: (seconds) => void cluster.advance(cluster.now + seconds * 1000),
  };
}

test('the API server recreates the kubernetes Service and its endpoints on its next sync', () => {
  const { client, after } = startCluster();
  const { clusterIP } = client.get('services', 'kubernetes', 'default').spec;
  after(3);
  client.delete('services', 'kubernetes', 'default');
  client.delete('endpointslices.discovery.k8s.io', 'kubernetes', 'default');
  after(1);
  expect(client.find('services', 'kubernetes', 'default')).toBeUndefined();
  after(10);
  expect(client.get('services', 'kubernetes', 'default').spec.clusterIP).toBe(clusterIP);
  expect(client.get('endpointslices.discovery.k8s.io', 'kubernetes', 'default').endpoints).toHaveLength(1);
});

test('a LoadBalancer Service has a health check node port only with the Local traffic policy', () => {
  const { client } = startCluster();
  const spec = { type: 'LoadBalancer', externalTrafficPolicy: 'Local', ports: [{ port: 80 }] };
  const made = client.create('services', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'lb', namespace: 'default' },
    spec,
  });
  const port = made.spec.healthCheckNodePort;
  expect(port).toBeGreaterThanOrEqual(30000);
  const labelled = client.update('services', made, (draft) => {
    draft.metadata.labels = { a: 'b' };
  });
  expect(labelled.spec.healthCheckNodePort).toBe(port);
  const changed = client.update('services', labelled, (draft) => {
    draft.spec.externalTrafficPolicy = 'Cluster';
  });
  expect(changed.spec.healthCheckNodePort).toBeUndefined();
});

test('a deleted Namespace has a deletion timestamp but no grace period', () => {
  const { client } = startCluster();
  client.create('namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'x' } });
  client.delete('namespaces', 'x');
  const { deletionTimestamp, deletionGracePeriodSeconds } = client.get('namespaces', 'x').metadata;
  expect([typeof deletionTimestamp, deletionGracePeriodSeconds]).toEqual(['string', undefined]);
});

test('a Job whose Pods are rejected retries with exponential backoff', () => {
  const { client, after } = startCluster();
  client.create('resourcequotas', {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'none', namespace: 'default' },
    spec: { hard: { pods: '0' } },
  });
  after(1);
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox:1.36' }] } };
  client.create('jobs.batch', {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'j', namespace: 'default' },
    spec: { template },
  });
  after(6);
  const failures = client
    .list('events', { namespace: 'default' })
    .filter(({ reason }: Json) => reason === 'FailedCreate');
  expect(failures.length).toBeLessThan(6);
});

test('the client that scales owns replicas through the scale subresource', () => {
  const { client } = startCluster();
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  const spec = { replicas: 1, selector: { matchLabels: { app: 'web' } }, template };
  client.create('deployments.apps', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'default' },
    spec,
  });
  client.replace(
    'deployments.apps',
    {
      apiVersion: 'autoscaling/v1',
      kind: 'Scale',
      metadata: { name: 'web', namespace: 'default' },
      spec: { replicas: 2 },
    },
    'scale',
  );
  const owner = client
    .get('deployments.apps', 'web', 'default')
    .metadata.managedFields?.find((entry: Json) => entry.fieldsV1['f:spec']?.['f:replicas']);
  expect(owner).toMatchObject({ operation: 'Update', subresource: 'scale', apiVersion: 'apps/v1' });
});

test('the scheduler uses the newer Events API: separate timestamps, and one series per Pod version', () => {
  const { client, after } = startCluster();
  const spec = { nodeSelector: { disk: 'none' }, containers: [{ name: 'c', image: 'nginx' }] };
  client.create('pods', { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p', namespace: 'default' }, spec });
  const schedulingEvents = () =>
    client
      .list('events', { namespace: 'default' })
      .filter(({ reason }: Json) => reason === 'FailedScheduling')
      .map(({ action, count, firstTimestamp, lastTimestamp, series }: Json) => [
        action,
        count,
        firstTimestamp,
        lastTimestamp,
        series?.count,
      ]);
  after(1000);
  // From the third occurrence on, a series is counted in memory and written every 30 minutes.
  expect(schedulingEvents()).toEqual([
    ['Scheduling', undefined, null, null, undefined],
    ['Scheduling', undefined, null, null, 2],
  ]);
  after(1800);
  expect(schedulingEvents()[1]?.[4]).toBeGreaterThan(3);
});
