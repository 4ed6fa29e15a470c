// Finds the programs that still run with what the user has replaced at the place of a fault.
import type { ClusterState } from '#cluster/index.ts';
import { findWriter } from '../blame/writers.ts';
import type { Difference, Restart } from '../compare/difference.ts';
import { findFile, findHost } from '../files.ts';
import { listPodsByOwner, listReaders } from '../search/restarts.ts';
import { needsReload } from '../text/states.ts';
import type { Work } from '../types.ts';

/** The states around the solution's repair of the fault. */
interface RepairStates {
  before: ClusterState;
  after: ClusterState;
}

function listStaleUnits(state: ClusterState, { before, after }: RepairStates, change: Difference): Restart[] {
  const [host, broken, repaired] = [state, before, after].map((each) => findHost(each, change.host));
  const writtenAt = findFile(state, change)?.at ?? 0;
  if (!host) return [];

  return Object.entries(host.units).flatMap(([subject, { active, since = 0 }]): Restart[] => {
    const isRestartedBySolution = broken?.units[subject]?.since !== repaired?.units[subject]?.since;
    const isUnchanged = since === broken?.units[subject]?.since;
    const isStale = since < writtenAt || (isUnchanged && !writtenAt) || needsReload(host, subject);
    return isRestartedBySolution && active === 'active' && isStale
      ? [{ type: 'restart', method: 'unit', host: host.name, subject }]
      : [];
  });
}

function listStalePods(work: Work, { before, after }: RepairStates, change: Difference): Restart[] {
  const readers = listReaders(work.state, change);
  const earlier = readers.length > 0 && findWriter(work, change)?.loadBefore();
  if (!earlier) return [];

  const [broken, repaired, old, present] = [before, after, earlier, work.state].map(listPodsByOwner);
  return readers.filter(
    ({ subject }) => broken?.get(subject) !== repaired?.get(subject) && old?.get(subject) === present?.get(subject),
  );
}

/** `changes` are those of the user's at the fault's places. Only what the solution restarts is listed. */
export function listMissingRestarts(work: Work, repair: RepairStates, changes: readonly Difference[]): Restart[] {
  const restarts = changes.flatMap((change) => {
    if (change.host === undefined) return listStalePods(work, repair, change);
    return change.subject.startsWith('/') ? listStaleUnits(work.state, repair, change) : [];
  });
  return [...new Map(restarts.map((each) => [`${each.host} ${each.subject}`, each])).values()];
}
