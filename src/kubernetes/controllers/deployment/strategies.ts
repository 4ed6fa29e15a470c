// The RollingUpdate and Recreate strategies. Mirrors rolling.go and recreate.go in pkg/controller/deployment.

import type { RequeueAt } from '#lib/sim/index.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { ReplicaSet } from '../../apis/types.ts';
import { isComplete } from './conditions.ts';
import {
  byCreation,
  computeNewReplicaSetSize,
  countRemovableOldReplicas,
  maxUnavailable,
  replicasOf,
  totalAvailable,
  totalReplicas,
} from './replicaCounts.ts';
import { revisionOf, syncRevision } from './revision.ts';
import type { DeploymentRollout } from './rollout.ts';
import { writeRolloutStatus } from './status.ts';

export function rolloutRolling(rollout: DeploymentRollout): RequeueAt {
  syncRevision(rollout, true);
  if (scaleNewReplicaSet(rollout) || scaleDownOldReplicaSets(rollout)) return writeRolloutStatus(rollout);
  if (isComplete(rollout.deployment, rollout.deployment.status ?? {})) cleanUpOldReplicaSets(rollout);
  return writeRolloutStatus(rollout);
}

export function rolloutRecreate(rollout: DeploymentRollout): RequeueAt {
  syncRevision(rollout, false);
  const shrunk = rollout.oldSets.filter((set) => replicasOf(set) > 0).map((set) => rollout.scale(set, 0));
  if (shrunk.length > 0 || oldPodsLeft(rollout)) return writeRolloutStatus(rollout);
  if (!rollout.newSet) syncRevision(rollout, true);
  if (rollout.newSet && replicasOf(rollout.newSet) !== replicasOf(rollout.deployment))
    rollout.scale(rollout.newSet, replicasOf(rollout.deployment));
  if (isComplete(rollout.deployment, rollout.deployment.status ?? {})) cleanUpOldReplicaSets(rollout);
  return writeRolloutStatus(rollout);
}

const oldPodsLeft = (rollout: DeploymentRollout): boolean =>
  rollout.oldSets.some((set) => rollout.podsOf(set).some((pod) => !isPodTerminal(pod)));

function scaleNewReplicaSet(rollout: DeploymentRollout): boolean {
  const { newSet, deployment } = rollout;
  if (!newSet) return false;
  const desired = replicasOf(deployment);
  if (replicasOf(newSet) === desired) return false;
  return rollout.scale(
    newSet,
    replicasOf(newSet) > desired ? desired : computeNewReplicaSetSize(deployment, rollout.all, newSet),
  );
}

function scaleDownOldReplicaSets(rollout: DeploymentRollout): boolean {
  const { newSet, deployment } = rollout;
  if (!newSet || totalReplicas(rollout.oldSets) === 0) return false;
  const removable = countRemovableOldReplicas(deployment, rollout.all, newSet);
  if (removable <= 0) return false;
  const removed = removeUnhealthy(rollout, removable);
  return removed + removeHealthy(rollout) > 0;
}

const activeOld = (rollout: DeploymentRollout): ReplicaSet[] =>
  rollout.oldSets.filter((set) => replicasOf(set) > 0).sort(byCreation);

/** Scales down unavailable old replicas first, since that does not reduce availability. */
function removeUnhealthy(rollout: DeploymentRollout, most: number): number {
  let removed = 0;
  for (const set of activeOld(rollout)) {
    const count = Math.min(most - removed, replicasOf(set) - (set.status?.availableReplicas ?? 0));
    if (count <= 0) continue;
    rollout.scale(set, replicasOf(set) - count);
    removed += count;
  }
  return removed;
}

function removeHealthy(rollout: DeploymentRollout): number {
  const { deployment } = rollout;
  const spare = totalAvailable(rollout.all) - (replicasOf(deployment) - maxUnavailable(deployment));
  let removed = 0;
  for (const set of activeOld(rollout)) {
    const count = Math.min(replicasOf(set), spare - removed);
    if (count <= 0) break;
    rollout.scale(set, replicasOf(set) - count);
    removed += count;
  }
  return removed;
}

/** Deletes old ReplicaSets beyond revisionHistoryLimit, oldest revision first. */
export function cleanUpOldReplicaSets(rollout: DeploymentRollout): void {
  const limit = rollout.deployment.spec.revisionHistoryLimit;
  if (limit === undefined || limit === 2_147_483_647) return;
  const old = rollout.oldSets
    .filter((set) => !set.metadata.deletionTimestamp)
    .sort((a, b) => revisionOf(a) - revisionOf(b));
  for (const set of old.slice(0, Math.max(0, old.length - limit))) {
    if (
      set.status?.replicas ||
      replicasOf(set) > 0 ||
      (set.metadata.generation ?? 0) > (set.status?.observedGeneration ?? 0)
    )
      continue;
    rollout.context.client.delete('replicasets.apps', set.metadata.name, set.metadata.namespace);
  }
}
