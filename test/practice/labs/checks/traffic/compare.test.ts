// probe: comparing everything that NetworkPolicies allow with what a task allows.
import { expect, it } from 'vitest';
import { catchApiErrors } from '#practice/labs/checks/apiErrors.ts';
import type { LabCluster } from '#practice/labs/labCluster.ts';
import { asRealCluster, clusterAfter, errorsOf, findingsOf, findingsSince } from '../fixture.ts';

const start = clusterAfter([
  'kubectl create namespace mill',
  'kubectl label namespace mill trade=flour',
  'kubectl label namespace mill default region=north',
  `kubectl run db -n mill --image=nginx:1.29 -l app=db --overrides='{"spec":{"containers":[{"name":"db","image":"nginx:1.29","ports":[{"name":"sql","containerPort":5432}]}]}}'`,
]);
const app = (name: string): object => ({ matchLabels: { app: name } });
const web = { podSelector: app('web') };
const sql = { port: 5432 };
const to = { namespace: 'mill', pods: 'app=db' };
const traffic = {
  allow: [{ from: { namespace: 'mill', pods: 'app=web' }, to, ports: [5432] }],
  deny: [{ to }],
  keep: [{}],
};

function withPolicy(spec: object, namespace = 'mill', base = start): LabCluster {
  const world = base.fork();
  world.client.create('networkpolicies.networking.k8s.io', {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'db', namespace },
    spec: { podSelector: app('db'), ingress: [{ from: [web], ports: [sql] }], ...spec },
  });
  return world;
}
const check = (spec: object, more = {}): string[] =>
  findingsSince(start, withPolicy(spec), 'probe', { traffic: { ...traffic, ...more } });
const allowing = (from: object[], ports: object[] = [sql]): object => ({ ingress: [{ from, ports }] });

const fromWeb = 'Pods labeled app=web in namespace mill';
const toDb = 'to Pods labeled app=db in namespace mill';

it.each([
  ['the plain answer', {}],
  [
    'an expression',
    allowing([{ podSelector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] } }]),
  ],
  ['a redundant peer', allowing([web, { podSelector: { matchLabels: { app: 'web', tier: 'x' } } }])],
  [
    'a label that only this namespace has',
    allowing([{ ...web, namespaceSelector: { matchLabels: { trade: 'flour' } } }]),
  ],
  ['a named port', allowing([web], [{ port: 'sql' }])],
  ['a range of one port', allowing([web], [{ port: 5432, endPort: 5432 }])],
  ['an egress rule that allows everything', { egress: [{}] }],
])('accepts %s', (_, spec) => expect(check(spec)).toEqual([]));

it.each([
  [allowing([web], [sql, { port: 6379 }]), `${fromWeb} can also connect ${toDb}, on TCP port 6379`],
  [allowing([web], [{ port: 5432, endPort: 5433 }]), `${fromWeb} can also connect ${toDb}, on TCP port 5433`],
  [allowing([web], [sql, { ...sql, protocol: 'SCTP' }]), `${fromWeb} can also connect ${toDb}, on SCTP port 5432`],
  [
    allowing([web], [sql, { port: 'admin' }]),
    `${fromWeb} can also connect ${toDb}, on TCP port 80 if it is named admin`,
  ],
  [
    allowing([web, { podSelector: { matchLabels: { role: 'frontend' } } }]),
    `Pods labeled role=frontend in namespace mill can also connect ${toDb}, on TCP port 5432`,
  ],
  [
    allowing([web, { ipBlock: { cidr: '172.17.0.0/16' } }]),
    `the address 172.17.0.1 can also connect ${toDb}, on TCP port 5432`,
  ],
  [
    allowing([web, { ipBlock: { cidr: 'fd00::/64' } }]),
    `the address fd00::1 can also connect ${toDb}, on TCP port 5432`,
  ],
  [
    allowing([web, { namespaceSelector: { matchLabels: { project: 'myproject' } } }]),
    `unlabeled Pods in a new namespace labeled project=myproject can also connect ${toDb}, on TCP port 5432`,
  ],
  [
    allowing([{ ...web, namespaceSelector: { matchLabels: { region: 'north' } } }]),
    `Pods labeled app=web in namespace default can also connect ${toDb}, on TCP port 5432`,
  ],
])('rejects the excess in %j', (spec, found) => {
  expect(check(spec)).toEqual([`only the traffic that the task allows | ${found}`]);
});

