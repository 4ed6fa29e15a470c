// Writes a Deployment's status: replica counts and the Progressing condition. Mirrors
// pkg/controller/deployment/progress.go.

import { deepEqual } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { conditionOf } from '../../apimachinery/conditions.ts';
import type { DeploymentCondition, DeploymentStatus } from '../../apis/types.ts';
import {
  type CalculatedStatus,
  calculateStatus,
  type DeploymentConditionUpdate,
  getProgressDeadline,
  hasProgressDeadline,
  isComplete,
  isProgressing,
  setCondition,
  withoutCondition,
} from './conditions.ts';
import type { DeploymentRollout } from './rollout.ts';

/** Writes the status without evaluating progress. Used while the Deployment is paused, scaling or being deleted. */
export function writeReplicaCounts(rollout: DeploymentRollout): void {
  writeStatus(rollout, calculateStatus(rollout));
}

/** Writes the status including progress. Returns when to requeue to check the progress deadline. */
export function writeRolloutStatus(rollout: DeploymentRollout): RequeueAt {
  const { deployment, context } = rollout;
  const status = calculateStatus(rollout);
  const done =
    (status.replicas ?? 0) === (status.updatedReplicas ?? 0) &&
    conditionOf(deployment, 'Progressing')?.reason === 'NewReplicaSetAvailable';
  if (!hasProgressDeadline(deployment)) status.conditions = withoutCondition(status.conditions, 'Progressing');
  else if (!done) status.conditions = updateProgressingCondition(rollout, status);

  const failure = replicaFailure(rollout);
  status.conditions = failure
    ? setCondition(status.conditions, failure, context.now)
    : withoutCondition(status.conditions, 'ReplicaFailure');

  writeStatus(rollout, status);
  const deadline = isComplete(deployment, status) ? undefined : getProgressDeadline(deployment, status, context);

  // Requeue one second after the deadline, because timestamps are truncated to seconds.
  return deadline === undefined ? undefined : Math.max(deadline + 1000, context.now + 1000);
}

function updateProgressingCondition(rollout: DeploymentRollout, status: CalculatedStatus): DeploymentCondition[] {
  const { deployment, newSet, context } = rollout;
  const subject = newSet ? `ReplicaSet "${newSet.metadata.name}"` : `Deployment "${deployment.metadata.name}"`;
  const current = conditionOf(deployment, 'Progressing');
  const next = (condition: 'True' | 'False', reason: string, message: string): DeploymentConditionUpdate => ({
    type: 'Progressing',
    status: condition,
    reason,
    message: `${subject} ${message}`,
  });
  if (isComplete(deployment, status))
    return setCondition(
      status.conditions,
      next('True', 'NewReplicaSetAvailable', 'has successfully progressed.'),
      context.now,
    );

  if (isProgressing(deployment.status, status)) {
    const transition = current?.status === 'True' ? current.lastTransitionTime : undefined;
    // Any progress resets the deadline, so the condition is replaced even if its status and reason are unchanged.
    return setCondition(
      withoutCondition(status.conditions, 'Progressing'),
      next('True', 'ReplicaSetUpdated', 'is progressing.'),
      context.now,
      transition,
    );
  }

  const deadline = getProgressDeadline(deployment, status, context);
  const late = current?.reason === 'ProgressDeadlineExceeded' || (deadline !== undefined && deadline < context.now);
  return late
    ? setCondition(
        status.conditions,
        next('False', 'ProgressDeadlineExceeded', 'has timed out progressing.'),
        context.now,
      )
    : status.conditions;
}

/** Returns the ReplicaFailure condition of the new ReplicaSet, or else of any other. */
function replicaFailure({ newSet, all }: DeploymentRollout): DeploymentConditionUpdate | undefined {
  for (const set of newSet ? [newSet, ...all] : all) {
    const failure = conditionOf(set, 'ReplicaFailure');
    if (failure)
      return { type: 'ReplicaFailure', status: failure.status, reason: failure.reason, message: failure.message };
  }
  return undefined;
}

function writeStatus(rollout: DeploymentRollout, status: DeploymentStatus): void {
  if (deepEqual(status, rollout.deployment.status)) return;
  rollout.deployment = rollout.context.client.updateStatus('deployments.apps', rollout.deployment, (draft) => {
    draft.status = status;
  });
}
