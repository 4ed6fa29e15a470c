// Job conditions, and the rules that decide whether a Job has succeeded or failed.
import { parseTime } from '#lib/json.ts';
import { afterAwakeTime, type Instant, type SleepHistory } from '#lib/sim/index.ts';
import { formatTime } from '../../apimachinery/object.ts';
import type { Job, JobCondition } from '../../apis/types.ts';

export interface JobVerdict {
  /** The interim condition is set immediately, and the final one after the last Pod has terminated. */
  interim: 'SuccessCriteriaMet' | 'FailureTarget';
  final: 'Complete' | 'Failed';
  reason: string;
  message: string;
}

export const findTrueCondition = (conditions: readonly JobCondition[], type: string): JobCondition | undefined =>
  conditions.find((c) => c.type === type && c.status === 'True');
export const isFinished = (job: Job): boolean =>
  Boolean(
    findTrueCondition(job.status?.conditions ?? [], 'Complete') ??
      findTrueCondition(job.status?.conditions ?? [], 'Failed'),
  );

export function newCondition(
  type: string,
  status: string,
  reason: string,
  message: string,
  now: Instant,
): JobCondition {
  const time = formatTime(now);
  return { type, status, lastProbeTime: time, lastTransitionTime: time, reason, message };
}

/**
 * Sets a condition in place and returns whether its status, reason or message changed. An absent condition counts as
 * False.
 */
export function ensureJobCondition(conditions: JobCondition[], next: JobCondition): boolean {
  const known = conditions.findIndex((c) => c.type === next.type);
  if (known < 0) {
    if (next.status === 'False') return false;
    conditions.push(next);
    return true;
  }
  const before = conditions[known]!;
  if (before.status === next.status && before.reason === next.reason && before.message === next.message) return false;
  conditions[known] = next;
  return true;
}

const failed = (reason: string, message: string): JobVerdict => ({
  interim: 'FailureTarget',
  final: 'Failed',
  reason,
  message,
});
const complete = (reason: string, message: string): JobVerdict => ({
  interim: 'SuccessCriteriaMet',
  final: 'Complete',
  reason,
  message,
});

export interface JobPodCounts {
  active: number;
  succeeded: number;
  failed: number;
  /** Container restarts in active Pods, which count for restartPolicy OnFailure. */
  restarts: number;
  /** The message of a matching FailJob rule in podFailurePolicy. */
  policy?: string | undefined;
  /** The message of a matching successPolicy rule. */
  success?: string | undefined;
  /** Numbers of failed and succeeded indexes, for Jobs with backoffLimitPerIndex. */
  failedIndexes: number;
  doneIndexes: number;
}

/** Returns the Job's outcome, or undefined if it should keep running. */
export function evaluateJob(
  job: Job,
  counts: JobPodCounts,
  context: SleepHistory & { now: Instant },
): JobVerdict | undefined {
  const target = findTrueCondition(job.status?.conditions ?? [], 'FailureTarget');
  if (target) return failed(target.reason!, target.message!);

  const met = findTrueCondition(job.status?.conditions ?? [], 'SuccessCriteriaMet');
  if (met) return complete(met.reason!, met.message!);
  if (counts.policy) return failed('PodFailurePolicy', counts.policy);

  const limit = job.spec.backoffLimit ?? 6;
  const exhausted =
    counts.failed > limit ||
    (job.spec.template.spec.restartPolicy === 'OnFailure' && counts.restarts > 0 && counts.restarts >= limit);
  if (exhausted) return failed('BackoffLimitExceeded', 'Job has reached the specified backoff limit');

  const deadline = getActiveDeadline(job, context);
  if (deadline !== undefined && context.now >= deadline)
    return failed('DeadlineExceeded', 'Job was active longer than specified deadline');

  const byIndexes = evaluateFailedIndexes(job, counts);
  if (byIndexes) return byIndexes;
  if (counts.success) return complete('SuccessPolicy', counts.success);

  return hasReachedCompletions(job, counts)
    ? complete('CompletionsReached', 'Reached expected number of succeeded pods')
    : undefined;
}

function evaluateFailedIndexes(job: Job, { failedIndexes, doneIndexes }: JobPodCounts): JobVerdict | undefined {
  if (job.spec.backoffLimitPerIndex === undefined || failedIndexes === 0) return undefined;
  if (job.spec.maxFailedIndexes !== undefined && failedIndexes > job.spec.maxFailedIndexes) {
    return failed('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes');
  }
  return failedIndexes + doneIndexes >= job.spec.completions!
    ? failed('FailedIndexes', 'Job has failed indexes')
    : undefined;
}

/** Whether enough Pods have succeeded. Without `completions`, one success is enough once no Pods are active. */
function hasReachedCompletions(job: Job, { succeeded, active }: JobPodCounts): boolean {
  if (job.spec.suspend) return false;
  return job.spec.completions === undefined || job.spec.completions === null
    ? succeeded > 0 && active === 0
    : succeeded >= job.spec.completions;
}

/** Returns when activeDeadlineSeconds expires, or undefined if it is unset or the Job is suspended or not started. */
export function getActiveDeadline(job: Job, sleeper: SleepHistory): Instant | undefined {
  const seconds = job.spec.activeDeadlineSeconds;
  const started = parseTime(job.status?.startTime);
  return seconds === undefined || Number.isNaN(started) || job.spec.suspend
    ? undefined
    : afterAwakeTime(sleeper, started, seconds * 1000);
}
