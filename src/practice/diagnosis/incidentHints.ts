// Finds the fault of an incident that its hints follow: the lowest one whose evidence is still visible.

import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster } from '#cluster/index.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { withApi } from '../labs/incidents/health/observe.ts';
import { type IncidentPlan, matchesOutput, type PlannedFault } from '../labs/index.ts';
import { runScriptOnHost } from '../runner/scripts/run.ts';
import { createLabWorld } from '../runner/world.ts';

/** How long a repair that was just made may take to bring back the API server. */
const apiRecoveryMs = 90_000;

/** Until a container in backoff restarts, its log shows a cause that may have been repaired, and not the next one. */
const longestBackoffMs = 300_000;

/** Returns the first fault in the order of diagnosis whose evidence is visible now. */
export const findVisibleFault = (cluster: Cluster, { faults }: IncidentPlan, host = 'base'): PlannedFault | undefined =>
  faults.find(({ evidence }) => matchesOutput(evidence, runScriptOnHost(cluster, host, evidence.run)));

/** An evicted Pod keeps the log and the status of a fault after its repair. */
function deleteReplacedPods(copy: Cluster): void {
  withApi(() => {
    const { client } = createLabWorld(copy);
    for (const { metadata } of client.list('pods').filter(isPodTerminal))
      if (metadata.ownerReferences?.some(({ kind }) => kind === 'ReplicaSet'))
        client.delete('pods', metadata.name, metadata.namespace);
    return [];
  });
}

/** Returns the first fault that is still present once repairs have taken effect. The cluster is not modified. */
export function findOpenFault(cluster: Cluster, plan: IncidentPlan, host = 'base'): PlannedFault | undefined {
  const copy = openClusterCopy(cluster.state);
  copy.advance(copy.now + apiRecoveryMs);
  if (copy.transport) {
    deleteReplacedPods(copy);
    copy.advance(copy.now + longestBackoffMs);
  }
  return findVisibleFault(copy, plan, host);
}
