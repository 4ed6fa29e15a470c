// Finds the fault of an incident that its hints follow: the lowest one whose evidence is still visible.
import { Cluster } from '#cluster/index.ts';
import { type IncidentPlan, matchesOutput, type PlannedFault } from '../labs/index.ts';
import { runScriptOnHost } from '../runner/scripts/run.ts';
import { copyClusterState } from '#cluster/copy.ts';

/** How long a repair that was just made may take to bring back the API server. */
const apiRecoveryMs = 90_000;

/** Until a container in backoff restarts, its log shows a cause that may have been repaired, and not the next one. */
const longestBackoffMs = 300_000;

/** Returns the first fault in the order of diagnosis whose evidence is visible now. */
export const findVisibleFault = (cluster: Cluster, { faults }: IncidentPlan, host = 'base'): PlannedFault | undefined =>
  faults.find(({ evidence }) => matchesOutput(evidence, runScriptOnHost(cluster, host, evidence.run)));

/** Returns the first fault that is still present once repairs have taken effect. The cluster is not modified. */
export function findOpenFault(cluster: Cluster, plan: IncidentPlan, host = 'base'): PlannedFault | undefined {
  const copy = new Cluster(copyClusterState(cluster.state), false);
  copy.advance(copy.now + apiRecoveryMs);
  if (copy.transport) copy.advance(copy.now + longestBackoffMs);
  return findVisibleFault(copy, plan, host);
}
