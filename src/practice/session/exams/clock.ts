// The exam clock. It keeps running while the program is closed and stops during a pause.
import { steadyTime } from '#lib/steadyClock.ts';
import type { RunningExam, RunningTask } from '../../progress/index.ts';
import type { TimeSpan } from '../../review/record.ts';
import type { SessionStore } from '../sessionStore.ts';

export const minute = 60_000;

/** The `now` of the functions below. It is the computer's time, unless that has been set back during the exam. */
export const readExamClock = (store: SessionStore, exam = store.readExam()): number =>
  steadyTime(store.readClock(), exam?.setBack);

/** The deadline on the computer's clock as it is set now. */
export function wallDeadline(store: SessionStore, exam: RunningExam): number {
  const reading = store.readClock();
  return examDeadline(exam) - (steadyTime(reading, exam.setBack) - reading.now);
}

/** Elapsed exam time in milliseconds, excluding pauses. */
export const elapsedExamTime = ({ startedAt, paused, pausedAt }: RunningExam, now: number): number =>
  Math.max(0, (pausedAt ?? now) - startedAt - paused);

/** The time at which the exam expires, assuming no further pauses. */
export const examDeadline = (exam: RunningExam): number => exam.startedAt + exam.paused + exam.minutes * minute;

export const isOver = (exam: RunningExam, now: number): boolean =>
  exam.pausedAt === undefined && now >= examDeadline(exam);

/** The end time of the exam if it were finished now: the current or pause time, capped at the deadline. */
export const examEndTime = (exam: RunningExam, now: number): number =>
  Math.min(exam.pausedAt ?? now, examDeadline(exam));

export const sinceOpened = (exam: RunningExam, now: number): number =>
  exam.since === undefined ? 0 : Math.max(0, examEndTime(exam, now) - exam.since);

export const displayedTaskOf = ({ displays, current }: RunningExam): number | undefined =>
  displays?.at(-1)?.task ?? current;

/** Returns the times at which a task has been displayed, up to now. */
export function listTaskSpans(exam: RunningExam, { n, spans = [] }: RunningTask, now: number): readonly TimeSpan[] {
  const { since = 0 } = exam;
  const length = displayedTaskOf(exam) === n ? sinceOpened(exam, now) : 0;
  return length > 0 ? [...spans, [since, since + length]] : spans;
}

/** Adds the time elapsed since the last update to the displayed task. */
export function accrueTaskTime(exam: RunningExam, now: number): void {
  const task = exam.tasks.find(({ n }) => n === displayedTaskOf(exam));
  if (task) Object.assign(task, { time: task.time + sinceOpened(exam, now), spans: listTaskSpans(exam, task, now) });
  if (exam.since !== undefined) exam.since = Math.max(exam.since, now);
}

/** Makes `task` the displayed task of a draft. `now` is on the exam's clock, and `at` on the computer's. */
export function setDisplayedTask(exam: RunningExam, task: number, now: number, at: number): void {
  accrueTaskTime(exam, now);
  if (exam.displays?.at(-1)?.task !== task) exam.displays = [...(exam.displays ?? []), { task, at }];
}
