// Tests custom resources: how the schema is applied to values, and what happens to objects when their definition is
// deleted.
import { beforeEach, describe, expect, test } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { ApiRequest, Transport } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { justStartedClusterState } from '../../initialClusters.ts';

let cluster: Cluster;
let state: ClusterState;

function sendRequest(
  method: ApiRequest['method'],
  path: string,
  body?: Json,
  query: Record<string, string> = {},
): { code: number; body: Json; message: string; warnings: readonly string[] } {
  const {
    code,
    body: answer,
    warnings,
  } = (cluster.transport as Transport).request({
    method,
    path,
    query,
    body,
    credential: { kind: 'component', user: 'admin', groups: ['system:masters'] },
  });
  return { code, body: answer, message: answer.message ?? '', warnings };
}

const spec: Json = {
  type: 'object',
  properties: {
    size: { type: 'integer', minimum: 1, default: 3 },
    mode: { type: 'string', enum: ['a', 'b'] },
    name: { type: 'string', maxLength: 3, pattern: '^[a-z]+$' },
    port: { 'x-kubernetes-int-or-string': true },
    when: { type: 'string', format: 'date-time' },
    items: {
      type: 'array',
      maxItems: 2,
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['id'],
      items: {
        type: 'object',
        required: ['id'],
        properties: { id: { type: 'string' }, n: { type: 'integer', default: 7 } },
      },
    },
    free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  },
  'x-kubernetes-validations': [
    { rule: "!has(self.mode) || self.mode != 'b' || self.size > 5", message: 'b needs more', fieldPath: '.size' },
    { rule: 'self.size >= oldSelf.size', messageExpression: "'was %d'.format([oldSelf.size])" },
  ],
};

const definition: Json = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'things.lab.example' },
  spec: {
    group: 'lab.example',
    scope: 'Namespaced',
    names: { plural: 'things', kind: 'Thing', shortNames: ['th'], categories: ['all'] },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: { spec, status: { type: 'object', properties: { ok: { type: 'boolean' } } } },
          },
        },
      },
      {
        name: 'v1beta1',
        served: true,
        storage: false,
        deprecated: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
};

const path = '/apis/lab.example/v1/namespaces/default/things';
const thing = (own: Json, name = 't'): Json => ({
  apiVersion: 'lab.example/v1',
  kind: 'Thing',
  metadata: { name },
  spec: own,
});

beforeEach(() => {
  state = justStartedClusterState();
  cluster = new Cluster(state);
  expect(sendRequest('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', definition).code).toBe(201);
});

describe('values', () => {
  test('are defaulted, and unknown fields are pruned', () => {
    const { body, warnings } = sendRequest('POST', path, {
      ...thing({ items: [{ id: 'x', q: 1 }], free: { any: [1] }, zz: 1 }),
      status: { ok: true },
    });
    expect(body.spec).toEqual({ size: 3, items: [{ id: 'x', n: 7 }], free: { any: [1] } });
    expect(body.status).toBeUndefined();
    expect(warnings).toEqual(['unknown field "spec.items[0].q"', 'unknown field "spec.zz"']);
    expect(sendRequest('POST', path, thing({ zz: 1 }), { fieldValidation: 'Strict' }).message).toBe(
      'Thing in version "v1" cannot be handled as a Thing: strict decoding error: unknown field "spec.zz"',
    );
  });

  const unchecked =
    '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';
  test.each([
    [
      { size: 'x' },
      `[spec.size: Invalid value: "string": spec.size in body must be of type integer: "string", ${unchecked}]`,
    ],
    [{ size: 0 }, 'spec.size: Invalid value: 0: spec.size in body should be greater than or equal to 1'],
    [{ mode: 'c' }, `[spec.mode: Unsupported value: "c": supported values: "a", "b", ${unchecked}]`],
    [{ name: 'Ab' }, `spec.name: Invalid value: "Ab": spec.name in body should match '^[a-z]+$'`],
    [{ name: 'abcd' }, `[spec.name: Too long: may not be more than 3 bytes, ${unchecked}]`],
    [
      { when: 'now' },
      `[spec.when: Invalid value: "now": spec.when in body must be of type date-time: "now", ${unchecked}]`,
    ],
    [{ items: [{ n: 1 }] }, `[spec.items[0].id: Required value, ${unchecked}]`],
    [{ items: [{ id: 'a' }, { id: 'a' }] }, 'spec.items[1]: Duplicate value: {"id":"a"}'],
    [{ mode: 'b' }, 'spec.size: Invalid value: b needs more'],
  ])('are rejected: %j', (own, why) => {
    expect(sendRequest('POST', path, thing(own)).message).toBe(`Thing.lab.example "t" is invalid: ${why}`);
  });

  test('are checked against their previous values by transition rules', () => {
    const { body } = sendRequest('POST', path, thing({ size: 6 }));
    expect(sendRequest('PUT', `${path}/t`, { ...body, spec: { size: 5 } }).message).toBe(
      'Thing.lab.example "t" is invalid: spec: Invalid value: was 6',
    );
    expect(sendRequest('PUT', `${path}/t`, { ...body, spec: { size: 9 } }).body.metadata.generation).toBe(2);
  });
});

test('an object is served identically in every version', () => {
  sendRequest('POST', path, thing({ size: 4 }));
  const { body, warnings } = sendRequest('GET', path.replace('v1', 'v1beta1').concat('/t'));
  expect([body.apiVersion, body.spec.size, warnings]).toEqual([
    'lab.example/v1beta1',
    4,
    ['lab.example/v1beta1 Thing is deprecated'],
  ]);
});

test('a definition is deleted after its objects, and its kind is then removed', () => {
  sendRequest('POST', path, thing({}));
  sendRequest('POST', path, { ...thing({}, 'held'), metadata: { name: 'held', finalizers: ['lab.example/hold'] } });
  const crd = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.lab.example';
  sendRequest('DELETE', crd);
  cluster.advance(cluster.now + 6000);
  expect(sendRequest('GET', path).body.items.map((o: Json) => o.metadata.name)).toEqual(['held']);
  expect(sendRequest('POST', path, thing({}, 'late')).message).toBe(
    'things.lab.example "late" is forbidden: create not allowed while custom resource definition is terminating',
  );
  const held = sendRequest('GET', `${path}/held`).body;
  sendRequest('PUT', `${path}/held`, { ...held, metadata: { ...held.metadata, finalizers: [] } });
  cluster.advance(cluster.now + 6000);
  expect([sendRequest('GET', crd).code, sendRequest('GET', path).code]).toEqual([404, 404]);
});

test('deleting a Namespace or an owner cascades for custom resources', () => {
  sendRequest('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'n' } });
  const { body: owner } = sendRequest('POST', path, thing({}, 'owner'));
  const ref = { apiVersion: 'lab.example/v1', kind: 'Thing', name: 'owner', uid: owner.metadata.uid };
  sendRequest('POST', '/api/v1/namespaces/default/configmaps', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'owned', ownerReferences: [ref] },
  });
  sendRequest('POST', path.replace('default', 'n'), thing({}));
  sendRequest('DELETE', `${path}/owner`);
  sendRequest('DELETE', '/api/v1/namespaces/n');
  cluster.advance(cluster.now + 30_000);
  expect([
    sendRequest('GET', '/api/v1/namespaces/default/configmaps/owned').code,
    sendRequest('GET', '/api/v1/namespaces/n').code,
  ]).toEqual([404, 404]);
});
