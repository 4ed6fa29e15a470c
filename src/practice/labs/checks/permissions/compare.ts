// Compares what subjects have, have gained and have lost with what a task permits, and reports one example for each.
import type { PolicyRule } from '#kubernetes/apis/types.ts';
import type { LabCluster } from '../../labCluster.ts';
import { formatFieldValue } from '../differences.ts';
import type { Finding } from '../kind.ts';
import { listResourceTypes } from '../resourceTypes.ts';
import { allOf, exactly, type Formula, not } from '../sets/formula.ts';
import type { SetMember } from '../sets/solver.ts';
import { describeTarget, missingObjectFinding } from '../target.ts';
import { keepEffective } from './effective.ts';
import {
  describeAction,
  describeRequest,
  findRequest,
  possibleRequests,
  requestsAllowedBy,
  type ScopedRules,
} from './requests.ts';
import { type PermissionSet, type PermissionSpec, parseResourceName } from './spec.ts';
import { type RbacState, readRbacState } from './state.ts';
import { describeSubject, withImpliedGroups } from './subjects.ts';

export interface SubjectGrant extends ScopedRules {
  subject: string;
}

export const listGrants = ({ roles, bindings }: RbacState): SubjectGrant[] =>
  bindings.flatMap(({ namespace, role, subjects }) =>
    subjects.map((subject) => ({ subject, namespace, rules: roles[role] ?? [] })),
  );

const toRules = ({ verbs = [], resources = [], urls, name }: PermissionSet): PolicyRule[] => [
  ...resources.map(parseResourceName).map(({ group, resource, subresource }) => ({
    verbs,
    apiGroups: [group],
    resources: [subresource ? `${resource}/${subresource}` : resource],
    resourceNames: name === undefined ? [] : [name],
  })),
  { verbs, nonResourceURLs: urls ?? [] },
];

/** The subject of a check is its groups if it has any, because the user is then only an example of a member. */
const subjectsOf = ({ user, groups }: PermissionSpec): string[] =>
  groups?.map((group) => `Group:${group}`) ?? [`User:${user}`];

const toGrants = (sets: readonly PermissionSet[], spec: PermissionSpec, { roles }: RbacState): SubjectGrant[] =>
  sets.flatMap((set) => {
    const named = [...(set.user ? [`User:${set.user}`] : []), ...(set.group ? [`Group:${set.group}`] : [])];
    const rules = set.clusterRole ? (roles[`/${set.clusterRole}`] ?? []) : toRules(set);
    return (named.length > 0 ? named : subjectsOf(spec)).map((subject) => ({
      subject,
      namespace: set.namespace,
      rules,
    }));
  });

const grantsOf = (identity: ReadonlySet<string>, grants: readonly SubjectGrant[]): SubjectGrant[] =>
  grants.filter(({ subject }) => identity.has(subject));

const findUncovered = (
  grants: readonly ScopedRules[],
  covering: readonly ScopedRules[],
  possible: () => Formula,
): SetMember | undefined => findRequest(allOf(requestsAllowedBy(grants), not(requestsAllowedBy(covering)), possible()));

/**
 * Finds a subject and a request that `grants` allow and `covering` does not. More groups only add permissions, so it is
 * enough to test each subject with the groups that it implies.
 */
export function findExcess(
  grants: readonly SubjectGrant[],
  covering: readonly SubjectGrant[],
  possible: () => Formula,
): { subject: string; request: SetMember } | undefined {
  const keyOf = ({ subject, namespace, rules }: SubjectGrant): string => JSON.stringify([subject, namespace, rules]);
  const identical = new Set(covering.map(keyOf));
  // Members of system:masters bypass authorization.
  const changed = grants.filter((grant) => !identical.has(keyOf(grant)) && grant.subject !== 'Group:system:masters');
  for (const subject of new Set(changed.map((grant) => grant.subject))) {
    const own = grantsOf(new Set([subject]), changed);
    const request = findUncovered(own, grantsOf(withImpliedGroups([subject]), covering), possible);
    if (request) return { subject, request };
  }
  return undefined;
}

const maxRuleLength = 160;

/** Describes the first rule that allows a request. */
function findAllowingRule({ rules, namespace }: ScopedRules, request: SetMember): string | undefined {
  const rule = rules.find((each) =>
    findRequest(allOf(exactly(request), requestsAllowedBy([{ namespace, rules: [each] }]))),
  );
  return rule && `the rule ${formatFieldValue(rule, maxRuleLength)}`;
}

function describeGrant({ name, namespace, role }: RbacState['bindings'][number], verb: string): string {
  const binding = namespace === undefined ? `ClusterRoleBinding ${name}` : `RoleBinding ${namespace}/${name}`;
  return `${binding} ${verb} ${role.replace(/^[^/]*\//, role.startsWith('/') ? 'ClusterRole ' : 'Role ')}`;
}

/** Names the binding and the rule that allow a request to one of these subjects. */
function findGrantSource(
  { roles, bindings }: RbacState,
  identity: ReadonlySet<string>,
  request: SetMember,
  verb = 'grants',
): Pick<Finding, 'source'> {
  for (const binding of bindings) {
    const { name, namespace, role, subjects } = binding;
    if (name === undefined) continue;
    const rule =
      subjects.some((subject) => identity.has(subject)) &&
      findAllowingRule({ namespace, rules: roles[role] ?? [] }, request);
    if (rule) return { source: `${describeGrant(binding, verb)} with ${rule}` };
  }
  return {};
}

