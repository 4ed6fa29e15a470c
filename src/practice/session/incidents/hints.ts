// Hints for an incident. They follow the lowest fault whose evidence is still visible.
import { runCancelable } from '#lib/sim/index.ts';
import { Cluster } from '#cluster/index.ts';
import { type IncidentPlan, matchesOutput, type PlannedFault } from '../../labs/index.ts';
import { runScriptOnHost } from '../scripts/run.ts';
import type { SessionStore } from '../sessionStore.ts';
import { listSymptomHints } from '../why/hints.ts';
import { copyClusterState } from '../world.ts';

/** How long a repair that was just made may take to bring back the API server. */
const apiRecoveryMs = 90_000;

/** Until a container in backoff restarts, its log shows a cause that may have been repaired, and not the next one. */
const longestBackoffMs = 300_000;

const noEvidenceHint =
  'The evidence of the original causes is gone. Check your work: if something still fails, look for Pods that need to be restarted, and for side effects of your own changes.';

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

/** Returns the hints of the open fault, or else those for what the user's own changes have broken. */
export function listIncidentHints(store: SessionStore, plan: IncidentPlan): readonly string[] {
  const fault = store.withCluster((cluster) => runCancelable(() => findOpenFault(cluster, plan)));
  return fault?.hints ?? [noEvidenceHint, ...listSymptomHints(store)];
}
