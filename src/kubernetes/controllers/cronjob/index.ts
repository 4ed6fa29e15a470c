// CronJob controller: creates a Job at each scheduled time. Mirrors pkg/controller/cronjob.
import { errorMessage } from '#lib/errors.ts';
import { deepCopy, parseTime } from '#lib/json.ts';
import type { Instant, RequeueAt } from '#lib/sim/index.ts';
import { controllerReference, formatTime, keyOf, splitKey } from '../../apimachinery/object.ts';
import { ApiError, isReason } from '../../apimachinery/status.ts';
import type { CronJob, Job, NewObject } from '../../apis/types.ts';
import { type Component, type ComponentContext, type ObjectChange, watchResource } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { isControlledBy, keysOfOwners, type OwnerKind } from '../shared/owners.ts';
import {
  cleanupFinishedJobs,
  cronJobControllerName,
  deleteJob,
  getJobOutcome,
  recordCronJobEvent,
  syncActiveJobs,
} from './history.ts';
import { type CronJobSchedule, createCronJobSchedule, getMissedSchedules, type MissedSchedules } from './schedule.ts';

const cronJobs: OwnerKind<'cronjobs.batch'> = { resource: 'cronjobs.batch', apiVersion: 'batch/v1', kind: 'CronJob' };
/** More missed start times than this indicate a problem with the clock or the controller. */
const maxMissedSchedules = 100;

export const cronJob: Component = {
  name: cronJobControllerName,
  credential: controllerCredential('cronjob-controller'),
  watches: [watchResource(cronJobs.resource, keysOfCronJob), watchResource('jobs.batch', keysOfOwners(cronJobs))],
  reconcile,
};

// Returns `<namespace>/<name>`, or `<namespace>/<name> <since>` if the schedule changed at instant `since`. Runs that
// the new schedule would have started before then are not caught up.
function keysOfCronJob({ type, object, old }: ObjectChange<CronJob>, { now }: ComponentContext): string[] {
  const scheduleChanged =
    type === 'MODIFIED' && (object.spec.schedule !== old?.spec.schedule || object.spec.timeZone !== old?.spec.timeZone);
  return [scheduleChanged ? `${keyOf(object)} ${now}` : keyOf(object)];
}

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const [own = '', since] = key.split(' ');
  const { namespace, name } = splitKey(own);
  const { client } = context;
  const found = client.find(cronJobs.resource, name, namespace);
  if (!found) return undefined;

  const first = since === undefined ? undefined : scheduleOf(found, context)?.next(Number(since));
  if (first !== undefined && context.now < first) return first;

  const jobs = client.list('jobs.batch', { namespace }).filter((job) => isControlledBy(job, found));
  const object = syncActiveJobs(found, jobs, context);
  cleanupFinishedJobs(object, jobs, context);
  if (object.metadata.deletionTimestamp || object.spec.suspend) return undefined;

  const schedule = scheduleOf(object, context);
  if (!schedule) return undefined;

  const missed = getMissedRuns(object, schedule, context);
  if (!missed) return undefined;

  const due = dueTime(object, missed, context);
  if (due !== undefined) startScheduledJob(object, { at: due, text: schedule.text(due) }, jobs, context);

  // Creating a Job updates the status, which triggers a separate reconcile.
  const next = schedule.next(context.now);
  return since !== undefined && due !== undefined ? undefined : next;
}

function scheduleOf(object: CronJob, context: ComponentContext): CronJobSchedule | undefined {
  try {
    return createCronJobSchedule(object.spec.schedule, object.spec.timeZone);
  } catch (error) {
    recordCronJobEvent(
      object,
      'Warning',
      'UnparseableSchedule',
      `unparseable schedule: "${object.spec.schedule}" : ${errorMessage(error)}`,
      context,
    );
    return undefined;
  }
}

/**
 * Returns the start times missed since the last run. An impossible date parses but never fires, and is reported as an
 * invalid schedule.
 */
