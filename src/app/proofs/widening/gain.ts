// Decides whether a widened object really grants more. An addition can be redundant, or be blocked by another policy.
import { findExcess, listGrants, type SubjectGrant } from '#practice/labs/checks/permissions/compare.ts';
import { describeRequest, possibleRequests } from '#practice/labs/checks/permissions/requests.ts';
import { readRbacState } from '#practice/labs/checks/permissions/state.ts';
import { describeSubject } from '#practice/labs/checks/permissions/subjects.ts';
import { listResourceTypes } from '#practice/labs/checks/resourceTypes.ts';
import { compareTraffic, readTrafficBaseline, readTrafficEnvironment } from '#practice/labs/checks/traffic/compare.ts';
import type { LabCluster } from '#practice/labs/index.ts';
import type { Widening } from './lists.ts';

/** Stands for whoever is later bound to a role that has no binding yet. */
const futureSubject = 'a subject of the role';

function readGrants(world: LabCluster, { resource, kind, name, namespace }: Widening): SubjectGrant[] {
  const state = readRbacState(world, {});
  if (kind.endsWith('Binding') || state.roles[`${namespace ?? ''}/${name}`]) return listGrants(state);
  return [{ subject: futureSubject, namespace, rules: world.client.get(resource, name, namespace).rules ?? [] }];
}

/** Describes one connection or request that only `widened` allows. Returns undefined if there is none. */
export function describeGain(widening: Widening, solved: LabCluster, widened: LabCluster): string | undefined {
  if (widening.kind === 'NetworkPolicy')
    return compareTraffic({ keep: [{}] }, readTrafficEnvironment(widened), readTrafficBaseline(solved))[0]?.found;
  const possible = possibleRequests(listResourceTypes(widened));
  const excess = findExcess(readGrants(widened, widening), readGrants(solved, widening), () => possible);
  return excess && `${describeSubject(excess.subject)} can also ${describeRequest(excess.request)}`;
}
