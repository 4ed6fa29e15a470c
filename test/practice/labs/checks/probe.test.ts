// Tests the probe and dns checks, which run clients in Pods on a copy of the cluster.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { getCheckKind } from '#practice/labs/checks/index.ts';
import { createLabWorld } from '#practice/session/world.ts';
import { bornOnce } from '../learner.ts';

const cluster = new Cluster(bornOnce('standard'));
const world = createLabWorld(cluster);
for (const line of [
  'create namespace mill',
  'run web -n mill --image=nginx:1.29 --labels=app=web --port=80 --expose',
  'run client -n mill --image=busybox:1.37 -- sleep 1d',
  'label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite',
])
  expect(world.kubectl(line.split(' '), {})).toMatchObject({ status: 0 });
world.settle(world.now + 120_000);
const policy = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'web', namespace: 'mill' },
  spec: {
    podSelector: { matchLabels: { app: 'web' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { run: 'client' } } }] }],
  },
};
world.client.create('networkpolicies.networking.k8s.io', policy);

function findings(kind: string, fields: object): string[] {
  const spec = { id: 'x', kind, title: 'x', weight: 100, within: 0, ...fields };
  return getCheckKind(kind)
    .run(spec, { world, before: { objects: {}, files: {} }, files: {}, readFile: () => undefined })
    .map(({ expected, found }) => `${expected} | ${found}`);
}

const client = { namespace: 'mill', pod: 'client' };
const stranger = { namespace: 'default', labels: { job: 'none' } };

it.each([
  ['a service answers', { from: client, to: { host: 'web', port: 80, status: 200, body: 'Welcome to nginx' } }, []],
  ['a policy keeps others out', { from: stranger, to: { host: 'web.mill', port: 80 }, answers: false }, []],
  [
    'who is kept out',
    { from: stranger, to: { namespace: 'mill', selector: 'app=web', port: 80 } },
    ['a Pod labeled job=none in namespace default can connect to Pod web port 80 | the connection timed out'],
  ],
  [
    'who gets through',
    { from: client, to: { host: 'web', port: 80 }, answers: false },
    ['Pod client in namespace mill cannot connect to web port 80 | the connection succeeds'],
  ],
  [
    'another page',
    { from: client, to: { host: 'web', port: 80, path: '/no', status: 200 } },
    ['Pod client in namespace mill can connect to web port 80 at /no and gets status 200 | status 404'],
  ],
  [
    'a name that nobody has',
    { from: client, to: { host: 'wep', port: 80 } },
    ['Pod client in namespace mill can connect to wep port 80 | the name does not resolve'],
  ],
  [
    'nobody listens',
    { from: client, to: { nodes: true, port: 30999 } },
    ['controlplane', 'node01', 'node02'].map(
      (node) => `Pod client in namespace mill can connect to node ${node} port 30999 | connection refused`,
    ),
  ],
  [
    'no such client',
    { from: { namespace: 'mill', selector: 'app=no' }, to: { host: 'web', port: 80 } },
    ['a Pod labeled app=no in namespace mill is running | there is no such running Pod'],
  ],
])('probe: %s', (_, each, expected) => {
  expect(findings('probe', { tries: [each] })).toEqual(expected);
});

const others = { web: { resource: 'services', namespace: 'mill', name: 'web' } };

it.each([
  ['a short name at home', { from: client, name: 'web', addresses: '[web.spec.clusterIP]' }, []],
  ['not elsewhere', { from: stranger, name: 'web', resolves: false }, []],
  [
    'unknown',
    { from: stranger, name: 'web' },
    ['web resolves from a Pod labeled job=none in namespace default | the name does not resolve'],
  ],
  [
    'another address',
    { from: client, name: 'web', addresses: '["10.0.0.1"]' },
    [
      `web resolves to 10.0.0.1 from Pod client in namespace mill | ${world.client.get('services', 'web', 'mill').spec.clusterIP}`,
    ],
  ],
])('dns: %s', (_, each, expected) => {
  expect(findings('dns', { lookups: [each], with: others })).toEqual(expected);
});

it('leaves no Pods in the original cluster', () => {
  expect(world.client.list('pods', { namespace: 'default' })).toEqual([]);
});
