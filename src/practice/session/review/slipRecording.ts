// Saves the slips of a diagnosis with the result that it explains. A diagnosis can arrive after the user has moved on.
import type { Instant } from '#lib/sim/index.ts';
import { mergeSlips, type SavedSlip, slipDescriptions } from '../../labs/slips.ts';
import type { SavedDiagnosis } from '../../review/record.ts';
import type { SessionStore } from '../sessionStore.ts';

type FoundSlips = Pick<SavedDiagnosis, 'slips' | 'mistake' | 'hasStarted'>;

/** What is left undone is a slip only if the user has presented the work as finished, and a whole item only with time left. */
const selectSlips = (
  { slips, hasStarted }: FoundSlips,
  isFinished: boolean,
  hadTime: boolean,
): SavedSlip[] | undefined =>
  (slips ?? (hasStarted ? undefined : []))?.filter(({ kind }) =>
    kind === 'omitted' ? hadTime : isFinished || !slipDescriptions[kind].isOmission,
  );

/**
 * Call right after a check, or before a hint, and pass the diagnosis to the returned function. Nothing is saved for a
 * lab that is already solved, or for a final check, whose answer is not the user's.
 */
export function trackOpenSlips(store: SessionStore, trigger: 'check' | 'help'): (found: FoundSlips) => void {
  const { opened, attempts } = store.readProgress();
  if (!opened || opened.solvedAt !== undefined || opened.finalCheck) return () => {};
  // A test that has just been graded continues as another attempt, which has no result yet.
  const latest = trigger === 'check' && !opened.retry ? attempts.findLast(({ lab }) => lab === opened.lab) : undefined;
  const isOfTest = latest?.mode === 'test' && opened.testTime !== undefined;
  const startedAt = isOfTest ? latest.startedAt : opened.startedAt;
  const hadTime = isOfTest && latest.time < (latest.outline?.minutes ?? 0) * 60_000;
  return (found) => {
    const slips = selectSlips(found, trigger === 'check', hadTime);
    if (!slips) return;
    store.changeProgress((draft) => {
      const result = draft.attempts.find((attempt) => attempt.lab === opened.lab && attempt.startedAt === startedAt);
      if (result) result.slips = mergeSlips(result.slips, slips);
      if (!draft.opened || draft.opened.attempt !== opened.attempt) return;
      draft.opened.slips = mergeSlips(draft.opened.slips, slips);
      if (found.mistake) draft.opened.mistake = found.mistake;
    });
  };
}

/** `found` is undefined if the task has no record. The user meant to return to a task that is only flagged. */
export function saveExamSlips(store: SessionStore, startedAt: Instant, n: number, found: FoundSlips | undefined): void {
  const findTask = ({ exams }: ReturnType<SessionStore['readProgress']>) =>
    exams.find((exam) => exam.startedAt === startedAt)?.tasks.find((task) => task.n === n);
  const known = findTask(store.readProgress());
  const hadTime = store.readProgress().exams.some((exam) => exam.startedAt === startedAt && exam.time < exam.duration);
  const slips = known && found && selectSlips(found, known.answered || !known.flagged, hadTime && !known.flagged);
  if (!known?.awaitsDiagnosis && (!slips || known?.slips)) return;
  store.changeProgress((draft) => {
    const task = findTask(draft);
    if (task && slips) task.slips = slips;
    delete task?.awaitsDiagnosis;
  });
}