it('reports a required connection that is denied, and the direction', () => {
  const expected = `${fromWeb} can connect ${toDb}, on TCP port 5432`;
  expect(check({ ingress: [] })).toEqual([`${expected} | no ingress rule allows it`]);
  expect(check({ podSelector: app('web'), policyTypes: ['Egress'] }, { deny: [], keep: [] })).toEqual([
    `${expected} | no egress rule allows it`,
  ]);
});

it.each([
  [
    { podSelector: {} },
    'unlabeled Pods in namespace default can no longer connect to unlabeled Pods in namespace mill',
  ],
  [
    { policyTypes: ['Ingress', 'Egress'] },
    'Pods labeled app=db in namespace mill can no longer connect to unlabeled Pods in namespace default',
  ],
])('rejects the side effect of %j, unless the attempt has no baseline', (spec, found) => {
  expect(check(spec)).toEqual([`other traffic is not affected | ${found}, on TCP port 80`]);
  expect(findingsOf(withPolicy(spec), 'probe', { traffic })).toEqual([]);
});

it('accepts both readings of what is tolerated', () => {
  const tolerate = [{ from: { pods: 'app=web' }, to, ports: ['TCP/5432-5433', 'UDP'] }];
  expect(check({}, { tolerate })).toEqual([]);
  expect(check(allowing([{ ...web, namespaceSelector: {} }], [sql, { protocol: 'UDP' }]), { tolerate })).toEqual([]);
});

it("ignores other people's policies on a real cluster", () => {
  const world = withPolicy({}, 'default', withPolicy({}));
  expect(findingsSince(start, world, 'probe', { traffic })).toHaveLength(1);
  expect(findingsSince(asRealCluster(start, 'mill'), asRealCluster(world, 'mill'), 'probe', { traffic })).toEqual([]);
});

const requiring = (...pairs: [string, string][]): object => ({
  podSelector: { matchExpressions: pairs.map(([key, operator]) => ({ key, operator })), ...app('web') },
});

it('decides a policy with hundreds of selectors that are only together equivalent to the answer', () => {
  const keys = Array.from({ length: 60 }, (_, i) => `k${i}`);
  const chain = keys.map((key, i) =>
    requiring([key, 'Exists'], ...keys.slice(0, i).map((earlier): [string, string] => [earlier, 'DoesNotExist'])),
  );
  const noise = Array.from({ length: 500 }, (_, i) =>
    requiring([`n${i % 97}`, 'Exists'], [`n${i % 89}`, 'DoesNotExist']),
  );
  const last = requiring(...keys.map((key): [string, string] => [key, 'DoesNotExist']));
  expect(check(allowing([...noise, ...chain, last]))).toEqual([]);
  expect(check(allowing([...noise, ...chain]))).toEqual([
    `${fromWeb} can connect ${toDb}, on TCP port 5432 | no ingress rule allows it`,
  ]);
});

it('gives up on selectors that encode the pigeonhole problem', () => {
  const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
  const homeless = range(13).map((pigeon) =>
    requiring(...range(12).map((hole): [string, string] => [`p${pigeon}h${hole}`, 'DoesNotExist'])),
  );
  const crowded = range(12).flatMap((hole) =>
    range(13).flatMap((a) => range(a).map((b) => requiring([`p${a}h${hole}`, 'Exists'], [`p${b}h${hole}`, 'Exists']))),
  );
  const findings = catchApiErrors({ id: '', kind: '', title: '', weight: 0 }, () =>
    check(allowing([...homeless, ...crowded])).map((found) => ({ expected: '', found })),
  );
  expect(findings).toEqual([
    { expected: 'rules that can be compared with the task', found: 'the rules are too complex' },
  ]);
});

it.each([
  [{ traffic }, []],
  [{}, ['tries is missing']],
  [{ traffic: { tolerate: [{}] } }, ['traffic needs allow, deny or keep']],
  [
    { traffic: { deny: [{ from: { pods: 'a in' }, to: { cidr: '10.0.0.0' }, ports: ['ICMP', 0] }] } },
    [
      '"a in" is not a label selector',
      '"10.0.0.0" is not a CIDR',
      '"ICMP" is not a port, such as 80 or UDP/53',
      '"0" is not a port, such as 80 or UDP/53',
    ],
  ],
])('validates %j', (fields, errors) => expect(errorsOf('probe', fields)).toEqual(errors));
