// Tests that the caches and shortcuts of the API server follow every change.
import { expect, test } from 'vitest';
import { kinds } from '#kubernetes/apis/index.ts';
import { getBuiltIn } from '#kubernetes/apis/resources.ts';
import { fitToEtcdLimit } from '#kubernetes/apiserver/sizeLimits.ts';
import { Storage } from '#kubernetes/apiserver/storage.ts';
import { Etcd, emptyEtcd } from '#kubernetes/etcd/index.ts';
import { deepCopy, deepFreeze, type Json } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import { ApiServerFixture, configMap } from './fixture.ts';

test('a list equals the stored objects after every write, whichever lists were read before', () => {
  const etcd = new Etcd(emptyEtcd());
  const storage = new Storage(etcd, { isDerived: () => false, derive: (_, each) => each, encryption: () => undefined });
  const info = getBuiltIn('configmaps');
  for (let step = 0; step < 400; step++) {
    const namespace = `n${seededInt(2, 'namespace', step)}`;
    const name = `c${seededInt(5, 'name', step)}`;
    const key = `${info.prefix}${namespace}/${name}`;
    if (seededInt(4, 'delete', step) === 0) etcd.delete(key);
    else etcd.put(key, configMap(name, { metadata: { namespace }, data: { step: String(step) } }));
    const listed = [undefined, 'n0', 'n1'][seededInt(3, 'list', step)];
    const { kvs } = etcd.range(listed ? `${info.prefix}${listed}/` : info.prefix);
    const objects = storage.list(info, listed);
    expect(objects.map(({ metadata }) => Number(metadata.resourceVersion))).toEqual(kvs.map((kv) => kv.modRevision));
    // The caller owns the array.
    objects.reverse();
  }
});

test('discovery lists a custom resource only while its definition exists', () => {
  const server = new ApiServerFixture();
  const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const define = (plural: string, kind: string): Json =>
    server.post(definitions, {
      metadata: { name: `${plural}.example.com` },
      spec: {
        group: 'example.com',
        scope: 'Cluster',
        names: { plural, kind },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
      },
    });
  const listNames = (): string[] => server.get('/apis/example.com/v1').resources.map(({ name }: Json) => name);
  define('apples', 'Apple');
  expect(listNames()).toEqual(['apples']);
  define('pears', 'Pear');
  expect(listNames()).toEqual(['apples', 'pears']);
  server.ask('DELETE', `${definitions}/apples.example.com`);
  expect(listNames()).toEqual(['pears']);
});

test.each([
  ['escaped characters', '\u0001'.repeat(270_000)],
  ['long numbers', Array(70_000).fill(-1.2345678901234567e-6)],
  ['a frozen part that occurs twice', Array(2).fill(deepFreeze({ text: 'x'.repeat(800_000) }))],
])('the size of an object counts %s in full', (_, spec) => {
  const object = { apiVersion: 'example.com/v1', kind: 'Apple', metadata: { name: 'large' }, spec };
  expect(() => fitToEtcdLimit(object, true)).toThrow('etcdserver: request is too large');
});

test.each(kinds.filter((kind) => kind.defaultsOnlySpec))('the defaults of $resource change only the spec', (kind) => {
  const pod = { containers: [{ name: 'c' }] };
  const rest = { metadata: { name: 'web' }, status: {} };
  const object = { ...deepCopy(rest), spec: { ...pod, template: { metadata: { labels: { a: 'b' } }, spec: pod } } };
  kind.applyDefaults?.(object);
  expect({ ...object, spec: undefined }).toEqual(rest);
});
