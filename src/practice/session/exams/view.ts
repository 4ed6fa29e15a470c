// The view model of an exam in progress: the clock, any due warning, and the tasks with their marks and times.
import type { Lab } from '../../labs/index.ts';
import type { RunningExam, RunningTask } from '../../progress/index.ts';
import type { SessionStore } from '../sessionStore.ts';
import { displayedTaskOf, elapsedExamTime, isOver, minute, readExamClock, sinceOpened } from './clock.ts';
import { sshHostsOfTask } from './hosts.ts';
import { type ExamTasks, taskStorageKey, wasOpened } from './tasks.ts';

export interface ExamTask {
  n: number;
  lab: Lab;
  /** The intended lab, if this one is a substitute. */
  insteadOf?: string;
  weight: number;
  /** The target time. */
  minutes: number;
  /**
   * The hosts to ssh to from base: the task's host, such as `cka5248`, then the hosts of its cluster. May be empty in
   * an exam started by an earlier version, where the work is done on base.
   */
  hosts: readonly string[];
  state: 'new' | 'opened' | 'current';
  flagged: boolean;
  answered: boolean;
  /** Milliseconds. */
  time: number;
  directory: string;
}

export interface ExamView {
  exam: string;
  title: string;
  seed: number;
  practice: boolean;
  /** As in `RunningExam`. */
  prefersBrowser?: true;
  /** `over`: the time has run out; only finish() is left. */
  state: 'running' | 'paused' | 'over';
  /** Milliseconds. */
  duration: number;
  used: number;
  remaining: number;
  /** The smallest due warning, in minutes, that the user has not seen. Show it, then call warningSeen(). */
  warning?: number;
  tasks: readonly ExamTask[];
  /** The number of the displayed task. */
  current?: number;
  /** The number of the task whose cluster is in use. */
  connected?: number;
  /** One line for each deviation from the exam plan. */
  notes: readonly string[];
}

/** When to warn the user, in minutes before the end. */
export const examWarnings = [30, 15, 5] as const;

export function buildExamView(exam: RunningExam, store: SessionStore, tasks: ExamTasks): ExamView {
  const now = readExamClock(store, exam);
  const duration = exam.minutes * minute;
  const used = Math.min(duration, elapsedExamTime(exam, now));
  const remaining = duration - used;
  const due = examWarnings.filter(
    (minutes) =>
      remaining <= minutes * minute && remaining > 0 && minutes < exam.minutes && !exam.warned.includes(minutes),
  );
  return {
    exam: exam.exam,
    title: exam.title,
    seed: exam.seed,
    practice: exam.practice,
    ...(exam.prefersBrowser && { prefersBrowser: true }),
    state: isOver(exam, now) ? 'over' : exam.pausedAt === undefined ? 'running' : 'paused',
    duration,
    used,
    remaining,
    ...(due.length > 0 ? { warning: Math.min(...due) } : {}),
    tasks: exam.tasks
      .filter(({ lab }) => store.labInUse(lab))
      .map((task) => taskView(exam, task, now, tasks.labOf(task), store.directoryOf(taskStorageKey(task.n)))),
    ...(exam.current === undefined ? {} : { current: displayedTaskOf(exam) ?? exam.current, connected: exam.current }),
    notes: exam.notes,
  };
}

function taskView(exam: RunningExam, task: RunningTask, now: number, lab: Lab, directory: string): ExamTask {
  const isDisplayed = displayedTaskOf(exam) === task.n;
  return {
    n: task.n,
    lab,
    ...(task.insteadOf ? { insteadOf: task.insteadOf } : {}),
    weight: task.weight,
    minutes: task.minutes,
    hosts: sshHostsOfTask(task, lab),
    state: isDisplayed ? 'current' : wasOpened(exam, task) ? 'opened' : 'new',
    flagged: task.flagged,
    answered: task.answered,
    time: task.time + (isDisplayed ? sinceOpened(exam, now) : 0),
    directory,
  };
}
