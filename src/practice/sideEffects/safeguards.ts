// Finds the safeguards that have been turned off since the start of a task, with the comparisons of incidents.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { describeSubject, toSubjectKey } from '../labs/checks/permissions/subjects.ts';
import { compareComponents, readComponentBaseline } from '../labs/incidents/health/safeguards/components.ts';
import { compareFileModes, readFileModeBaseline } from '../labs/incidents/health/safeguards/fileModes.ts';
import { checkKubeconfigs } from '../labs/incidents/health/safeguards/kubeconfigs.ts';
import { createLabWorld } from '../runner/world.ts';
import type { SideEffect } from './types.ts';

const everyone = /^(Group:system:((un)?authenticated|serviceaccounts)|User:system:anonymous)$/;

const allowsEverything = ({ apiGroups, resources, verbs }: Json): boolean =>
  [apiGroups, resources, verbs].every((list) => list?.includes('*'));

/**
 * Lists the bindings that apply to everyone, or allow everything. An incident reports any new permission, but correct
 * answers to a lab can install other roles than its solution does.
 */
function listBroadAccess(state: ClusterState): SideEffect[] {
  const unlimited = listStoredObjects(state, 'ClusterRole').filter(({ rules }) => rules?.some(allowsEverything));
  return listStoredObjects(state, 'ClusterRoleBinding').flatMap(({ metadata, roleRef, subjects }) => {
    const isUnlimited = unlimited.some((role) => role.metadata.name === roleRef.name);
    const keys: string[] = (subjects ?? []).map((subject: Json) => toSubjectKey(subject));
    return keys
      .filter((key) => isUnlimited || everyone.test(key))
      .map(
        (key): SideEffect => ({
          kind: 'access',
          params: { subject: describeSubject(key), role: roleRef.name },
          command: `kubectl describe clusterrolebinding ${quoteWord(metadata.name)}`,
        }),
      );
  });
}

export function findWeakenedSafeguards(start: Cluster, copy: Cluster): SideEffect[] {
  const before = createLabWorld(start);
  const world = createLabWorld(copy);
  const findings = [
    ...compareComponents(world, readComponentBaseline(before)),
    ...(copy.transport ? checkKubeconfigs(world) : []),
    ...compareFileModes(world, readFileModeBaseline(before)),
  ];
  const known = listBroadAccess(start.state);
  return [
    ...listBroadAccess(copy.state).filter(({ params }) => !known.some((each) => deepEqual(each.params, params))),
    ...findings.map(
      ({ expected, found, command }): SideEffect => ({
        kind: 'safeguard',
        params: { subject: expected, found },
        command,
      }),
    ),
  ];
}
