// dns: lookups from client Pods on a copy of the cluster.
import { expect, it } from 'vitest';
import { clusterAfter, findingsOf } from './fixture.ts';

const world = clusterAfter([
  'kubectl create namespace mill',
  'kubectl run web -n mill --image=nginx:1.29 --labels=app=web --port=80 --expose',
  'kubectl run client -n mill --image=busybox:1.37 -- sleep 1d',
  'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite',
  'settle',
]);
const address = world.client.get('services', 'web', 'mill').spec.clusterIP;
const client = { namespace: 'mill', pod: 'client' };
const stranger = { namespace: 'default', labels: { job: 'none' } };

const others = { web: { resource: 'services', namespace: 'mill', name: 'web' } };

it.each([
  ['a short name in the same namespace', { from: client, name: 'web', addresses: '[web.spec.clusterIP]' }, []],
  ['the required response code', { from: client, name: 'absent.example', status: 'NXDOMAIN' }, []],
  [
    'another response code',
    { from: client, name: 'web', status: 'NXDOMAIN' },
    ['NXDOMAIN for web from Pod client in namespace mill | NOERROR'],
  ],
  ['a short name in another namespace', { from: stranger, name: 'web', resolves: false }, []],
  [
    'a required name does not resolve',
    { from: stranger, name: 'web' },
    ['web resolves from a Pod labeled job=none in namespace default | the name does not resolve'],
  ],
  [
    'another address',
    { from: client, name: 'web', addresses: '["10.0.0.1"]' },
    [`web resolves to 10.0.0.1 from Pod client in namespace mill | ${address}`],
  ],
  [
    'a forbidden name resolves',
    { from: client, name: 'web', resolves: false },
    [`web does not resolve from Pod client in namespace mill | ${address}`],
  ],
])('%s', (_, each, expected) => {
  expect(findingsOf(world, 'dns', { lookups: [each], with: others, within: 0 })).toEqual(expected);
});

it('tells an unreachable DNS server from an unknown name', () => {
  const broken = clusterAfter(['kubectl scale deployment coredns -n kube-system --replicas=0', 'settle'], world);
  expect(findingsOf(broken, 'dns', { lookups: [{ from: client, name: 'web' }], within: 0 })).toEqual([
    'web resolves from Pod client in namespace mill | no DNS server responds',
  ]);
});
