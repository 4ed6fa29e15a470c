// Grades the open lab. A test is graded once, by whatever ends it.
import { setSlowApiServer } from '#cluster/apiServerOutage.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { Lab, LabScore } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import { buildTimeline } from '../../review/timeline.ts';
import { scoreLab } from '../../runner/score.ts';
import { isWorkStep } from '../exams/attempted.ts';
import type { SessionStore } from '../sessionStore.ts';
import { summarizeChanges } from '../ticks/changes.ts';
import { classifyAttempt, rulesOf } from './attemptKinds.ts';
import { recordScore } from './results.ts';
import { fillOpenedLab } from './selection.ts';

export const gradeOpenLab = (store: SessionStore, lab: Lab, { before }: Opened): LabScore =>
  store.withCluster((cluster) => scoreLab(lab, cluster, before, (path, until) => store.readFile(lab.id, path, until)));

/** Adds a check to the attempt's record, for its review and for the report of a dispute. */
export function recordCheck({ attempts }: SessionStore, { attempt, mode }: Opened, score: LabScore): void {
  if (attempt === undefined) return;
  const results = score.results.map(({ title, weight, points, findings }) => ({ title, weight, points, findings }));
  const event = { type: 'check', score: { points: score.points, results, ...(mode && { mode }) } } as const;
  if (mode === 'test') attempts?.appendAtCommit(attempt, event);
  else attempts?.append(attempt, event);
}

/** The slips are found after the score, perhaps by a later command, and they decide whether the test opens a loss. */
function markLostTest(store: SessionStore, { attempt, lab }: Opened, { points }: LabScore): void {
  const events = attempt === undefined ? undefined : store.attempts?.readEvents(attempt);
  if (!events) return;

  const isUntouched = points === 0 && !buildTimeline(events, () => true).steps.some(isWorkStep);
  store.changeProgress(({ attempts, opened }) => {
    const result = opened?.finalCheck ? undefined : attempts.findLast((one) => one.lab === lab && one.mode === 'test');
    if (result) Object.assign(result, isUntouched ? { untouched: true } : { awaitsDiagnosis: true });
  });
}

/**
 * Grades the open test as its cluster is, and continues it as practice. Returns undefined if no test is open. Call it
 * first in the transaction that replaces the cluster, because it saves the files of open editors.
 */
export function endTest(store: SessionStore): LabScore | undefined {
  return store.transact(() => {
    const { opened } = store.readProgress();
    const template = opened?.mode === 'test' ? store.labInUse(opened.lab) : undefined;
    if (!opened || !template) return undefined;

    const lab = fillOpenedLab(template, opened);
    const score = gradeOpenLab(store, lab, opened);
    store.withCluster(({ state }) => setSlowApiServer(state.hosts, false));
    recordCheck(store, opened, score);
    recordScore(store, lab, score);
    if (!score.passed) markLostTest(store, opened, score);
    return score;
  });
}

/** Returns the time of the user's last change, unless a check has followed it. */
function findUncheckedChange({ attempts }: SessionStore, { attempt, lab, startedAt = 0 }: Opened): Instant | undefined {
  const events = attempt === undefined ? undefined : attempts?.readEvents(attempt);
  if (attempt === undefined || !attempts || !events) return undefined;

  const { changedAt = 0 } = summarizeChanges(events, attempts.stat(attempt, lab).files);
  const checkedAt = events.findLast(({ type }) => type === 'check')?.at ?? 0;
  return changedAt > Math.max(startedAt, checkedAt) ? changedAt : undefined;
}

/**
 * Grades a test that is ended or replaced. The app also grades unsolved practice, as a check would, because its user
 * relies on the ticks instead of checking. Call it first in the transaction, like `endTest`.
 */
export function endAttempt(store: SessionStore): void {
  if (endTest(store) || !store.gradesLeftWork) return;

  const { opened } = store.readProgress();
  if (!opened || opened.solvedAt !== undefined || rulesOf(classifyAttempt(opened)).saves === 'nothing') return;
  const template = store.labInUse(opened.lab);
  const changedAt = findUncheckedChange(store, opened);
  if (!template || changedAt === undefined) return;

  const lab = fillOpenedLab(template, opened);
  const score = gradeOpenLab(store, lab, opened);
  recordCheck(store, opened, score);
  recordScore(store, lab, score, changedAt);
}
