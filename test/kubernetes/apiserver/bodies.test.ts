// Tests request bodies: their declared kind and version, the effects of Go's types, and the resulting field ownership.
import { expect, it } from 'vitest';
import { toWireFormat } from '#kubernetes/apis/fieldOrder.ts';
import { ApiServerFixture, configMap } from './fixture.ts';

const cluster = new ApiServerFixture();
const configMaps = '/api/v1/namespaces/default/configmaps';
const services = '/api/v1/namespaces/default/services';
const refused = 'ConfigMap in version "v1" cannot be handled as a ConfigMap';

it.each([
  [{ metadata: { name: 'a' } }, '201'],
  [{ apiVersion: '', kind: '', metadata: { name: 'b' } }, '201'],
  [
    { apiVersion: 'v1', kind: 'Pod' },
    '400 Pod in version "v1" cannot be handled as a ConfigMap: converting (v1.Pod) to (core.ConfigMap): unknown conversion',
  ],
  [
    { apiVersion: 'apps/v1' },
    `400 ${refused}: no kind "ConfigMap" is registered for version "apps/v1" in scheme "pkg/api/legacyscheme/scheme.go:30"`,
  ],
  [
    { kind: 7 },
    `400 the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse error: json: cannot unmarshal number into Go struct field .kind of type string ({"kind":7})`,
  ],
  [
    configMap('c', { metadata: { resourceVersion: '5' } }),
    '500 resourceVersion should not be set on objects to be created',
  ],
])('%j', (body, said) => expect(cluster.said('POST', configMaps, body)).toBe(said));

it('rejects POST to a named object and PUT to a collection', () => {
  const method = '405 the server does not allow this method on the requested resource';
  expect([
    cluster.said('POST', `${configMaps}/a`, configMap('a')),
    cluster.said('PUT', configMaps, configMap('a')),
  ]).toEqual([method, method]);
});

it('ports with the same number share a node port across protocols', () => {
  const ports = ['TCP', 'UDP'].map((protocol) => ({ name: protocol.toLowerCase(), port: 53, protocol }));
  const { spec } = cluster.post(services, { metadata: { name: 'dns' }, spec: { type: 'NodePort', ports } });
  expect(spec.ports[0].nodePort).toBe(spec.ports[1].nodePort);
});

it('fields that a Go struct always has are not owned by any manager', () => {
  const { metadata } = cluster.post('/api/v1/namespaces/default/pods?dryRun=All', {
    metadata: { name: 'p', labels: { a: 'b' } },
    spec: { containers: [{ name: 'c', image: 'i' }] },
  });
  const { 'f:metadata': labels, 'f:spec': spec } = metadata.managedFields[0].fieldsV1;
  expect([labels, Object.keys(spec['f:containers'])]).toEqual([
    { 'f:labels': { '.': {}, 'f:a': {} } },
    ['k:{"name":"c"}'],
  ]);
});

it('fields are serialized in type order, and sorted for custom resources', () => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    spec: { containers: [{ image: 'i', name: 'c' }], volumes: [] },
    metadata: { labels: {}, name: 'p' },
  };
  expect(JSON.stringify(toWireFormat(pod))).toBe(
    '{"kind":"Pod","apiVersion":"v1","metadata":{"name":"p","labels":{}},"spec":{"volumes":[],"containers":[{"name":"c","image":"i"}]}}',
  );
  const list = {
    kind: 'GatewayList',
    apiVersion: 'gateway.networking.k8s.io/v1',
    metadata: {},
    items: [{ kind: 'Gateway', apiVersion: 'gateway.networking.k8s.io/v1' }],
  };
  expect(JSON.stringify(toWireFormat(list))).toBe(
    '{"apiVersion":"gateway.networking.k8s.io/v1","items":[{"apiVersion":"gateway.networking.k8s.io/v1","kind":"Gateway"}],"kind":"GatewayList","metadata":{"continue":""}}',
  );
});
