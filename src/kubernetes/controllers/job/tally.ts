// Counts a Job's Pods. Each finished Pod is added to the status once, and its tracking finalizer is then removed.
import { isReady } from '../../apimachinery/conditions.ts';
import type { Job, JobStatus, Pod } from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';
import { hasFinalizer, removeFinalizerByPatch } from '../shared/finalizers.ts';
import { isActive, isPodTerminating } from '../shared/pods.ts';
import type { JobPodCounts } from './conditions.ts';
import { matchPodFailurePolicy, type PodFailurePolicyMatch } from './failurePolicy.ts';
import { completionIndexOf, formatIndexes, isIndexed, parseIndexes } from './indexes.ts';
import { hasBackoffLimitPerIndex, isIndexFailed, lastFailures } from './perIndex.ts';
import { jobTrackingFinalizer } from './pods.ts';
import { matchSuccessPolicy } from './successPolicy.ts';

export interface JobPodTally extends JobPodCounts {
  activePods: Pod[];
  ready: number;
  terminating: number;
  completedIndexes: Set<number>;
  failedIndexSet: Set<number>;
  /** With backoffLimitPerIndex, the failed Pod that awaits replacement for each index. */
  toReplace: Map<number, Pod>;
  /** Finished Pods that have not been counted yet. */
  uncounted: { succeeded: Pod[]; failed: Pod[] };
}

/** A terminating Pod counts as failed unless podReplacementPolicy is Failed. */
function hasFailed(job: Job, pod: Pod): boolean {
  if (pod.status?.phase === 'Failed') return true;
  return (
    Boolean(pod.metadata.deletionTimestamp) &&
    pod.status?.phase !== 'Succeeded' &&
    job.spec.podReplacementPolicy !== 'Failed'
  );
}

export function tallyJobPods(job: Job, pods: readonly Pod[]): JobPodTally {
  const tracked = pods.filter((pod) => hasFinalizer(pod, jobTrackingFinalizer));
  const activePods = pods.filter(isActive);
  const succeeded = tracked.filter((pod) => pod.status?.phase === 'Succeeded');
  const failed = tracked.filter((pod) => hasFailed(job, pod));
  const rulings = failed.map((pod) => ({ pod, ...matchPodFailurePolicy(job, pod) }));
  const counted = rulings.filter(({ action }) => action !== 'Ignore').map(({ pod }) => pod);
  const completedIndexes = parseIndexes(job.status?.completedIndexes);
  const before = completedIndexes.size;
  if (isIndexed(job))
    for (const pod of succeeded)
      if (completionIndexOf(pod) < job.spec.completions!) completedIndexes.add(completionIndexOf(pod));

  const failedIndexSet = failedIndexes(job, rulings);
  const toReplace = hasBackoffLimitPerIndex(job)
    ? lastFailures(failed, new Set([...completedIndexes, ...failedIndexSet, ...activePods.map(completionIndexOf)]))
    : new Map<number, Pod>();
  return {
    activePods,
    active: activePods.length,
    ready: activePods.filter(isReady).length,
    terminating: pods.filter(isPodTerminating).length,
    succeeded: (job.status?.succeeded ?? 0) + (isIndexed(job) ? completedIndexes.size - before : succeeded.length),
    failed: (job.status?.failed ?? 0) + counted.length,
    restarts: activePods
      .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
      .reduce((sum, { restartCount }) => sum + restartCount, 0),
    policy: rulings.find(({ action }) => action === 'FailJob')?.message,
    success: matchSuccessPolicy(job, completedIndexes),
    completedIndexes,
    failedIndexSet,
    toReplace,
    failedIndexes: failedIndexSet.size,
    doneIndexes: completedIndexes.size,
    uncounted: { succeeded, failed },
  };
}

/** Returns the indexes already recorded as failed, plus those that have newly failed. */
function failedIndexes(job: Job, rulings: readonly (PodFailurePolicyMatch & { pod: Pod })[]): Set<number> {
  const known = parseIndexes(job.status?.failedIndexes);
  return hasBackoffLimitPerIndex(job)
    ? new Set([
        ...known,
        ...rulings.filter((ruling) => isIndexFailed(job, ruling.pod, ruling)).map(({ pod }) => completionIndexOf(pod)),
      ])
    : known;
}

/**
 * Returns the Pods to count and release now. While the Job runs, Pods that await replacement are kept for their failure
 * counts.
 */
function listPodsToRelease({ uncounted, toReplace }: JobPodTally, isOver: boolean): Pod[] {
  const retained = new Set(isOver ? [] : toReplace.values());
  return [...uncounted.succeeded, ...uncounted.failed].filter((pod) => !retained.has(pod));
}

/** Returns the status fields derived from the tally. */
export function buildStatusCounts(job: Job, counted: JobPodTally, isOver: boolean): JobStatus {
  const { active, ready, terminating, succeeded, completedIndexes, failedIndexSet } = counted;
  const waiting = isOver
    ? []
    : [...counted.toReplace.values()].filter((pod) => matchPodFailurePolicy(job, pod).action !== 'Ignore');
  const failed = counted.failed - waiting.length;
  return {
    ...(active > 0 ? { active } : {}),
    ready,
    terminating,
    ...(succeeded > 0 ? { succeeded } : {}),
    ...(failed > 0 ? { failed } : {}),
    ...(isIndexed(job) && completedIndexes.size > 0 ? { completedIndexes: formatIndexes(completedIndexes) } : {}),
    ...(hasBackoffLimitPerIndex(job) ? { failedIndexes: formatIndexes(failedIndexSet) } : {}),
  };
}

/** Removes the tracking finalizer from the counted Pods. */
export function releaseCountedPods(client: Client, counted: JobPodTally, isOver: boolean): void {
  for (const pod of listPodsToRelease(counted, isOver))
    removeFinalizerByPatch(client, 'pods', pod, jobTrackingFinalizer);
}
