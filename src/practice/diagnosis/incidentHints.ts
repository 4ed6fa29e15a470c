// Finds the fault of an incident that its hints follow: the first one of its solution whose evidence is still visible.

import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { withApi } from '../labs/incidents/health/observe.ts';
import {
  type CheckResult,
  type IncidentPlan,
  type Lab,
  type LabSnapshot,
  matchesOutput,
  type PlannedFault,
} from '../labs/index.ts';
import { scoreLab } from '../runner/score.ts';
import { runScriptOnHost } from '../runner/scripts/run.ts';
import { createLabWorld } from '../runner/world.ts';
import { tryScriptOnUserState } from '../terminal/scripts/userScript.ts';

/** How long a repair that was just made may take to bring back the API server. */
const apiRecoveryMs = 90_000;

/** Until a container in backoff restarts, its log shows a cause that may have been repaired, and not the next one. */
const longestBackoffMs = 300_000;

/** Returns the first fault in the order of the solution whose evidence is visible now. */
export const findVisibleFault = (cluster: Cluster, { faults }: IncidentPlan, host = 'base'): PlannedFault | undefined =>
  faults
    .toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))
    .find(({ evidence }) => matchesOutput(evidence, runScriptOnHost(cluster, host, evidence.run, longestBackoffMs)));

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
  const copy = openClusterCopy(cluster.state);
  copy.advance(copy.now + apiRecoveryMs);
  if (copy.transport) {
    deleteHistory(copy);
    copy.advance(copy.now + longestBackoffMs);
  }
  return copy;
}

/** Returns the first fault that is still present. The cluster is not modified. */
export const findOpenFault = (cluster: Cluster, plan: IncidentPlan, host = 'base'): PlannedFault | undefined =>
  findVisibleFault(awaitRepairs(cluster), plan, host);

/** A fault that another one hides is not listed. */
export function listOpenFaults(cluster: Cluster, plan: IncidentPlan, host: string): PlannedFault[] {
  const copy = awaitRepairs(cluster);
  return plan.faults.filter((fault) => findVisibleFault(copy, { ...plan, faults: [fault] }, host));
}

/** Returns false if the repair does not finish. */
export const repairFault = (state: ClusterState, { repair }: PlannedFault): boolean =>
  tryScriptOnUserState(new Cluster(state, false), repair);

/** Returns the fault that a workaround hides: the one whose own repair removes the first finding of a failed check. */
export function findHiddenFault(
  state: ClusterState,
  lab: Lab,
  before: LabSnapshot,
  failed: CheckResult,
): PlannedFault | undefined {
  const checks = lab.checks.filter(({ id }) => id === failed.id);
  return lab.incident?.faults.find((fault) => {
    const copy = openClusterCopy(state);
    if (!repairFault(copy.state, fault)) return false;

    const { results } = scoreLab({ ...lab, checks }, openClusterCopy(copy.state), before, () => undefined);
    return results.every(({ findings }) => findings.every(({ expected }) => expected !== failed.findings[0]?.expected));
  });
}
