// Ranks Pods for deletion on scale-down. Mirrors ActivePodsWithRanks in pkg/controller/controller_utils.go.

import { parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { conditionOf, isReady } from '../../apimachinery/conditions.ts';
import { controllerOf } from '../../apimachinery/object.ts';
import type { Pod, ReplicaSet, ReplicationController } from '../../apis/types.ts';

const deletionCost = 'controller.kubernetes.io/pod-deletion-cost';
const phaseOrder: Record<string, number> = { Pending: 0, Unknown: 1, Running: 2 };

const costOf = (pod: Pod): number => Number.parseInt(pod.metadata.annotations?.[deletionCost] ?? '0', 10) || 0;
const restartsOf = (pod: Pod): number =>
  Math.max(0, ...(pod.status?.containerStatuses ?? []).map((c) => c.restartCount));
const readySince = (pod: Pod): Instant => parseTime(conditionOf(pod, 'Ready')?.lastTransitionTime) || 0;

/** Ages are compared on a logarithmic scale so that the newest Pods are not always deleted first. */
function logarithmicAge(since: Instant, now: Instant): number {
  const age = (now - since) * 1e6;
  return age < 1 ? -1 : Math.floor(Math.log2(age));
}

/**
 * Sorts Pods in deletion order. `related` holds the Pods of the ReplicaSet and its siblings; Pods on nodes with more of
 * them are deleted first.
 */
export function sortPodsForDeletion(pods: readonly Pod[], related: readonly Pod[], now: Instant): Pod[] {
  const onNode = new Map<string, number>();
  for (const pod of related) onNode.set(pod.spec.nodeName ?? '', (onNode.get(pod.spec.nodeName ?? '') ?? 0) + 1);
  const colocatedPods = (pod: Pod): number => (pod.spec.nodeName ? (onNode.get(pod.spec.nodeName) ?? 0) : 0);
  // The first criterion that differs decides, and the Pod with the smaller value is deleted first.
  const criteria: ((pod: Pod) => number)[] = [
    (pod) => (pod.spec.nodeName ? 1 : 0),
    (pod) => phaseOrder[pod.status?.phase ?? 'Pending'] ?? 0,
    (pod) => (isReady(pod) ? 1 : 0),
    costOf,
    (pod) => -colocatedPods(pod),
    (pod) => (isReady(pod) ? logarithmicAge(readySince(pod), now) : 0),
    (pod) => -restartsOf(pod),
    (pod) => logarithmicAge(parseTime(pod.metadata.creationTimestamp), now),
  ];
  return [...pods].sort((a, b) => {
    for (const value of criteria) {
      const difference = value(a) - value(b);
      if (difference !== 0) return difference;
    }
    return (a.metadata.uid ?? '') < (b.metadata.uid ?? '') ? -1 : 1;
  });
}

/** Returns the UIDs of the ReplicaSet and all others with the same controller. */
export function siblingUids(
  set: ReplicaSet | ReplicationController,
  sets: readonly (ReplicaSet | ReplicationController)[],
): Set<string> {
  const controller = controllerOf(set)?.uid;
  const siblings = controller ? sets.filter((other) => controllerOf(other)?.uid === controller) : [set];
  return new Set(siblings.map((other) => other.metadata.uid ?? ''));
}
