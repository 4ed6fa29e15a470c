// Pure functions that compute each ReplicaSet's replica count during a rollout. Mirrors parts of
// pkg/controller/deployment/util/deployment_util.go.

import { parseTime } from '#lib/json.ts';
import { scaledValue } from '../../apimachinery/intOrString.ts';
import type { Deployment, DeploymentStrategy, NewObject, ReplicaSet } from '../../apis/types.ts';

export const desiredReplicasAnnotation = 'deployment.kubernetes.io/desired-replicas';
export const maxReplicasAnnotation = 'deployment.kubernetes.io/max-replicas';

export const isRolling = (deployment: Deployment): boolean => deployment.spec.strategy?.type === 'RollingUpdate';
export const replicasOf = (object: Deployment | NewObject<ReplicaSet>): number => object.spec.replicas ?? 0;
export const sumReplicaSets = <T>(sets: readonly T[], of: (set: T) => number | undefined): number =>
  sets.reduce((total, set) => total + (of(set) ?? 0), 0);
export const totalReplicas = (sets: readonly NewObject<ReplicaSet>[]): number => sumReplicaSets(sets, replicasOf);
export const totalAvailable = (sets: readonly ReplicaSet[]): number =>
  sumReplicaSets(sets, (set) => set.status?.availableReplicas);

/**
 * Resolves maxSurge (rounded up) and maxUnavailable (rounded down). If both are 0, one Pod may be unavailable so that
 * the rollout can proceed.
 */
export function resolveFenceposts(
  strategy: DeploymentStrategy | undefined,
  replicas: number,
): { surge: number; unavailable: number } {
  const surge = scaledValue(strategy?.rollingUpdate?.maxSurge ?? 0, replicas, true);
  const unavailable = scaledValue(strategy?.rollingUpdate?.maxUnavailable ?? 0, replicas, false);
  return surge === 0 && unavailable === 0 ? { surge, unavailable: 1 } : { surge, unavailable };
}

export const maxSurge = (deployment: Deployment): number =>
  isRolling(deployment) ? resolveFenceposts(deployment.spec.strategy, replicasOf(deployment)).surge : 0;

export function maxUnavailable(deployment: Deployment): number {
  const replicas = replicasOf(deployment);
  if (!isRolling(deployment) || replicas === 0) return 0;
  return Math.min(resolveFenceposts(deployment.spec.strategy, replicas).unavailable, replicas);
}

/** Returns the replica count that the new ReplicaSet should have now, given `all` ReplicaSets. */
export function computeNewReplicaSetSize(
  deployment: Deployment,
  all: readonly NewObject<ReplicaSet>[],
  newSet: NewObject<ReplicaSet>,
): number {
  const desired = replicasOf(deployment);
  if (!isRolling(deployment)) return desired;
  const headroom = desired + maxSurge(deployment) - totalReplicas(all);
  if (headroom <= 0) return replicasOf(newSet);
  return replicasOf(newSet) + Math.min(headroom, desired - replicasOf(newSet));
}

/**
 * Returns how many old Pods can be removed while keeping minimum availability. New Pods count only once they are
 * available.
 */
export function countRemovableOldReplicas(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  newSet: ReplicaSet,
): number {
  const atLeast = replicasOf(deployment) - maxUnavailable(deployment);
  const newUnavailable = replicasOf(newSet) - (newSet.status?.availableReplicas ?? 0);
  return totalReplicas(all) - atLeast - newUnavailable;
}

export const byCreation = (a: ReplicaSet, b: ReplicaSet): number =>
  parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp) ||
  (a.metadata.name < b.metadata.name ? -1 : 1);

/** Proportional scaling: distributes a replica change made during a rollout across the active ReplicaSets. */
export function computeProportionalSizes(
  deployment: Deployment,
  active: readonly ReplicaSet[],
): Map<ReplicaSet, number> {
  const desired = replicasOf(deployment);
  const allowed = desired > 0 ? desired + maxSurge(deployment) : 0;
  const toAdd = allowed - totalReplicas(active);

  // Largest first. Ties go to the newest when scaling up and to the oldest when scaling down.
  const sets = [...active].sort(
    (a, b) => replicasOf(b) - replicasOf(a) || (toAdd > 0 ? byCreation(b, a) : byCreation(a, b)),
  );
  const sizes = new Map<ReplicaSet, number>();
  let added = 0;
  for (const set of sets) {
    const share = toAdd === 0 ? 0 : getProportion(deployment, set, toAdd, added);
    sizes.set(set, replicasOf(set) + share);
    added += share;
  }

  const [first] = sets;
  if (first && toAdd !== 0) sizes.set(first, Math.max(0, (sizes.get(first) ?? 0) + toAdd - added));
  return sizes;
}

function getProportion(deployment: Deployment, set: ReplicaSet, toAdd: number, added: number): number {
  if (replicasOf(set) === 0 || toAdd === added) return 0;
  const fraction = fractionOf(deployment, set);
  return toAdd > 0 ? Math.min(fraction, toAdd - added) : Math.max(fraction, toAdd - added);
}

/** Returns the replica change that preserves the ReplicaSet's share of the Deployment's previous maximum. */
function fractionOf(deployment: Deployment, set: ReplicaSet): number {
  const desired = replicasOf(deployment);
  if (desired === 0) return -replicasOf(set);
  const before = Number(set.metadata.annotations?.[maxReplicasAnnotation]) || deployment.status?.replicas;
  if (!before) return 0;
  return Math.round((replicasOf(set) * (desired + maxSurge(deployment))) / before) - replicasOf(set);
}
