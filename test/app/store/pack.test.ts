// Tests that packing and unpacking preserves state, whether or not values were accessed in between.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { decodeDelta, encodeDelta } from '#app/store/jsonDelta.ts';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { currentRelease } from '#releases/index.ts';

const createdAt = Date.parse('2026-03-02T10:00:00Z');
const admin = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;

it('a cluster is unchanged by packing and unpacking', () => {
  const cluster = new Cluster(Cluster.create({ profile: 'plain', release: currentRelease, now: createdAt }));
  cluster.client('test', admin).create('configmaps', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a', namespace: 'default' },
    data: { text: 'äöü\nline "two" \u2028' },
  });
  cluster.client('test', admin).delete('configmaps', 'a', 'default');
  cluster.advance(createdAt + 60_000);
  const packed = packCluster(cluster.state);
  expect(packed.every((line) => !line.includes('\n'))).toBe(true);
  expect(packCluster(unpackCluster(packed))).toEqual(packed);
  expect(JSON.parse(JSON.stringify(unpackCluster(packed)))).toEqual(JSON.parse(JSON.stringify(cluster.state)));
  const other = new Cluster(unpackCluster(packed));
  for (const one of [cluster, other]) one.advance(createdAt + 400_000);
  expect(packCluster(other.state)).toEqual(packCluster(cluster.state));
});

it('unchanged values keep their lines, and changed ones get new lines', () => {
  const cluster = new Cluster(
    unpackCluster(packCluster(Cluster.create({ profile: 'plain', release: currentRelease, now: createdAt }))),
  );
  const before = packCluster(cluster.state);
  expect(packCluster(cluster.state)).toEqual(before);
  cluster.state.base.files['/etc/motd'] = { text: 'hello\n', mode: 0o644, owner: 'root' };
  const added = packCluster(cluster.state).filter((line) => !before.includes(line));
  expect(added.slice(1)).toEqual(['{"text":"hello\\n","mode":420,"owner":"root"}']);
  expect(unpackCluster(packCluster(cluster.state)).base.files['/etc/motd']).toEqual({
    text: 'hello\n',
    mode: 0o644,
    owner: 'root',
  });
});

it('an old version of an object is stored as a difference, and survives the compaction of its successor', () => {
  const cluster = new Cluster(Cluster.create({ profile: 'plain', release: currentRelease, now: createdAt }));
  const client = cluster.client('test', admin);
  client.create('configmaps', {
    metadata: { name: 'a', namespace: 'default' },
    data: { kept: 'unchanged text', n: '=' },
  });
  const snapshot = { ...cluster.state.etcd, keys: { ...cluster.state.etcd.keys }, events: [] };
  for (const n of ['1', '2', '3']) client.patch('configmaps', 'a', 'default', { data: { n } });
  const packed = packCluster({ ...cluster.state, data: { closed: { snapshot } } });
  expect(packed.filter((line) => line.includes('unchanged text'))).toHaveLength(1);
  const compacted = unpackCluster(packed);
  compacted.etcd.events = [];
  const { closed } = unpackCluster(packCluster(compacted)).data ?? {};
  expect(closed?.snapshot?.keys['/registry/configmaps/default/a']?.value).toHaveProperty('data', {
    kept: 'unchanged text',
    n: '=',
  });
});

it('decoding a difference restores the exact JSON text', () => {
  const key = fc.constantFrom('a', 'b', 'constructor', '0', 'length');
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom('=', '==', '', 'a', 0, null, true),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(key, tie('value'), { maxKeys: 3 }),
    ),
  }));
  fc.assert(
    fc.property(value, value, (one, base) => {
      const delta = JSON.parse(JSON.stringify(encodeDelta(one, base)));
      expect(JSON.stringify(decodeDelta(delta, base))).toBe(JSON.stringify(one));
    }),
    { seed: 1, numRuns: 500 },
  );
});