function getMissedRuns(
  object: CronJob,
  schedule: CronJobSchedule,
  context: ComponentContext,
): MissedSchedules | undefined {
  const deadline: number | undefined = object.spec.startingDeadlineSeconds;
  const since = parseTime(object.status?.lastScheduleTime ?? object.metadata.creationTimestamp);
  try {
    return getMissedSchedules(
      schedule,
      deadline === undefined ? since : Math.max(since, context.now - deadline * 1000 - 1),
      context.now,
    );
  } catch (error) {
    recordCronJobEvent(
      object,
      'Warning',
      'InvalidSchedule',
      `invalid schedule: ${object.spec.schedule} : ${errorMessage(error)}`,
      context,
    );
    return undefined;
  }
}

/**
 * Returns the scheduled time for which to create a Job now, or undefined if none is due or the starting deadline has
 * passed.
 */
function dueTime(object: CronJob, { at, count }: MissedSchedules, context: ComponentContext): Instant | undefined {
  const { now } = context;
  const deadline: number | undefined = object.spec.startingDeadlineSeconds;
  if (at === undefined) return undefined;
  if (count > maxMissedSchedules) {
    const message = 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew';
    recordCronJobEvent(object, 'Warning', 'TooManyMissedTimes', message, context);
  }
  if (deadline !== undefined && at + deadline * 1000 < now) {
    recordCronJobEvent(
      object,
      'Warning',
      'MissSchedule',
      `Missed scheduled time to start a job: ${rfc1123(at)}`,
      context,
    );
    return undefined;
  }
  return at;
}

const rfc1123 = (at: Instant): string => new Date(at).toUTCString().replace('GMT', '+0000');

interface ScheduledRun {
  at: Instant;
  /** The time formatted in the schedule's time zone. */
  text: string;
}

function startScheduledJob(object: CronJob, due: ScheduledRun, jobs: readonly Job[], context: ComponentContext): void {
  const active = object.status?.active ?? [];
  if (object.spec.concurrencyPolicy === 'Forbid' && active.length > 0) {
    recordCronJobEvent(
      object,
      'Normal',
      'JobAlreadyActive',
      'Not starting job because prior execution is running and concurrency policy is Forbid',
      context,
    );
    return;
  }

  const replaced =
    object.spec.concurrencyPolicy === 'Replace'
      ? jobs.filter((job) => active.some((ref) => ref.uid === job.metadata.uid) && !getJobOutcome(job))
      : [];
  for (const job of replaced) deleteJob(object, job, context);

  const job = createJob(object, due, context);
  if (!job) return;

  const { apiVersion, kind, metadata } = job;
  const reference = {
    kind,
    namespace: metadata.namespace,
    name: metadata.name,
    uid: metadata.uid,
    apiVersion,
    resourceVersion: metadata.resourceVersion,
  };
  context.client.updateStatus(cronJobs.resource, object, (draft) => {
    const kept = active.filter((ref) => !replaced.some(({ metadata: m }) => m.uid === ref.uid));
    draft.status = { ...draft.status, active: [...kept, reference], lastScheduleTime: formatTime(due.at) };
  });
}

function createJob(object: CronJob, { at, text }: ScheduledRun, context: ComponentContext): Job | undefined {
  const { metadata, spec } = object.spec.jobTemplate;
  const draft: NewObject<Job> = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `${object.metadata.name}-${Math.floor(at / 60_000)}`,
      namespace: object.metadata.namespace,
      ...(metadata?.labels ? { labels: { ...metadata.labels } } : {}),
      annotations: { ...metadata?.annotations, 'batch.kubernetes.io/cronjob-scheduled-timestamp': text },
      ownerReferences: [controllerReference(object)],
    },
    spec: deepCopy(spec),
  };
  try {
    const job = context.client.create('jobs.batch', draft);
    recordCronJobEvent(object, 'Normal', 'SuccessfulCreate', `Created job ${job.metadata.name}`, context);
    return job;
  } catch (error) {
    if (isReason(error, 'AlreadyExists')) return undefined;
    if (error instanceof ApiError)
      recordCronJobEvent(object, 'Warning', 'FailedCreate', `Error creating job: ${error.message}`, context);
    throw error;
  }
}
