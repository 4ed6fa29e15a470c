// Support for backoffLimitPerIndex. Failure counts are stored in Pod annotations, so the last failed Pod of an index is
// kept until its replacement exists.
import { parseTime } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { Job, Pod } from '../../apis/types.ts';
import { matchPodFailurePolicy, type PodFailurePolicyMatch } from './failurePolicy.ts';
import { completionIndexOf } from './indexes.ts';

const failureCountAnnotation = 'batch.kubernetes.io/job-index-failure-count';
const ignoredFailureCountAnnotation = 'batch.kubernetes.io/job-index-ignored-failure-count';

export const hasBackoffLimitPerIndex = (job: Job): boolean => job.spec.backoffLimitPerIndex !== undefined;

const readCountAnnotation = (pod: Pod, annotation: string): number =>
  Number(pod.metadata.annotations?.[annotation] ?? 0);
/** Returns how many earlier Pods of the same index failed. */
const failedBefore = (pod: Pod): number =>
  readCountAnnotation(pod, failureCountAnnotation) + readCountAnnotation(pod, ignoredFailureCountAnnotation);

/** Whether a failed Pod causes its index to fail permanently. */
export const isIndexFailed = (job: Job, pod: Pod, { action }: PodFailurePolicyMatch): boolean =>
  action === 'FailIndex' ||
  (action === 'Count' && readCountAnnotation(pod, failureCountAnnotation) >= job.spec.backoffLimitPerIndex!);

/** Returns when a Pod finished, from its container statuses or else its Ready condition. */
export function finishedAt(pod: Pod): Instant {
  const times = (pod.status?.containerStatuses ?? [])
    .map((c) => parseTime(c.state?.terminated?.finishedAt))
    .filter((t) => !Number.isNaN(t));
  const condition = (pod.status?.conditions ?? []).find((c) => c.type === 'Ready');
  return times.length > 0
    ? Math.max(...times)
    : parseTime(condition?.lastTransitionTime ?? pod.metadata.deletionTimestamp ?? pod.metadata.creationTimestamp);
}

/** Returns the most recently failed Pod of each index that needs a replacement. */
export function lastFailures(failed: readonly Pod[], done: ReadonlySet<number>): Map<number, Pod> {
  const last = new Map<number, Pod>();
  const order = [...failed].sort((a, b) => failedBefore(a) - failedBefore(b) || finishedAt(a) - finishedAt(b));
  for (const pod of order) if (!done.has(completionIndexOf(pod))) last.set(completionIndexOf(pod), pod);
  return last;
}

/** Returns an index's failure count, including its last failed Pod. */
export const countIndexFailures = (last: Pod | undefined): number => (last ? failedBefore(last) + 1 : 0);

/** Returns the failure count annotations for the next Pod of an index. */
export function failureAnnotations(job: Job, last: Pod | undefined): Record<string, string> {
  if (!last) return { [failureCountAnnotation]: '0' };
  const isIgnored = matchPodFailurePolicy(job, last).action === 'Ignore';
  const count = readCountAnnotation(last, failureCountAnnotation) + (isIgnored ? 0 : 1);
  const passed = readCountAnnotation(last, ignoredFailureCountAnnotation) + (isIgnored ? 1 : 0);
  return {
    [failureCountAnnotation]: String(count),
    ...(passed > 0 ? { [ignoredFailureCountAnnotation]: String(passed) } : {}),
  };
}
