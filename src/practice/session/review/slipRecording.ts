// Saves the slips of a diagnosis with the result that it explains. A diagnosis can arrive after the user has moved on.
import type { Instant } from '#lib/sim/index.ts';
import { mergeSlips, type SavedSlip, slipDescriptions } from '../../labs/slips.ts';
import type { ExamRecord, LabAttempt, TaskRecord, UserProgress } from '../../progress/index.ts';
import type { SavedDiagnosis } from '../../review/record.ts';
import type { DecidedSlip } from '../../review/slips.ts';
import type { SessionStore } from '../sessionStore.ts';
import type { RecordedAttempt } from './grading.ts';

type FoundSlips = Pick<SavedDiagnosis, 'slips' | 'hasStarted' | 'isQuick' | 'isComplete'>;

const hadTimeLeft = ({ time, outline }: LabAttempt): boolean => time < (outline?.minutes ?? 0) * 60_000;

/** What is left undone is a slip only if the user has presented the work as finished, and a whole item only with time left. */
const selectSlips = (
  { slips, hasStarted }: FoundSlips,
  isFinished: boolean,
  hadTime: boolean,
): SavedSlip[] | undefined =>
  (slips ?? (hasStarted ? undefined : []))?.filter(({ kind }) =>
    kind === 'omitted' ? hadTime : isFinished || !slipDescriptions[kind].isOmission,
  );

/** `found` is undefined if the test has no record. A quick search that has stopped early leaves it to a longer one. */
export function saveTestSlips(store: SessionStore, test: LabAttempt, found: FoundSlips | undefined): void {
  const slips = found && selectSlips(found, true, hadTimeLeft(test));
  store.changeProgress(({ attempts }) => {
    const result = attempts.find(({ lab, startedAt }) => lab === test.lab && startedAt === test.startedAt);
    if (result && slips) result.slips = result.awaitsDiagnosis ? slips : mergeSlips(result.slips, slips);
    if (!found?.isQuick || found.isComplete) delete result?.awaitsDiagnosis;
  });
}

/**
 * Call right after a check, or before a hint, and pass the diagnosis to the returned function. Nothing is saved for a
 * lab that is already solved, or for a final check, whose answer is not the user's.
 */
export function trackOpenSlips(store: SessionStore, trigger: 'check' | 'help'): (found: FoundSlips) => void {
  const { opened, attempts } = store.readProgress();
  if (!opened || opened.solvedAt !== undefined || opened.finalCheck) return () => {};
  // A test that has just been graded continues as another attempt, which has no result yet.
  const latest = trigger === 'check' && !opened.retry ? attempts.findLast(({ lab }) => lab === opened.lab) : undefined;
  const test = latest?.mode === 'test' && opened.testTime !== undefined ? latest : undefined;
  return (found) => {
    if (test) saveTestSlips(store, test, found);
    const slips = selectSlips(found, trigger === 'check', test !== undefined && hadTimeLeft(test));
    if (!slips) return;
    store.changeProgress((draft) => {
      const result = draft.attempts.find(({ lab, startedAt }) => lab === opened.lab && startedAt === opened.startedAt);
      if (result && !test) result.slips = mergeSlips(result.slips, slips);
      if (!draft.opened || draft.opened.attempt !== opened.attempt) return;
      draft.opened.slips = mergeSlips(draft.opened.slips, slips);
    });
  };
}

const findExam = ({ exams }: UserProgress, startedAt: Instant): ExamRecord | undefined =>
  exams.find((exam) => exam.startedAt === startedAt);

/** The user meant to return to a task that is only flagged. */
const selectExamSlips = (exam: ExamRecord, task: TaskRecord, found: FoundSlips): SavedSlip[] | undefined =>
  selectSlips(found, task.answered || !task.flagged, exam.time < exam.duration && !task.flagged);

/** `found` is undefined if the task has no record. */
export function saveExamSlips(store: SessionStore, startedAt: Instant, n: number, found: FoundSlips | undefined): void {
  const exam = findExam(store.readProgress(), startedAt);
  const known = exam?.tasks.find((task) => task.n === n);
  const slips = exam && known && found && selectExamSlips(exam, known, found);
  if (!known?.awaitsDiagnosis && (!slips || known?.slips)) return;
  store.changeProgress((draft) => {
    const task = findExam(draft, startedAt)?.tasks.find((one) => one.n === n);
    if (task && slips) task.slips = slips;
    delete task?.awaitsDiagnosis;
  });
}

/** The slips of a diagnosis that count for the attempt's result, for its review. */
export function listDecidedSlips(
  store: SessionStore,
  { record }: RecordedAttempt,
  found: SavedDiagnosis | undefined,
): DecidedSlip[] {
  const exam = record.header.exam && findExam(store.readProgress(), record.header.exam.startedAt);
  const task = exam?.tasks.find(({ n }) => n === record.header.exam?.task);
  const slips = exam && task && found ? (task.slips ?? selectExamSlips(exam, task, found)) : found?.slips;
  return (slips ?? []).map(({ kind }) => ({ kind, command: found?.slipCommands?.[kind] ?? 0 }));
}
