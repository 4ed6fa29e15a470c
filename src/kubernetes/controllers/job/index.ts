// Job controller: runs Pods until enough have succeeded or the Job fails. Mirrors pkg/controller/job/job_controller.go.

import { deepCopy, deepEqual } from '#lib/json.ts';
import { earliest, type RequeueAt } from '#lib/sim/index.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { formatTime, splitKey } from '../../apimachinery/object.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { Job, JobCondition, JobStatus, Pod } from '../../apis/types.ts';
import { type Component, type ComponentContext, watchResource } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { dropFinalizer, hasFinalizer, removeFinalizerByPatch } from '../shared/finalizers.ts';
import { controllerCredential } from '../shared/identity.ts';
import { claimObjects, keysOfOwners, type OwnerKind } from '../shared/owners.ts';
import { isPodTerminating } from '../shared/pods.ts';
import { untilThrottled } from '../shared/throttling.ts';
import {
  ensureJobCondition,
  evaluateJob,
  findTrueCondition,
  getActiveDeadline,
  isFinished,
  type JobVerdict,
  newCondition,
} from './conditions.ts';
import { completionIndexOf, isIndexed, nextIndexes } from './indexes.ts';
import { hasBackoffLimitPerIndex } from './perIndex.ts';
import {
  createPod,
  deletePod,
  getIndexBackoffEnd,
  getJobBackoffEnd,
  jobControllerName,
  jobTrackingFinalizer,
  sortPodsForRemoval,
} from './pods.ts';
import { buildStatusCounts, type JobPodTally, releaseCountedPods, tallyJobPods } from './tally.ts';

const jobs: OwnerKind<'jobs.batch'> = {
  resource: 'jobs.batch',
  apiVersion: 'batch/v1',
  kind: 'Job',
  selects: (owner, labels) => fromLabelSelector(owner.spec.selector).matches(labels ?? {}),
};

export const job: Component = {
  name: jobControllerName,
  credential: controllerCredential('job-controller'),
  computesBackoff: true,
  watches: [{ resource: jobs.resource }, watchResource('pods', keysOfOwners(jobs))],
  // Upstream's Job queue starts its backoff at 1 second instead of the default 5 milliseconds.
  retry: { base: 1000, longest: 60_000 },
  reconcile,
};

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const { client } = context;
  const object = client.find(jobs.resource, name, namespace);
  if (!object) return releaseOrphans(namespace, name, context);
  if (object.spec.managedBy && object.spec.managedBy !== 'kubernetes.io/job-controller') return undefined;

  const selector = fromLabelSelector(object.spec.selector);
  const pods = claimObjects(client, client.list('pods', { namespace }), {
    resource: 'pods',
    owner: object,
    matches: (labels) => selector.matches(labels ?? {}),
    releasing: (draft) => dropFinalizer(draft, jobTrackingFinalizer),
  });
  if (isFinished(object) || object.metadata.deletionTimestamp) {
    for (const pod of pods)
      if (hasFinalizer(pod, jobTrackingFinalizer)) removeFinalizerByPatch(client, 'pods', pod, jobTrackingFinalizer);
    return undefined;
  }

  const counted = tallyJobPods(object, pods);
  const conditions: JobCondition[] = deepCopy(object.status?.conditions ?? []);
  const started = syncStartTime(object, conditions, context);
  const startedJob = { ...object, status: { ...object.status, ...(started ? { startTime: started } : {}) } };
  const verdict = evaluateJob(startedJob, counted, context);
  let failure: unknown;
  let requeueAt: RequeueAt;
  try {
    if (verdict) for (const pod of untilThrottled(counted.activePods, context)) deletePod(object, pod, true, context);
    else requeueAt = manageActivePods(object, pods, counted, context);
  } catch (error) {
    failure = error;
  }

  const over = verdict && finishJob(object, conditions, verdict, counted, context);
  writeStatus(
    object,
    counted,
    { conditions, started, isOver: verdict !== undefined, completed: over && verdict?.final === 'Complete' },
    context,
  );

  if (failure !== undefined) throw failure;
  // Once the outcome is decided, the Job only waits for its Pods to terminate, so do not requeue for a deadline that
  // has passed.
  return verdict ? undefined : earliest([getActiveDeadline(startedJob, context), requeueAt]);
}

/** Removes the tracking finalizer from the Pods of a deleted Job. */
function releaseOrphans(namespace: string | undefined, name: string, { client }: ComponentContext): RequeueAt {
  for (const pod of client.list('pods', { namespace, labelSelector: `batch.kubernetes.io/job-name=${name}` }))
    if (hasFinalizer(pod, jobTrackingFinalizer)) removeFinalizerByPatch(client, 'pods', pod, jobTrackingFinalizer);
  return undefined;
}

