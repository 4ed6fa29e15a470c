// Compares permissions and allowed traffic with the healthy cluster. What a fault itself allowed may remain.

import type { Finding } from '../../../checks/kind.ts';
import { findExcess, listGrants, type SubjectGrant } from '../../../checks/permissions/compare.ts';
import { keepEffective } from '../../../checks/permissions/effective.ts';
import { describeRequest, possibleRequests } from '../../../checks/permissions/requests.ts';
import { type RbacState, readRbacState } from '../../../checks/permissions/state.ts';
import { describeSubject } from '../../../checks/permissions/subjects.ts';
import { listResourceTypes } from '../../../checks/resourceTypes.ts';
import { allOf, type Formula, isOneOf, not } from '../../../checks/sets/formula.ts';
import {
  labelsAt,
  listViolations,
  readTrafficEnvironment,
  reportViolation,
  type TrafficBaseline,
} from '../../../checks/traffic/compare.ts';
import { allowedConnections } from '../../../checks/traffic/policies.ts';
import type { TrafficFlow } from '../../../checks/traffic/spec.ts';
import type { LabCluster } from '../../../labCluster.ts';

export const readPermissions = (world: LabCluster): RbacState => readRbacState(world, {});

const readVerbs = ['get', 'list', 'watch'];

/** The read verbs are usually granted together, and reveal the same data. */
const withAllReadVerbs = (grant: SubjectGrant): SubjectGrant => ({
  ...grant,
  rules: grant.rules.map((rule) => (rule.verbs.includes('list') ? { ...rule, verbs: readVerbs } : rule)),
});

export function comparePermissions(world: LabCluster, namespace: string, earlier: readonly RbacState[]): Finding[] {
  const current = keepEffective(listGrants(readPermissions(world)), world);
  const known = keepEffective(earlier.flatMap(listGrants), world);
  const needed = [...known, ...known.filter((grant) => grant.namespace === namespace).map(withAllReadVerbs)];
  let requests: Formula | undefined;
  const possible = (): Formula => (requests ??= possibleRequests(listResourceTypes(world)));
  const excess = findExcess(current, needed, possible);
  if (!excess) return [];

  // The core group gives the most familiar examples.
  const { subject, request } = findExcess(current, needed, () => allOf(possible(), isOneOf('group', ['']))) ?? excess;
  const found = `${describeSubject(subject)} can also ${describeRequest(request)}`;
  return [{ expected: 'only the permissions of the healthy cluster', found, slip: 'allowed' }];
}

/** Only existing namespaces are compared, so that a policy may select one of them by any label. */
export function compareAllowedTraffic(
  world: LabCluster,
  intended: TrafficBaseline,
  broken: TrafficBaseline,
  tolerate: readonly TrafficFlow[],
): Finding[] {
  const current = readTrafficEnvironment(world);
  const existing = [null, ...current.namespaces.keys()];
  const isNew = allOf(
    isOneOf('from.namespace', existing),
    isOneOf('to.namespace', existing),
    not(allowedConnections({ ...current, policies: broken.policies, namespaces: labelsAt(broken, current) })),
  );
  return listViolations({ keep: [{}], tolerate: [...tolerate] }, current, intended)
    .filter(({ kind }) => kind === 'excess')
    .flatMap(({ kind, connections }) => reportViolation({ kind, connections: allOf(connections, isNew) }, current))
    .map(({ found }) => ({ expected: 'NetworkPolicies allow only the traffic that is needed', found }));
}
