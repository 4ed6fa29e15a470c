// Completes the diagnoses of tests and exam tasks that the user has left before their slips were found.

import { scoreFindings } from '../../labs/grade.ts';
import type { CheckResult } from '../../labs/index.ts';
import type { LabAttempt } from '../../progress/index.ts';
import { buildTimeline } from '../../review/timeline.ts';
import type { SessionStore } from '../sessionStore.ts';
import { ignoreSessionError } from '../sessionStore.ts';
import { RecordedAttempt } from './grading.ts';
import { listHeaders } from './records.ts';
import { saveTestSlips } from './slipRecording.ts';
import { type ReviewJob, runReviewJob, type StagedResult } from './staged.ts';

/** The diagnosis of the record as it was when the test was graded, because its task may have continued as a lab. */
function createTestJob(store: SessionStore, id: number): ReviewJob | undefined {
  const attempt = store.attempts && new RecordedAttempt(store, store.attempts, id);
  const events = attempt?.record.events ?? [];
  const position = events.findIndex((event) => event.type === 'check' && event.score?.mode === 'test');
  const check = events[position];
  if (!attempt || check?.type !== 'check' || !check.score) return undefined;

  const { steps } = buildTimeline(events.slice(0, position + 1), (name) => attempt.isGraded(name));
  const checkpoint = attempt.checkpoints[steps.length];
  const live = checkpoint && attempt.loadState(checkpoint);
  const graded = check.score.results;
  const findings = attempt.lab.checks.map(({ id: own }, i) => ({ id: own, findings: graded[i]?.findings ?? [] }));
  const results: readonly CheckResult[] = scoreFindings(attempt.lab, findings).results;
  return live && { attempt: id, snapshot: { eventCount: position + 1, live }, target: 'diagnosis', results };
}

/** A test whose record is missing or damaged keeps what its checks have recognized. */
export function stageTestDiagnosis(store: SessionStore, test: LabAttempt): StagedResult<undefined> {
  let isDone = false;
  const finish = (found?: Parameters<typeof saveTestSlips>[2]): undefined => {
    isDone = true;
    saveTestSlips(store, test, found);
  };
  const createJob = (): ReviewJob | undefined => {
    const header = listHeaders(store).findLast(
      ({ lab, startedAt, number }) => lab === test.lab && number !== undefined && startedAt < test.at,
    );
    return header && ignoreSessionError(() => createTestJob(store, header.id));
  };
  const accept: StagedResult<undefined>['accept'] = (_, { diagnosis }) => finish(diagnosis);

  return {
    read: () => undefined,
    nextJob: () => (isDone ? undefined : (createJob() ?? finish())),
    run: (job) => runReviewJob(store, job),
    accept,
    acceptLate: accept,
  };
}

/** Runs the jobs of these results in their order. */
export function joinStagedResults(store: SessionStore, all: readonly StagedResult<unknown>[]): StagedResult<undefined> {
  const owners = new WeakMap<ReviewJob, StagedResult<unknown>>();
  const accept: StagedResult<undefined>['accept'] = (job, result) => owners.get(job)?.accept(job, result);
  const nextJob = (): ReviewJob | undefined => {
    for (const staged of all) {
      const job = staged.nextJob();
      if (!job) continue;
      owners.set(job, staged);
      return job;
    }
    return undefined;
  };
  return { read: () => undefined, nextJob, run: (job) => runReviewJob(store, job), accept, acceptLate: accept };
}
