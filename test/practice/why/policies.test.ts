// For random NetworkPolicies, `why` has a cause exactly if the network denies, and each near miss removes that denial.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findBlockingDirection } from '#kubernetes/network/policies.ts';
import type { Json } from '#lib/json.ts';
import { findPolicyDenial } from '#practice/why/network/policy.ts';

const namespace = fc.constantFrom('mill', 'farm');
const selector = (key: string) =>
  fc.constantFrom<Json>(
    {},
    { matchLabels: { [key]: 'a' } },
    { matchExpressions: [{ key, operator: 'NotIn', values: ['a'] }] },
  );
const peer = fc.oneof(
  fc.record({ podSelector: selector('app') }),
  fc.record(
    { namespaceSelector: selector('team'), podSelector: selector('app') },
    { requiredKeys: ['namespaceSelector'] },
  ),
  fc.constantFrom({ ipBlock: { cidr: '10.1.0.0/24' } }, { ipBlock: { cidr: '10.0.0.0/8', except: ['10.1.0.0/24'] } }),
);
const port = fc.constantFrom<Json>(
  { port: 80 },
  { port: 80, endPort: 90 },
  { port: 'web' },
  { port: 53, protocol: 'UDP' },
  {},
);
const few = <Value>(item: fc.Arbitrary<Value>) => fc.array(item, { maxLength: 2 });
const policy = fc.record<Json>({
  metadata: fc.record({ namespace }),
  spec: fc.record({
    podSelector: selector('app'),
    policyTypes: fc.subarray(['Ingress', 'Egress'], { minLength: 1 }),
    ingress: few(fc.record({ from: few(peer), ports: few(port) })),
    egress: few(fc.record({ to: few(peer), ports: few(port) })),
  }),
});
const end = (uid: string, ip: string) =>
  fc.record({ namespace, app: fc.constantFrom('a', 'b') }).map(
    ({ namespace, app }): Json => ({
      ip,
      pod: {
        metadata: { uid, namespace, labels: { app } },
        spec: { containers: [{ ports: [{ name: 'web', containerPort: 8080 }] }] },
      },
    }),
  );
const connection = fc.record({
  from: end('client', '10.1.0.5'),
  to: end('server', '10.2.0.5'),
  port: fc.constantFrom(53, 80, 85, 8080),
  protocol: fc.constantFrom('TCP', 'UDP'),
});

const viewOf = (policies: Json[]) => ({
  policies: () => policies,
  labelsOfNamespace: (name: string) => ({ team: name === 'mill' ? 'a' : 'b' }),
});

/** Relaxes the field that a near miss names, without the rule that `why` has built for it. */
function relaxField(policy: Json, field: string): Json {
  const copy = structuredClone(policy);
  const path = field.replace(/ports\[0\]$/, 'ports').split(/[.[\]]+/);
  const last = path.pop() ?? '';
  path.reduce((value, key) => value[key], copy)[last] = last.endsWith('Selector') ? {} : [];
  return copy;
}

it('agrees with the network', async () => {
  const kinds = new Set<string>();
  await fc.assert(
    fc.property(fc.array(policy, { minLength: 1, maxLength: 3 }), connection, (policies: Json[], denied) => {
      const decide = (all: Json[]) =>
        findBlockingDirection(
          { view: viewOf(all), enforces: () => true },
          denied.from,
          denied.to,
          denied.port,
          denied.protocol,
        );
      const denial = findPolicyDenial(denied, viewOf(policies));
      expect(denial?.direction).toBe(decide(policies));
      if (!denial) return;
      expect(decide(policies.filter((each: Json) => !denial.policies.includes(each)))).not.toBe(denial.direction);
      for (const { kind, policy, field } of denial.misses) {
        kinds.add(kind);
        expect(decide(policies.map((each) => (each === policy ? relaxField(each, field) : each)))).not.toBe(
          denial.direction,
        );
      }
    }),
    { seed: 51, numRuns: 2000 },
  );
  expect([...kinds].sort()).toEqual(['namespaceSelector', 'peers', 'podSelector', 'ports']);
});
