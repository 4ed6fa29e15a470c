// Scores one attempt or exam task: for practice, and as the points that the same work would earn in the exam.
import type { Instant } from '#lib/sim/index.ts';
import { type ExamRecord, helpOf, isUnaided, type LabAttempt, type TaskHelp, type TaskRecord } from '../labs/index.ts';
import { grades } from './memory.ts';
import { sumOf } from './practiceLevel.ts';
import { type PracticeResult, weights } from './results.ts';

export interface ScoredTask extends PracticeResult {
  startedAt: Instant;
  /** The points at the first check and at the best one, out of 100. */
  firstPoints: number;
  points: number;
  help: TaskHelp;
  /** The share of the points that the submission earned, after the help before it is deducted. */
  submitted: number;
  /** `submitted`, plus a small share of the points that were gained later. */
  examScore: number;
}

/** Each hint costs this share of a task's points, up to `maxHintCost`. The solution costs all of them. */
const hintCost = 0.2;
const maxHintCost = 0.6;
/** The exam has no check, so the points that are gained after the submission count only this much. */
const resubmissionShare = 0.1;
/** After this time, a solution that still counts as help is no longer fresh in the user's mind. */
const overnight = 8 * 3600_000;

/** The share of the points that remains after this help. */
const shareAfterHelp = ({ hints, solution }: TaskHelp): number =>
  solution ? 0 : 1 - Math.min(maxHintCost, hints * hintCost);

export const addLaterPoints = (submitted: number, gained: number, help: TaskHelp): number =>
  submitted + (resubmissionShare * Math.max(0, gained) * shareAfterHelp(help)) / 100;

function scoreSubmission(attempt: LabAttempt): number {
  const { points, firstPoints = points, helpAtSubmission } = attempt;
  const help = helpAtSubmission ?? helpOf(attempt);
  // Older versions did not record whether a failed check came before or after the solution, so it counts half.
  const isOrderUnknown = !helpAtSubmission && help.solution && firstPoints < 100;
  return (
    (firstPoints / 100) * (isOrderUnknown ? shareAfterHelp({ ...help, solution: false }) / 2 : shareAfterHelp(help))
  );
}

export function scoreAttempt(attempt: LabAttempt, target: number): ScoredTask {
  const { lab, startedAt, at, points, firstPoints = points, time, earlierSolutionAt = startedAt } = attempt;
  const [help, minutes, submitted] = [helpOf(attempt), time / 60_000, scoreSubmission(attempt)];
  const isSuccess = firstPoints === 100 && isUnaided(help) && minutes <= target;
  const isCopied = help.solution && startedAt - earlierSolutionAt < overnight;
  return {
    kind: 'lab',
    id: lab,
    startedAt,
    at,
    firstPoints,
    points,
    help,
    submitted,
    examScore: addLaterPoints(submitted, points - firstPoints, help),
    score: ((firstPoints + points) / 200) * (help.solution ? 0.2 : shareAfterHelp(help)),
    grade: points < 100 || isCopied ? grades.again : isSuccess ? grades.easy : grades.hard,
    minutes,
    target,
    weight: weights.lab,
  };
}

/** Each built-in page counts like a hint. */
export function scoreExamTask({ startedAt, at, practice }: ExamRecord, task: TaskRecord): ScoredTask {
  const { lab, points, time, minutes, pages = [] } = task;
  return {
    ...scoreAttempt({ lab, startedAt, at, points, time, hints: pages.length }, Math.max(1, minutes)),
    kind: 'exam',
    weight: practice ? weights.practiceExam : weights.exam,
  };
}

const wasOnlyRead = ({ points, time, minutes }: TaskRecord): boolean => points === 0 && time < minutes * 15_000;

/** Whether the user ended the exam after only a look at it. The app opens the first task by itself. */
export function isAbandoned({ tasks }: ExamRecord): boolean {
  const opened = tasks.filter((task) => task.opened);
  return opened.every(wasOnlyRead) && (opened.length <= 1 || opened.length < tasks.length / 3);
}

/**
 * The tasks whose points show what the user can do. Those that time did not allow are left to the pace. A task that was
 * skipped with time to spare counts as 0, unless the user ended the exam near its start.
 */
export function listDecidedTasks(exam: ExamRecord): TaskRecord[] {
  if (isAbandoned(exam)) return [];
  const { tasks, duration } = exam;
  const opened = tasks.filter((task) => task.opened);
  const ranOutOfTime = sumOf(tasks, ({ time }) => time) >= 0.9 * duration;
  if (ranOutOfTime) return opened.filter((task) => !wasOnlyRead(task));
  return opened.length >= tasks.length / 3 ? [...tasks] : opened;
}