/** Names the rule that allows a request of the check's subject or, if none does, the bindings that name the subject. */
export function findAccessSource(spec: PermissionSpec, state: RbacState, request: SetMember): Pick<Finding, 'source'> {
  const identity = withImpliedGroups([`User:${spec.user}`, ...subjectsOf(spec)]);
  const own = state.bindings
    .filter(({ isDefault, subjects }) => !isDefault && subjects.some((subject) => identity.has(subject)))
    .map((binding) => describeGrant(binding, 'to'));
  const source =
    own.length > 0 ? `the subject has ${own.join(', ')}` : 'no RoleBinding or ClusterRoleBinding names the subject';
  return { source, ...findGrantSource(state, identity, request) };
}

interface Comparison {
  spec: PermissionSpec;
  current: RbacState;
  start: RbacState | undefined;
  possible: () => Formula;
  world: LabCluster;
}

function checkGains({ spec, current, start, possible, world }: Comparison): Finding | undefined {
  if (!spec.mayGain || !start) return undefined;
  const permitted = toGrants([...(spec.allow ?? []), ...spec.mayGain], spec, start);
  const covering = keepEffective([...listGrants(start), ...permitted], world);
  const excess = findExcess(keepEffective(listGrants(current), world), covering, possible);
  return (
    excess && {
      expected: permitted.length > 0 ? 'only the permissions that the task grants' : 'no new permissions',
      found: `${describeSubject(excess.subject)} can also ${describeRequest(excess.request)}`,
      ...findGrantSource(current, new Set([excess.subject]), excess.request),
      slip: 'allowed',
    }
  );
}

function checkLosses({ spec, current, start, possible }: Comparison): Finding | undefined {
  if (!spec.mayLose || !start) return undefined;
  const permitted = toGrants([...(spec.deny ?? []), ...spec.mayLose], spec, start);
  const loss = findExcess(listGrants(start), [...listGrants(current), ...permitted], possible);
  return (
    loss && {
      expected: `all ${spec.mayLose.length > 0 ? 'other' : 'existing'} permissions are kept`,
      found: `${describeSubject(loss.subject)} can no longer ${describeRequest(loss.request)}`,
      ...findGrantSource(start, new Set([loss.subject]), loss.request, 'originally granted'),
      slip: 'changed',
    }
  );
}

function checkHoldings({ spec, current, start = current, possible, world }: Comparison): Finding | undefined {
  if (!spec.mayHave) return undefined;
  const identity = withImpliedGroups([`User:${spec.user}`, ...subjectsOf(spec)]);
  const defaults = listGrants({ ...start, bindings: start.bindings.filter(({ isDefault }) => isDefault) });
  const permitted = [...defaults, ...toGrants([...(spec.allow ?? []), ...spec.mayHave], spec, start)];
  const held = keepEffective(grantsOf(identity, listGrants(current)), world);
  const request = findUncovered(held, grantsOf(identity, permitted), possible);
  return (
    request && {
      expected: 'only the permissions that the task names',
      found: `${describeSubject(`User:${spec.user}`)} can also ${describeRequest(request)}`,
      ...findGrantSource(current, identity, request),
      slip: 'allowed',
    }
  );
}

function checkRole({ role }: PermissionSpec, world: LabCluster, possible: () => Formula): Finding | undefined {
  if (!role) return undefined;
  const { client } = world;
  const resource: string = `${role.namespace === undefined ? 'clusterroles' : 'roles'}.rbac.authorization.k8s.io`;
  const target = { ...role, resource };
  const object = client.find(resource, role.name, role.namespace);
  if (!object) return role.grants && missingObjectFinding(client, target);

  const actual = [{ rules: object.rules ?? [] }];
  const wanted = [{ rules: (role.grants ?? []).flatMap(toRules) }];
  const tolerated = { rules: (role.mayGrant ?? []).flatMap(toRules) };
  const expected = `${describeTarget(target)} allows exactly what the task names`;
  const missing = findUncovered(wanted, actual, possible);
  if (missing)
    return {
      expected,
      found: `it does not allow a subject to ${describeAction(missing)}`,
      missing: `the permission to ${describeAction(missing)}`,
      source: `its rules are ${formatFieldValue(object.rules ?? [], 2 * maxRuleLength)}`,
    };

  const excess = findUncovered(keepEffective(actual, world), [...wanted, tolerated], possible);
  if (!excess) return undefined;

  const source = `it has ${findAllowingRule({ rules: object.rules ?? [] }, excess)}`;
  return { expected, found: `it also allows a subject to ${describeAction(excess)}`, source, slip: 'allowed' };
}

export const needsRbacState = ({ mayGain, mayLose, mayHave }: PermissionSpec): boolean =>
  (mayGain ?? mayLose ?? mayHave) !== undefined;

/** Without `start`, gains and losses are unknown and are not reported. */
export function comparePermissions(spec: PermissionSpec, world: LabCluster, start: RbacState | undefined): Finding[] {
  let requests: Formula | undefined;
  const possible = (): Formula => (requests ??= possibleRequests(listResourceTypes(world)));
  const comparison = needsRbacState(spec)
    ? { spec, current: readRbacState(world, spec), start, possible, world }
    : undefined;
  return [
    (comparison && (checkGains(comparison) ?? checkHoldings(comparison))) ?? checkRole(spec, world, possible),
    comparison && checkLosses(comparison),
  ].filter((finding) => finding !== undefined);
}
