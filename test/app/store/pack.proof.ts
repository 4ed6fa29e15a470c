// Tests that packing and unpacking preserves state, whether or not values were accessed in between.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeDelta, encodeDelta } from '#app/store/jsonDelta.ts';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { ApiClient } from '#kubernetes/client/index.ts';
import { findDeferredSource } from '#lib/deferred.ts';
import { findRunOfProgram } from '#linux/host/index.ts';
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

describe('parts that are loaded on first use', () => {
  const running = new Cluster(Cluster.settled({ profile: 'plain', release: currentRelease, now: createdAt }));
  running.client('test', admin).create('pods', {
    metadata: { name: 'web', namespace: 'default' },
    spec: { containers: [{ name: 'web', image: 'nginx' }] },
  });
  running.advance(createdAt + 30_000);
  const packed = packCluster(running.state);
  const uid = running.client('test', admin).get('pods', 'web', 'default').metadata.uid;
  const hostOf = (state: ClusterState) => state.hosts.find(({ pods }) => uid in pods)!;
  const asJson = (state: ClusterState) => JSON.parse(JSON.stringify(state));

  it('a read loads none of them, and saves the same lines', () => {
    const cluster = new Cluster(unpackCluster(packed));
    cluster.settle();
    expect(new ApiClient(cluster.transport!, admin, 'test').list('pods', { namespace: 'default' })).toHaveLength(1);
    expect(packCluster(cluster.state)).toEqual(packed);
    const { state } = cluster;
    const parts: [object, string][] = [
      [state, 'recorded'],
      [state.etcd, 'events'],
      [state.etcd, 'leases'],
      [hostOf(state).pods, uid],
    ];
    expect(parts.filter(([owner, key]) => !findDeferredSource(owner, key)).map(([, key]) => key)).toEqual([]);
  });

  it('loading them changes no line', () => {
    const state = unpackCluster(packed);
    expect(asJson(state)).toEqual(asJson(running.state));
    expect(packCluster(state)).toEqual(packed);
  });

  it('an Event expires although the leases had not been loaded', () => {
    const cluster = new Cluster(unpackCluster(packed));
    const events = () => cluster.client('test', admin).list('events', { namespace: 'default' });
    expect(events()).not.toEqual([]);
    cluster.advance(createdAt + 3_700_000);
    expect(events()).toEqual([]);
  });

  it('a program is found in a Pod that has not been loaded', () => {
    expect(findRunOfProgram(hostOf(unpackCluster(packed)), 'docker-entrypoint.sh')?.image).toBe(
      'docker.io/library/nginx:latest',
    );
  });

  it.each<[string, (state: ClusterState) => unknown]>([
    ['a Pod is changed', (state) => Object.assign(hostOf(state).pods[uid]!, { name: 'other' })],
    ['a Pod is replaced unread', (state) => Object.assign(hostOf(state).pods, { [uid]: { uid, containers: {} } })],
    ['a Pod is deleted unread', (state) => delete hostOf(state).pods[uid]],
    ['the Event cache is replaced unread', (state) => Object.assign(state, { recorded: {} })],
    ['the history is replaced unread', (state) => Object.assign(state.etcd, { events: [] })],
    ['a key is removed without an event', (state) => delete state.etcd.keys['/registry/pods/default/web']],
    [
      'a key is replaced without an event',
      ({ etcd: { keys } }) =>
        Object.assign(keys, { '/registry/pods/default/web': { ...keys['/registry/pods/default/web'], value: {} } }),
    ],
    ['a database is added', (state) => Object.assign(state, { data: { closed: { copy: { ...state.etcd } } } })],
  ])('the change is saved if %s', (_, change) => {
    const state = unpackCluster(packed);
    const expected = asJson(running.state);
    for (const each of [state, expected]) change(each);
    expect(asJson(unpackCluster(packCluster(state)))).toEqual(expected);
  });
});

it('decoding a difference restores the exact JSON text', async () => {
  const key = fc.constantFrom('a', 'b', 'constructor', '0', 'length');
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom('=', '==', '', 'a', 0, null, true),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(key, tie('value'), { maxKeys: 3 }),
    ),
  }));
  await fc.assert(
    fc.property(value, value, (one, base) => {
      const delta = JSON.parse(JSON.stringify(encodeDelta(one, base)));
      expect(JSON.stringify(decodeDelta(delta, base))).toBe(JSON.stringify(one));
    }),
    { seed: 1, numRuns: 500 },
  );
});
