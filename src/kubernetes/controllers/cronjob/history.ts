// Tracks a CronJob's active Jobs and enforces its history limits.
import { deepEqual, parseTime } from '#lib/json.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { CronJob, Job } from '../../apis/types.ts';
import type { ComponentContext } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';

export const cronJobControllerName = 'cronjob-controller';

export const getJobOutcome = (job: Job): string | undefined =>
  (job.status?.conditions ?? []).find((c) => (c.type === 'Complete' || c.type === 'Failed') && c.status === 'True')
    ?.type;

export const recordCronJobEvent = eventRecorderFor(cronJobControllerName);

export function deleteJob(cronJob: CronJob, job: Job, context: ComponentContext): void {
  ignoreNotFound(() =>
    context.client.delete('jobs.batch', job.metadata.name, job.metadata.namespace, { propagationPolicy: 'Background' }),
  );
  recordCronJobEvent(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${job.metadata.name}`, context);
}

/** Deletes finished Jobs beyond the history limits, earliest start time first. */
export function cleanupFinishedJobs(cronJob: CronJob, jobs: readonly Job[], context: ComponentContext): void {
  const limits: Record<string, number | undefined> = {
    Complete: cronJob.spec.successfulJobsHistoryLimit,
    Failed: cronJob.spec.failedJobsHistoryLimit,
  };
  for (const [outcome, limit] of Object.entries(limits)) {
    if (limit === undefined || limit === null) continue;
    const finished = jobs
      .filter((job) => getJobOutcome(job) === outcome && !job.metadata.deletionTimestamp)
      .sort((a, b) => parseTime(a.status?.startTime) - parseTime(b.status?.startTime));
    for (const job of finished.slice(0, Math.max(0, finished.length - limit))) deleteJob(cronJob, job, context);
  }
}

/**
 * Removes finished and missing Jobs from `status.active`, records an Event for each, and updates `lastSuccessfulTime`.
 */
export function syncActiveJobs(cronJob: CronJob, jobs: readonly Job[], context: ComponentContext): CronJob {
  const byUid = new Map(jobs.map((job) => [job.metadata.uid, job]));
  const known = cronJob.status?.active ?? [];
  let lastSuccessfulTime: string | undefined = cronJob.status?.lastSuccessfulTime;
  const active = known.filter((ref) => {
    const job = ref.uid && byUid.get(ref.uid);
    if (!job) recordCronJobEvent(cronJob, 'Normal', 'MissingJob', `Active job went missing: ${ref.name}`, context);
    else if (getJobOutcome(job))
      recordCronJobEvent(
        cronJob,
        'Normal',
        'SawCompletedJob',
        `Saw completed job: ${ref.name}, condition: ${getJobOutcome(job)}`,
        context,
      );
    return job && !getJobOutcome(job);
  });
  for (const job of jobs) {
    const completed = getJobOutcome(job) === 'Complete' ? job.status?.completionTime : undefined;
    if (completed && !(parseTime(completed) <= parseTime(lastSuccessfulTime))) lastSuccessfulTime = completed;
  }
  if (deepEqual(active, known) && lastSuccessfulTime === cronJob.status?.lastSuccessfulTime) return cronJob;
  return context.client.updateStatus('cronjobs.batch', cronJob, (draft) => {
    draft.status = { ...draft.status, active, ...(lastSuccessfulTime ? { lastSuccessfulTime } : {}) };
    if (active.length === 0) delete draft.status.active;
  });
}
