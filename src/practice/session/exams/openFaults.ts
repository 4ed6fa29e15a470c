// Attributes the lost points of an incident to the faults that the user has not repaired.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { listOpenFaults } from '../../diagnosis/incident/evidence.ts';
import type { Lab, PlannedFault } from '../../labs/index.ts';
import type { TaskRecord } from '../../progress/index.ts';
import type { SessionStore } from '../sessionStore.ts';

/** A fault without evidence may be repaired, or only hidden by another one, so its skills count as untested. */
export function describeOpenFaults(
  store: Pick<SessionStore, 'incidents'>,
  { incident }: Lab,
  state: ClusterState,
): Pick<TaskRecord, 'lostSkills' | 'untestedSkills'> {
  if (!incident?.faults[1]) return {};

  const listSkills = (faults: readonly PlannedFault[]): string[] => [
    ...new Set(faults.flatMap(({ id }) => store.incidents().faults.find((each) => each.id === id)?.skills ?? [])),
  ];
  const open = runCancelable(() => listOpenFaults(new Cluster(state, false), incident, workHostOf(state).name));
  const lostSkills = listSkills(open);
  const untestedSkills = listSkills(incident.faults).filter((skill) => !lostSkills.includes(skill));

  return lostSkills.length > 0 ? { lostSkills, untestedSkills } : {};
}
