// probe: connections from client Pods on a copy of the cluster.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf } from './fixture.ts';

const world = clusterAfter([
  'kubectl create namespace mill',
  'kubectl run web -n mill --image=nginx:1.29 --labels=app=web --port=80 --expose',
  'kubectl run client -n mill --image=busybox:1.37 -- sleep 1d',
  'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite',
  'settle',
]);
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

const client = { namespace: 'mill', pod: 'client' };
const stranger = { namespace: 'default', labels: { job: 'none' } };

it.each([
  ['a Service responds', { from: client, to: { host: 'web', port: 80, status: 200, body: 'Welcome to nginx' } }, []],
  ['a policy keeps others out', { from: stranger, to: { host: 'web.mill', port: 80 }, reachable: false }, []],
  [
    'a required connection is denied',
    { from: stranger, to: { namespace: 'mill', selector: 'app=web', port: 80 } },
    [
      'a Pod labeled job=none in namespace default can connect to Pod web port 80 | the connection timed out (nc: connect to 10.244.2.4 port 80 (tcp) timed out: Operation in progress)',
    ],
  ],
  [
    'a forbidden connection succeeds',
    { from: client, to: { host: 'web', port: 80 }, reachable: false },
    ['Pod client in namespace mill cannot connect to web port 80 | the connection succeeds'],
  ],
  [
    'a wrong status',
    { from: client, to: { host: 'web', port: 80, path: '/no', status: 200 } },
    ['Pod client in namespace mill can connect to web port 80 at /no and gets status 200 | status 404'],
  ],
  [
    'an unknown name',
    { from: client, to: { host: 'wep', port: 80 } },
    [
      'Pod client in namespace mill can connect to wep port 80 | the name does not resolve (nc: getaddrinfo for host "wep" port 80: Name does not resolve)',
    ],
  ],
  [
    'a closed port',
    { from: client, to: { nodes: true, port: 30999 } },
    Object.entries({ controlplane: '172.30.1.2', node01: '172.30.2.2', node02: '172.30.2.3' }).map(
      ([node, address]) =>
        `Pod client in namespace mill can connect to node ${node} port 30999 | connection refused (nc: connect to ${address} port 30999 (tcp) failed: Connection refused)`,
    ),
  ],
  [
    'no such client',
    { from: { namespace: 'mill', selector: 'app=no' }, to: { host: 'web', port: 80 } },
    ['a Pod labeled app=no in namespace mill is running | there is no such running Pod'],
  ],
])('%s', (_, each, expected) => {
  expect(findingsOf(world, 'probe', { tries: [each], within: 0 })).toEqual(expected);
});

it('leaves no Pods in the original cluster', () => {
  expect(world.client.list('pods', { namespace: 'default' })).toEqual([]);
});
