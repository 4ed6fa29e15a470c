// Creates and deletes a Job's Pods, and computes the backoff after failures.

import { parseTime } from '#lib/json.ts';
import { afterAwakeTime, type Instant } from '#lib/sim/index.ts';
import { isReady } from '../../apimachinery/conditions.ts';
import { controllerReference } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { Job, Pod } from '../../apis/types.ts';
import { type ComponentContext, isBackoffCanceled } from '../../client/index.ts';
import { hasFinalizer, removeFinalizerByPatch } from '../shared/finalizers.ts';
import { createOwnedPod, recordPodDeletion } from '../shared/podControl.ts';
import { type NewPod, podFromTemplate } from '../shared/pods.ts';
import { completionIndexOf, indexAnnotation } from './indexes.ts';
import { countIndexFailures, failureAnnotations, finishedAt, hasBackoffLimitPerIndex } from './perIndex.ts';

export const jobControllerName = 'job-controller';
export const jobTrackingFinalizer = 'batch.kubernetes.io/job-tracking';
const backoff = { base: 10_000, longest: 600_000 };

/** Creates a Pod. For an Indexed Job, `index` is its completion index and `last` is the failed Pod that it replaces. */
export function createPod(job: Job, context: ComponentContext, index?: number, last?: Pod): void {
  const draft = podFromTemplate(job.spec.template, job, controllerReference(job));
  draft.metadata.finalizers = [...(draft.metadata.finalizers ?? []), jobTrackingFinalizer];
  if (index !== undefined) setCompletionIndex(draft, job, index);
  if (hasBackoffLimitPerIndex(job))
    draft.metadata.annotations = { ...draft.metadata.annotations, ...failureAnnotations(job, last) };
  createOwnedPod(jobControllerName, job, draft, context);
}

function setCompletionIndex(draft: NewPod, job: Job, index: number): void {
  draft.metadata.generateName = `${job.metadata.name}-${index}-`;
  draft.metadata.annotations = { ...draft.metadata.annotations, [indexAnnotation]: String(index) };
  draft.metadata.labels = { ...draft.metadata.labels, [indexAnnotation]: String(index) };
  draft.spec.hostname = draft.spec.hostname ?? `${job.metadata.name}-${index}`;
  const variable = {
    name: 'JOB_COMPLETION_INDEX',
    valueFrom: { fieldRef: { fieldPath: `metadata.labels['${indexAnnotation}']` } },
  };
  for (const container of [...draft.spec.containers, ...(draft.spec.initContainers ?? [])]) {
    if (!container.env?.some(({ name }) => name === variable.name))
      container.env = [...(container.env ?? []), variable];
  }
}

/** Deletes a Pod. If the deletion should not count as a failure, removes the tracking finalizer first. */
export function deletePod(job: Job, pod: Pod, countsAsFailure: boolean, context: ComponentContext): void {
  if (!countsAsFailure && hasFinalizer(pod, jobTrackingFinalizer))
    removeFinalizerByPatch(context.client, 'pods', pod, jobTrackingFinalizer);
  const done = ignoreNotFound(() => {
    context.client.delete('pods', pod.metadata.name, pod.metadata.namespace);
    return true;
  });
  if (done) recordPodDeletion(jobControllerName, job, pod, context);
}

/**
 * Sorts Pods in scale-down order: duplicates of an index first, then by higher index, unscheduled, not ready and
 * newest.
 */
export function sortPodsForRemoval(pods: readonly Pod[]): Pod[] {
  const seen = new Set<number>();
  const second = new Set<Pod>();
  for (const pod of pods) {
    if (completionIndexOf(pod) < 0) continue;
    if (seen.has(completionIndexOf(pod))) second.add(pod);
    seen.add(completionIndexOf(pod));
  }
  const criteria: ((pod: Pod) => number)[] = [
    (pod) => (second.has(pod) ? 0 : 1),
    (pod) => -completionIndexOf(pod),
    (pod) => (pod.spec.nodeName ? 1 : 0),
    (pod) => (isReady(pod) ? 1 : 0),
    (pod) => -parseTime(pod.metadata.creationTimestamp),
  ];
  return [...pods].sort(
    (a, b) =>
      criteria.map((value) => value(a) - value(b)).find((d) => d !== 0) ?? (a.metadata.name < b.metadata.name ? -1 : 1),
  );
}

/** Returns the earliest time to create a Pod after consecutive failures, with exponential backoff. */
const computeBackoffEnd = (failures: number, last: Pod | undefined, context: ComponentContext): Instant =>
  failures === 0 || !last || isBackoffCanceled(finishedAt(last), context.retriedAt)
    ? 0
    : afterAwakeTime(context, finishedAt(last), Math.min(backoff.base * 2 ** (failures - 1), backoff.longest));

/** Returns the end of one index's backoff, for Jobs with backoffLimitPerIndex. */
export const getIndexBackoffEnd = (last: Pod | undefined, context: ComponentContext): Instant =>
  computeBackoffEnd(countIndexFailures(last), last, context);

/** Returns the end of the Job-wide backoff. */
export function getJobBackoffEnd(pods: readonly Pod[], context: ComponentContext): Instant {
  const finished = pods.filter(isPodTerminal).sort((a, b) => finishedAt(a) - finishedAt(b));
  let failures = 0;
  for (const pod of finished) failures = pod.status?.phase === 'Failed' ? failures + 1 : 0;
  return computeBackoffEnd(failures, finished.at(-1), context);
}
