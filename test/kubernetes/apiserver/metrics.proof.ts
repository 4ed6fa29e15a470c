// Tests that the metrics API is served while metrics-server is ready and reported as unavailable otherwise.
import { expect, test } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import type { ApiRequest, Credential, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { currentRelease } from '#releases/index.ts';

const cluster = new Cluster(
  Cluster.create({ profile: 'standard', release: currentRelease, now: Date.parse('2026-11-21T00:00:00Z') }),
);
const admin: Credential = { kind: 'component', user: 'admin', groups: ['system:masters'] };
const group = '/apis/metrics.k8s.io/v1beta1';

function sendRequest(
  path: string,
  method: ApiRequest['method'] = 'GET',
  query: Record<string, string> = {},
  body?: Json,
): { code: number; body: Json } {
  return (cluster.transport as Transport).request({
    method,
    path,
    query,
    body,
    credential: admin,
    ...(method === 'PATCH' ? { headers: { contentType: 'application/merge-patch+json' as const } } : {}),
  });
}

const available = (): Json =>
  sendRequest('/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io').body.status.conditions[0];

test('the metrics API follows metrics-server as it starts, stops and returns', () => {
  // Metrics are available only while metrics-server is ready.
  cluster.advance(cluster.now + 5000);
  expect(available()).toMatchObject({ status: 'False', reason: 'MissingEndpoints' });
  expect(sendRequest(`${group}/namespaces/kube-system/pods/x`)).toMatchObject({
    code: 503,
    body: { message: 'the server is currently unable to handle the request (get pods.metrics.k8s.io x)' },
  });
  expect(sendRequest(group).body.message).toBe('the server is currently unable to handle the request');
  cluster.advance(cluster.now + 120_000);
  expect(available()).toMatchObject({ status: 'True', reason: 'Passed', message: 'all checks passed' });
  expect(sendRequest('/apis').body.groups.at(-1).name).toBe('metrics.k8s.io');
  expect(sendRequest(`${group}/nodes`).body.items.map((node: Json) => node.metadata.name)).toEqual([
    'controlplane',
    'node01',
    'node02',
  ]);
  const dns = sendRequest(`${group}/namespaces/kube-system/pods`, 'GET', { labelSelector: 'k8s-app=kube-dns' }).body
    .items;
  expect(dns).toHaveLength(2);
  expect(dns[0]).toMatchObject({
    window: expect.stringMatching(/^1\d\.\d+s$/),
    containers: [
      { name: 'coredns', usage: { cpu: expect.stringMatching(/^\d+n$/), memory: expect.stringMatching(/^\d+Ki$/) } },
    ],
  });
  expect(sendRequest(`${group}/nodes`, 'GET', { fieldSelector: 'metadata.name=node01' }).body.items).toHaveLength(1);
  expect(sendRequest(`${group}/nodes/nope`).body.message).toBe('nodes "nope" not found');
  sendRequest(
    '/apis/apps/v1/namespaces/kube-system/deployments/metrics-server/scale',
    'PATCH',
    {},
    { spec: { replicas: 0 } },
  );
  cluster.advance(cluster.now + 60_000);
  expect(sendRequest(`${group}/nodes`).code).toBe(503);

  // A Namespace stays Terminating while an aggregated API server is unavailable.
  const namespace = '/api/v1/namespaces/going';
  sendRequest('/api/v1/namespaces', 'POST', {}, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'going' } });
  sendRequest(namespace, 'DELETE');
  cluster.advance(cluster.now + 60_000);
  const why =
    'unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1';
  expect(sendRequest(namespace).body.status).toMatchObject({
    phase: 'Terminating',
    conditions: [
      {
        type: 'NamespaceDeletionDiscoveryFailure',
        status: 'True',
        message: `Discovery failed for some groups, 1 failing: ${why}`,
      },
      {},
      {},
      {},
      {},
    ],
  });
  sendRequest(
    '/apis/apps/v1/namespaces/kube-system/deployments/metrics-server/scale',
    'PATCH',
    {},
    { spec: { replicas: 1 } },
  );
  cluster.advance(cluster.now + 120_000);
  expect(sendRequest(namespace).code).toBe(404);

  // Pod metrics appear a few scrapes after startup, and repeated requests return the same values.
  sendRequest(
    '/apis/apps/v1/namespaces/kube-system/deployments/metrics-server/scale',
    'PATCH',
    {},
    { spec: { replicas: 1 } },
  );
  cluster.advance(cluster.now + 120_000);
  sendRequest(
    '/api/v1/namespaces/default/pods',
    'POST',
    {},
    { metadata: { name: 'web' }, spec: { containers: [{ name: 'c', image: 'nginx' }] } },
  );
  cluster.advance(cluster.now + 20_000);
  expect(sendRequest(`${group}/namespaces/default/pods/web`).body.message).toBe(
    'podmetrics.metrics.k8s.io "default/web" not found',
  );
  cluster.advance(cluster.now + 60_000);
  const pods = sendRequest(`${group}/namespaces/default/pods`).body.items;
  expect(pods.map((pod: Json) => pod.metadata.name)).toEqual(['web']);
  expect(sendRequest(`${group}/namespaces/default/pods`).body.items).toEqual(pods);
});
