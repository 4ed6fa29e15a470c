// Deployment conditions, and the status computed from the Deployment's ReplicaSets.

import { parseTime } from '#lib/json.ts';
import { afterAwakeTime, type Instant, type SleepHistory } from '#lib/sim/index.ts';
import { conditionOf } from '../../apimachinery/conditions.ts';
import { formatTime } from '../../apimachinery/object.ts';
import type { Deployment, DeploymentCondition, DeploymentStatus } from '../../apis/types.ts';
import { withoutZeros } from '../shared/status.ts';
import { maxUnavailable, replicasOf, sumReplicaSets, totalAvailable, totalReplicas } from './replicaCounts.ts';
import type { DeploymentRollout } from './rollout.ts';

export type CalculatedStatus = DeploymentStatus & { conditions: DeploymentCondition[] };
type ReplicaCountField = 'replicas' | 'updatedReplicas' | 'readyReplicas' | 'availableReplicas';

export interface DeploymentConditionUpdate {
  type: 'Progressing' | 'Available' | 'ReplicaFailure';
  status: DeploymentCondition['status'];
  reason: string | undefined;
  message: string | undefined;
}

const noDeadline = 2_147_483_647;
export const hasProgressDeadline = (deployment: Deployment): boolean =>
  deployment.spec.progressDeadlineSeconds !== undefined && deployment.spec.progressDeadlineSeconds !== noDeadline;

/**
 * Returns the conditions with `next` appended in place of the one of the same type. They are unchanged if its status
 * and reason are the same.
 */
export function setCondition(
  conditions: readonly DeploymentCondition[],
  next: DeploymentConditionUpdate,
  now: Instant,
  transition?: string | null,
): DeploymentCondition[] {
  const known = conditions.find((c) => c.type === next.type);
  if (known && known.status === next.status && known.reason === next.reason) return [...conditions];
  const time = formatTime(now);
  const lastTransitionTime = transition ?? (known?.status === next.status ? known.lastTransitionTime : time);
  return [
    ...withoutCondition(conditions, next.type),
    {
      type: next.type,
      status: next.status,
      lastUpdateTime: time,
      lastTransitionTime,
      reason: next.reason,
      message: next.message,
    },
  ];
}

export const withoutCondition = (conditions: readonly DeploymentCondition[], type: string): DeploymentCondition[] =>
  conditions.filter((c) => c.type !== type);

/** Computes the replica counts and the Available condition. */
export function calculateStatus(rollout: DeploymentRollout): CalculatedStatus {
  const { deployment, all, newSet, context } = rollout;
  const available = totalAvailable(all);
  const enough = available >= replicasOf(deployment) - maxUnavailable(deployment);
  const condition: DeploymentConditionUpdate = enough
    ? {
        type: 'Available',
        status: 'True',
        reason: 'MinimumReplicasAvailable',
        message: 'Deployment has minimum availability.',
      }
    : {
        type: 'Available',
        status: 'False',
        reason: 'MinimumReplicasUnavailable',
        message: 'Deployment does not have minimum availability.',
      };
  return {
    ...withoutZeros({
      observedGeneration: deployment.metadata.generation,
      replicas: sumReplicaSets(all, (set) => set.status?.replicas),
      updatedReplicas: newSet?.status?.replicas,
      readyReplicas: sumReplicaSets(all, (set) => set.status?.readyReplicas),
      availableReplicas: available,
      unavailableReplicas: Math.max(0, totalReplicas(all) - available),
    }),
    ...(deployment.status?.collisionCount ? { collisionCount: deployment.status.collisionCount } : {}),
    terminatingReplicas: sumReplicaSets(all, (set) => set.status?.terminatingReplicas),
    conditions: setCondition(deployment.status?.conditions ?? [], condition, context.now),
  };
}

export function isComplete(deployment: Deployment, status: DeploymentStatus): boolean {
  const desired = replicasOf(deployment);
  return (
    (status.updatedReplicas ?? 0) === desired &&
    (status.replicas ?? 0) === desired &&
    (status.availableReplicas ?? 0) === desired &&
    (status.observedGeneration ?? 0) >= (deployment.metadata.generation ?? 0)
  );
}

/** Whether the new status shows progress compared with the old one. */
export function isProgressing(old: DeploymentStatus | undefined, status: DeploymentStatus): boolean {
  const n = (s: DeploymentStatus | undefined, field: ReplicaCountField): number => s?.[field] ?? 0;
  const oldReplicas = (s: DeploymentStatus | undefined): number => n(s, 'replicas') - n(s, 'updatedReplicas');
  return (
    n(status, 'updatedReplicas') > n(old, 'updatedReplicas') ||
    oldReplicas(status) < oldReplicas(old) ||
    n(status, 'readyReplicas') > n(old, 'readyReplicas') ||
    n(status, 'availableReplicas') > n(old, 'availableReplicas')
  );
}

/** Returns the progress deadline, or undefined if none applies, the rollout is complete or it has already timed out. */
export function getProgressDeadline(
  deployment: Deployment,
  status: DeploymentStatus,
  sleeper: SleepHistory,
): Instant | undefined {
  const condition = conditionOf({ ...deployment, status }, 'Progressing');
  if (
    !hasProgressDeadline(deployment) ||
    !condition ||
    condition.reason === 'NewReplicaSetAvailable' ||
    condition.reason === 'ProgressDeadlineExceeded'
  )
    return undefined;
  return afterAwakeTime(sleeper, parseTime(condition.lastUpdateTime), deployment.spec.progressDeadlineSeconds! * 1000);
}
