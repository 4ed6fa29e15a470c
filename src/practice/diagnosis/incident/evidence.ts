// Finds the faults of an incident whose evidence is still visible.

import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { withApi } from '../../labs/incidents/health/observe.ts';
import type { ExpectedOutput } from '../../labs/incidents/types.ts';
import { type IncidentPlan, matchesOutput, type PlannedFault } from '../../labs/index.ts';
import { pauseClientLoops } from '../../runner/clientLoops.ts';
import { runScriptOnHost } from '../../runner/scripts/run.ts';
import { createLabWorld } from '../../runner/world.ts';
import { tryScriptOnUserState } from '../../terminal/scripts/userScript.ts';

type PlannedFaults = Pick<IncidentPlan, 'faults'>;

/** How long a repair that was just made may take to bring back the API server. */
const apiRecoveryMs = 90_000;

/** Until a container in backoff restarts, its log shows a cause that may have been repaired, and not the next one. */
const longestBackoffMs = 300_000;

/** Returns the faults in the order of the solution. */
export const sortFaults = (faults: readonly PlannedFault[]): PlannedFault[] =>
  faults.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0));

function showsEvidence(cluster: Cluster, { evidence }: PlannedFault, host: string): boolean {
  const matches = (expected: ExpectedOutput): boolean =>
    matchesOutput(expected, runScriptOnHost(cluster, host, expected.run, longestBackoffMs));
  return matches(evidence) && !(evidence.unless && matches(evidence.unless));
}

/** Returns the first fault in the order of the solution whose evidence is visible now. */
export const findVisibleFault = (
  cluster: Cluster,
  { faults }: PlannedFaults,
  host = 'base',
): PlannedFault | undefined => sortFaults(faults).find((fault) => showsEvidence(cluster, fault, host));

/** Events and evicted Pods keep the evidence of a fault after its repair. An open fault produces it again. */
function deleteHistory(copy: Cluster): void {
  withApi(() => {
    const { client } = createLabWorld(copy);
    for (const { metadata } of client.list('events', { fieldSelector: 'type=Warning' }))
      client.delete('events', metadata.name, metadata.namespace);
    for (const { metadata } of client.list('pods').filter(isPodTerminal))
      if (metadata.ownerReferences?.some(({ kind }) => kind === 'ReplicaSet'))
        client.delete('pods', metadata.name, metadata.namespace);
    return [];
  });
}

/** Returns a copy on which the user's repairs have taken effect. */
function awaitRepairs(cluster: Cluster): Cluster {
  const copy = openClusterCopy(pauseClientLoops(cluster.state));
  copy.advance(copy.now + apiRecoveryMs);
  if (copy.transport) {
    deleteHistory(copy);
    copy.advance(copy.now + longestBackoffMs);
  }
  return copy;
}

/** Returns a function that reports whether a fault is still present. Another fault can hide it. The cluster is not modified. */
export function openEvidence(cluster: Cluster, host: string): (fault: PlannedFault) => boolean {
  const known = new Map<PlannedFault, boolean>();
  let copy: Cluster | undefined;
  return (fault) =>
    known.getOrInsertComputed(fault, () => {
      copy ??= awaitRepairs(cluster);
      return showsEvidence(copy, fault, host);
    });
}

export const findOpenFault = (cluster: Cluster, { faults }: PlannedFaults, host = 'base'): PlannedFault | undefined =>
  sortFaults(faults).find(openEvidence(cluster, host));

export const listOpenFaults = (cluster: Cluster, { faults }: PlannedFaults, host: string): PlannedFault[] =>
  faults.filter(openEvidence(cluster, host));

/** Returns false if the repair does not finish. */
export const repairFault = (state: ClusterState, { repair }: PlannedFault): boolean =>
  tryScriptOnUserState(new Cluster(state, false), repair);
