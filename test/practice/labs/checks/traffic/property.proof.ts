// The comparison of traffic agrees with asking the simulated network about every connection.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { NetworkObjectCache } from '#kubernetes/network/objectCache.ts';
import { type ConnectionPeer, findBlockingDirection } from '#kubernetes/network/policies.ts';
import type { Json } from '#lib/json.ts';
import { unlisted } from '#practice/labs/checks/sets/formula.ts';
import type { SetMember } from '#practice/labs/checks/sets/solver.ts';
import { listViolations } from '#practice/labs/checks/traffic/compare.ts';
import { formatAddress } from '#practice/labs/checks/traffic/connections.ts';
import { findConnection } from '#practice/labs/checks/traffic/example.ts';

const selector = (key: string, more: Json[] = []) =>
  fc.constantFrom<Json>(
    {},
    { matchLabels: { [key]: 'a' } },
    ...['In', 'NotIn'].map((operator) => ({ matchExpressions: [{ key, operator, values: ['a'] }] })),
    ...['Exists', 'DoesNotExist'].map((operator) => ({ matchExpressions: [{ key, operator }] })),
    ...more,
  );
const nameLabel = 'kubernetes.io/metadata.name';
const peer = fc.oneof(
  fc.record({ podSelector: selector('app') }),
  fc.record(
    { namespaceSelector: selector('team', [{ matchLabels: { [nameLabel]: 'mill' } }]), podSelector: selector('app') },
    { requiredKeys: ['namespaceSelector'] },
  ),
  fc.constantFrom(
    ...[{ cidr: '0.0.0.0/0' }, { cidr: '10.0.0.0/8', except: ['10.1.0.0/24'] }, { cidr: '10.1.0.0/24' }].map(
      (ipBlock) => ({ ipBlock }),
    ),
  ),
);
const port = fc.constantFrom<Json>({ port: 80 }, { port: 80, endPort: 90 }, { port: 'web' }, { protocol: 'UDP' }, {});
const few = <Value>(item: fc.Arbitrary<Value>) => fc.array(item, { maxLength: 2 });
const policy = fc.record({
  namespace: fc.constantFrom('mill', 'farm'),
  spec: fc.record<Json>({
    podSelector: selector('app'),
    policyTypes: fc.subarray(['Ingress', 'Egress'], { minLength: 1 }),
    ingress: few(fc.record({ from: few(peer), ports: few(port) })),
    egress: few(fc.record({ to: few(peer), ports: few(port) })),
  }),
});
type Policies = { namespace: string; spec: Json }[];

const labelSets = (key: string): Record<string, string>[] => [{}, { [key]: 'a' }, { [key]: 'other' }];
const namespaces = new Map<string, Record<string, string>>([
  ['mill', { [nameLabel]: 'mill', team: 'a' }],
  ['farm', { [nameLabel]: 'farm' }],
]);
const futureNamespaces = labelSets('team').map((labels, i) => ({ ...labels, [nameLabel]: `new-${i}` }));
const allNamespaces = new Map(
  [...namespaces.values(), ...futureNamespaces].map((each) => [String(each[nameLabel]), each]),
);

let podCount = 0;
const createPod = (namespace: string, labels: Record<string, string>): Json => ({
  metadata: { namespace, labels, uid: String(podCount++) },
  spec: { containers: [{ ports: [{ name: 'web', containerPort: 85 }] }] },
});
const createPods = (names: Iterable<string>): Json[] =>
  [...names].flatMap((namespace) => labelSets('app').map((labels) => createPod(namespace, labels)));
const createEnds = (): ConnectionPeer[] => [
  ...['10.2.0.1', '192.0.2.1', 'fd00::1'].map((ip) => ({ ip })),
  ...createPods(allNamespaces.keys()).flatMap((pod) => ['10.1.0.1', '10.1.1.1'].map((ip) => ({ ip, pod }))),
];
const sources = createEnds();
const destinations = createEnds();
const ports: [number, string][] = [
  [80, 'TCP'],
  [81, 'TCP'],
  [85, 'TCP'],
  [91, 'TCP'],
  [80, 'UDP'],
  [80, 'SCTP'],
];

function createNetwork(policies: Policies) {
  const objects = policies.map(({ namespace, spec }) => ({
    apiVersion: '',
    kind: '',
    metadata: { name: '', namespace },
    spec,
  }));
  const view: NetworkObjectCache = Object.assign(Object.create(NetworkObjectCache.prototype), {
    policies: (): KubeObject[] => objects,
    labelsOfNamespace: (name: string) => allNamespaces.get(name),
  });
  return (from: ConnectionPeer, to: ConnectionPeer, number: number, protocol: string): boolean =>
    findBlockingDirection({ view, enforces: () => true }, from, to, number, protocol) === undefined;
}

function toPeer(connection: SetMember, end: string): ConnectionPeer {
  const labelsOf = (key: string, variable: string): Record<string, string> => {
    const value = connection.get(`${end}.${variable}:${key}`) ?? null;
    return value === null ? {} : { [key]: value === unlisted ? 'other' : String(value) };
  };
  const ip = formatAddress(BigInt(String(connection.get(`${end}.address`))));
  const namespace = connection.get(`${end}.namespace`);
  if (namespace === null) return { ip };
  const { team } = labelsOf('team', 'namespaceLabel');
  const future = `new-${[undefined, 'a', 'other'].indexOf(team)}`;
  const name = typeof namespace === 'string' && namespaces.has(namespace) ? namespace : future;
  return { ip, pod: createPod(name, labelsOf('app', 'label')) };
}

it('finds a newly allowed or denied connection exactly if there is one, and its example is such a connection', async () => {
  const outcomes = new Set<string>();
  const pods = createPods(namespaces.keys());
  await fc.assert(
    fc.property(fc.array(policy, { minLength: 1, maxLength: 4 }), policy, (before, added) => {
      const after = [...before, added];
      const old = createNetwork(before);
      const current = createNetwork(after);
      const environment = { policies: after, namespaces, pods: () => pods, podRanges: ['10.1.0.0/16'] };
      const [, ...violations] = listViolations({ keep: [{}] }, environment, { policies: before, namespaces: [] });
      for (const { kind, connections } of violations) {
        const [allows, denies] = kind === 'excess' ? [current, old] : [old, current];
        const differs = (...connection: Parameters<typeof old>): boolean =>
          allows(...connection) && !denies(...connection);
        const example = findConnection(connections, namespaces);
        outcomes.add(`${kind} ${example !== undefined}`);
        if (example) {
          const number = Number(example.get('port'));
          const protocol = String(example.get('protocol'));
          expect(differs(toPeer(example, 'from'), toPeer(example, 'to'), number, protocol)).toBe(true);
        } else
          expect(
            sources.some((from) => destinations.some((to) => ports.some((each) => differs(from, to, ...each)))),
          ).toBe(false);
      }
    }),
    { seed: 37, numRuns: 50 },
  );
  expect(outcomes.size).toBe(4);
});
