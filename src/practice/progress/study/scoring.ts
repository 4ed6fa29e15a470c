// Scores an attempt or an exam task for the plan, and decides which tasks of an exam show what the user can do.
import type { Instant } from '#lib/sim/index.ts';
import { examMinutes } from '../../labs/index.ts';
import { listFailedChecks } from '../../labs/score.ts';
import {
  type ExamRecord,
  hasPointsOrTime,
  isPlausibleTime,
  type LabAttempt,
  type TaskRecord,
  wasAttempted,
} from '../index.ts';
import { listExamTaskSlips } from '../mistakes.ts';
import { describeLoss } from './losses.ts';
import { grades } from './memory.ts';
import { sumOf } from './practiceLevel.ts';
import { type PracticeResult, weights } from './results.ts';
import type { TaskOutline } from './sources.ts';

export interface ScoredTask extends PracticeResult {
  lab: TaskOutline;
  startedAt: Instant;
  /** Out of 100. */
  points: number;
  /** The user had seen the solution. */
  helped: boolean;
  /** The user had taken a hint or seen the solution, also before resetting the task. */
  isAided: boolean;
  withdrawn: boolean;
  /** The test or exam task was at most displayed. */
  isUntouched: boolean;
  /** The exam points that were lost. A test is worth as much as an exam task with its target time. */
  cost: number;
  /** The IDs of the checks that a test or an exam task failed. Undefined if that is unknown. */
  lostChecks?: readonly string[] | undefined;
}

/** Help costs nothing, but a task that needed it is repeated sooner. */
const masteryAfter = { hints: 0.7, solution: 0.2 };

export function scoreAttempt(attempt: LabAttempt, lab: TaskOutline): ScoredTask {
  const { startedAt, at, points, time, hints, mode } = attempt;
  const helped = attempt.helped === true;
  const target = Math.max(1, lab.minutes);
  // Only tests have always left out the time away.
  const isTimed = !attempt.untimed && (mode === 'test' || isPlausibleTime(time, target));
  const minutes = isTimed ? time / 60_000 : 0;
  return {
    kind: mode ?? 'lab',
    id: lab.id,
    lab,
    startedAt,
    at,
    points,
    helped,
    isAided: helped || hints > 0,
    withdrawn: attempt.withdrawn === true,
    isUntouched: attempt.untouched === true,
    cost: ((100 - points) * target) / examMinutes,
    score: (points / 100) * (helped ? masteryAfter.solution : hints > 0 ? masteryAfter.hints : 1),
    grade: points < 100 || helped ? grades.again : hints === 0 && minutes <= target ? grades.easy : grades.hard,
    minutes,
    target,
    weight: weights.lab,
    lostChecks: attempt.lostChecks,
    ...describeLoss(attempt, attempt.slips),
  };
}

export const scoreExamTask = (
  { startedAt, at, practice }: ExamRecord,
  task: TaskRecord,
  lab: TaskOutline,
): ScoredTask => ({
  ...scoreAttempt(
    { lab: lab.id, startedAt, at, points: task.points, time: task.time, hints: 0 },
    { ...lab, minutes: task.minutes },
  ),
  ...describeLoss(task, listExamTaskSlips(task)),
  kind: 'exam',
  lostChecks: task.results.length > 0 ? listFailedChecks(task.results) : undefined,
  withdrawn: task.withdrawn === true,
  isUntouched: !wasAttempted(task),
  cost: ((100 - task.points) * task.weight) / 100,
  lab,
  weight: practice ? weights.practiceExam : weights.exam,
});

/** Whether the user ended the exam near its start, without points. The app opens the first task by itself. */
export function isAbandoned({ tasks }: ExamRecord): boolean {
  const opened = tasks.filter((task) => task.opened);
  const hasWork = tasks.some(wasAttempted) && tasks.some(hasPointsOrTime);
  return !hasWork && (opened.length <= 1 || opened.length < tasks.length / 3);
}

export const ranOutOfTime = ({ tasks, duration }: ExamRecord): boolean =>
  sumOf(tasks, ({ time }) => time) >= 0.9 * duration;

/**
 * The tasks whose points show what the user can do. Those that time did not allow are left to the pace. A task that was
 * skipped with time to spare counts as 0, unless the user ended the exam near its start.
 */
export function listDecidedTasks(exam: ExamRecord): readonly TaskRecord[] {
  const { tasks } = exam;
  if (isAbandoned(exam)) return tasks.filter(wasAttempted);
  if (ranOutOfTime(exam)) return tasks.filter((task) => wasAttempted(task) || hasPointsOrTime(task));

  const opened = tasks.filter((task) => task.opened);
  return opened.length >= tasks.length / 3 ? tasks : opened;
}