/** Updates the Suspended condition and returns `status.startTime`, which suspending clears and resuming resets. */
function syncStartTime(object: Job, conditions: JobCondition[], context: ComponentContext): string | undefined {
  const time = formatTime(context.now);
  if (object.spec.suspend) {
    if (ensureJobCondition(conditions, newCondition('Suspended', 'True', 'JobSuspended', 'Job suspended', context.now)))
      recordJobEvent(object, 'Normal', 'Suspended', 'Job suspended', context);
    return undefined;
  }
  if (ensureJobCondition(conditions, newCondition('Suspended', 'False', 'JobResumed', 'Job resumed', context.now))) {
    recordJobEvent(object, 'Normal', 'Resumed', 'Job resumed', context);
    return time;
  }
  return object.status?.startTime ?? time;
}

const recordJobEvent = eventRecorderFor(jobControllerName);

/** Creates or deletes Pods to reach the desired active count. Returns when to requeue if backoff delays creation. */
function manageActivePods(
  object: Job,
  pods: readonly Pod[],
  counted: JobPodTally,
  context: ComponentContext,
): RequeueAt {
  const desired = object.spec.suspend ? 0 : desiredActive(object, counted);
  const surplus = counted.active - desired;
  if (surplus > 0) {
    for (const pod of untilThrottled(sortPodsForRemoval(counted.activePods).slice(0, surplus), context))
      deletePod(object, pod, false, context);
    return undefined;
  }

  const leaving = object.spec.podReplacementPolicy === 'Failed' ? counted.terminating : 0;
  const missing = desired - counted.active - leaving;
  if (missing <= 0) return undefined;

  const start = hasBackoffLimitPerIndex(object) ? 0 : getJobBackoffEnd(pods, context);
  if (start > context.now) return start;
  if (isIndexed(object)) return createIndexedPods(object, missing, pods, counted, context);

  for (let i = 0; i < missing && !context.shouldYield?.(); i++) createPod(object, context);
  return undefined;
}

/** Creates Pods for the next indexes. With backoffLimitPerIndex, an index in backoff does not delay the others. */
function createIndexedPods(
  object: Job,
  missing: number,
  pods: readonly Pod[],
  counted: JobPodTally,
  context: ComponentContext,
): RequeueAt {
  const leaving =
    object.spec.podReplacementPolicy === 'Failed' ? pods.filter(isPodTerminating).map(completionIndexOf) : [];
  const used = new Set([
    ...counted.completedIndexes,
    ...counted.failedIndexSet,
    ...counted.activePods.map(completionIndexOf),
    ...leaving,
  ]);
  const waits: number[] = [];
  for (const index of untilThrottled(nextIndexes(missing, object.spec.completions!, used), context)) {
    const last = counted.toReplace.get(index);
    const start = getIndexBackoffEnd(last, context);
    if (start > context.now) waits.push(start);
    else createPod(object, context, index, last);
  }
  return earliest(waits);
}

function desiredActive(object: Job, { active, succeeded }: JobPodTally): number {
  const parallelism = object.spec.parallelism ?? 1;
  const { completions } = object.spec;
  if (completions === undefined || completions === null)
    return succeeded > 0 ? Math.min(active, parallelism) : parallelism;
  return Math.max(0, Math.min(completions - succeeded, parallelism));
}

/**
 * Sets the interim condition, and the final one once no Pods are running or terminating. Returns whether the Job has
 * finished.
 */
function finishJob(
  object: Job,
  conditions: JobCondition[],
  verdict: JobVerdict,
  counted: JobPodTally,
  context: ComponentContext,
): boolean {
  ensureJobCondition(
    conditions,
    findTrueCondition(conditions, verdict.interim) ??
      newCondition(verdict.interim, 'True', verdict.reason, verdict.message, context.now),
  );
  const left = context.client
    .list('pods', { namespace: object.metadata.namespace })
    .some(
      (pod) => counted.activePods.some((active) => active.metadata.uid === pod.metadata.uid) && !isPodTerminal(pod),
    );
  if (left || counted.terminating > 0) return false;
  ensureJobCondition(conditions, newCondition(verdict.final, 'True', verdict.reason, verdict.message, context.now));
  if (verdict.final === 'Complete') recordJobEvent(object, 'Normal', 'Completed', 'Job completed', context);
  else recordJobEvent(object, 'Warning', verdict.reason, verdict.message, context);
  return true;
}

interface Outcome {
  conditions: JobCondition[];
  started: string | undefined;
  isOver: boolean;
  completed: boolean | undefined;
}

/**
 * Writes the status, then removes the finalizers of the counted Pods. Doing both in one reconcile prevents counting a
 * Pod twice.
 */
function writeStatus(
  object: Job,
  counted: JobPodTally,
  { conditions, started, isOver, completed }: Outcome,
  { client, now }: ComponentContext,
): void {
  const status: JobStatus = {
    ...(conditions.length > 0 ? { conditions } : {}),
    ...(started ? { startTime: started } : {}),
    ...(completed ? { completionTime: formatTime(now) } : {}),
    ...buildStatusCounts(object, counted, isOver),
    uncountedTerminatedPods: {},
  };
  if (!deepEqual(status, object.status)) {
    client.updateStatus(jobs.resource, object, (draft) => {
      draft.status = status;
    });
  }
  releaseCountedPods(client, counted, isOver);
}
