// The comparison of permissions agrees with asking the API server's RBAC authorizer about every request.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { rbacAuthorizer } from '#kubernetes/apiserver/authorization/rbac.ts';
import type { AuthorizationAttributes, RbacRuleSource } from '#kubernetes/apiserver/authorization/types.ts';
import { findExcess } from '#practice/labs/checks/permissions/compare.ts';
import { possibleRequests } from '#practice/labs/checks/permissions/requests.ts';
import { toSubjectKey } from '#practice/labs/checks/permissions/subjects.ts';

const some = (...values: string[]) => fc.subarray(values, { minLength: 1, maxLength: 2 });
const verbs = some('get', 'list', '*');
const rule = fc.oneof(
  fc.record({
    verbs,
    apiGroups: some('', 'apps', '*'),
    resources: some('pods', 'pods/log', '*/log', '*'),
    resourceNames: fc.constantFrom([], [], ['a']).map((names) => [...names]),
  }),
  fc.record({ verbs, nonResourceURLs: some('/a', '/a/b', '/a/*', '/a*', '*') }),
);
const subjects = [
  { kind: 'User', name: 'ann' },
  { kind: 'ServiceAccount', name: 'robot', namespace: 'mill' },
  { kind: 'User', name: 'system:serviceaccount:mill:robot' },
  ...['ops', 'system:serviceaccounts:mill', 'system:serviceaccounts', 'system:authenticated'].map((name) => ({
    kind: 'Group',
    name,
  })),
];
const binding = fc.record({
  namespace: fc.constantFrom(undefined, 'mill'),
  subject: fc.constantFrom(...subjects),
  rules: fc.array(rule, { minLength: 1, maxLength: 2 }),
});
type Binding = typeof binding extends fc.Arbitrary<infer Value> ? Value : never;

function toRuleSource(bindings: readonly Binding[]): RbacRuleSource {
  const listIn = (scope: string | undefined) =>
    bindings.flatMap(({ namespace, subject }, i) => {
      const roleRef = { kind: 'ClusterRole', name: String(i) };
      const object: KubeObject = { apiVersion: '', kind: '', metadata: { name: '' }, subjects: [subject], roleRef };
      return namespace === scope ? [() => object] : [];
    });
  const lists = new Map([undefined, 'mill', 'other'].map((scope) => [scope, listIn(scope)]));
  return {
    find: (_, name) => ({ apiVersion: '', kind: '', metadata: { name }, rules: bindings[Number(name)]?.rules }),
    list: (_, namespace) => lists.get(namespace) ?? [],
  };
}

const accountsIn = (namespace: string): string[] => ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
const users = [
  { name: 'ann', groups: [] },
  { name: 'bob', groups: [] },
  { name: 'system:serviceaccount:mill:robot', groups: accountsIn('mill') },
  { name: 'system:serviceaccount:mill:other', groups: accountsIn('mill') },
  { name: 'system:serviceaccount:other:other', groups: accountsIn('other') },
].flatMap(({ name, groups }) =>
  [[], ['ops']].map((more) => ({ name, groups: [...groups, ...more, 'system:authenticated'] })),
);
const blank = { path: '', group: '', resource: '', subresource: '', namespace: undefined, name: undefined };
const requests: Omit<AuthorizationAttributes, 'user'>[] = ['get', 'list', 'other'].flatMap((verb) => [
  ...['/a', '/ab', '/a/b', '/a/c', '/other'].map((path) => ({ ...blank, verb, isResource: false, path })),
  ...['', 'apps', 'other'].flatMap((group) =>
    ['pods', 'other'].flatMap((resource) =>
      ['', 'log', 'other'].flatMap((subresource) =>
        [undefined, 'mill'].flatMap((namespace) =>
          [undefined, 'a'].map((name) => ({
            ...blank,
            verb,
            isResource: true,
            group,
            resource,
            subresource,
            namespace,
            name,
          })),
        ),
      ),
    ),
  ),
]);

it('finds an excess exactly if the authorizer allows some user a request that it did not allow before', async () => {
  const outcomes = new Set<boolean>();
  const toGrants = (bindings: Binding[]) => bindings.map((each) => ({ ...each, subject: toSubjectKey(each.subject) }));
  await fc.assert(
    fc.property(fc.array(binding, { minLength: 3, maxLength: 9 }), binding, (before, added) => {
      const after = [...before.slice(1), added];
      const old = toRuleSource(before);
      const current = toRuleSource(after);
      const hasGain = users.some((user) =>
        requests.some((request) => {
          const isAllowed = (source: RbacRuleSource) => rbacAuthorizer({ ...request, user }, source, () => [])?.allowed;
          return isAllowed(current) && !isAllowed(old);
        }),
      );
      outcomes.add(hasGain);
      expect(findExcess(toGrants(after), toGrants(before), () => possibleRequests([])) !== undefined).toBe(hasGain);
    }),
    { seed: 37, numRuns: 150 },
  );
  expect(outcomes.size).toBe(2);
});
