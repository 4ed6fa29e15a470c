// Converts the saved progress into weighted results. Everything else is derived from them, so no model state is saved.
import type { Grade } from 'ts-fsrs';
import type { Instant } from '#lib/sim/index.ts';
import {
  type Drill,
  type DrillRun,
  type ExamRecord,
  incidentMinutes,
  type Lab,
  type LabAttempt,
  parseIncidentId,
  type Tutorial,
  type UserProgress,
} from '../labs/index.ts';
import { dayLength, grades } from './memory.ts';

export interface PracticeResult {
  /** An incident is a lab, and `exam` is one task of an exam. */
  kind: 'exam' | 'lab' | 'drill' | 'tutorial';
  /** The ID of the lab, drill or tutorial. */
  id: string;
  /** Never later than now. */
  at: Instant;
  /** The saved date, if it is in the future because the computer's clock was wrong. */
  futureAt?: Instant;
  /** The share of the points that the same work would earn in an exam, from 0 to 1. */
  score: number;
  /** `again` is a failure. `easy` is a task with full points at the first check, without help and in time. */
  grade: Grade;
  /** The time used and the target time, in minutes. */
  minutes: number;
  target: number;
  /** How much the result counts. A first attempt at a lab has weight 1. */
  weight: number;
  /** The user had done this exercise before. */
  isRepeat?: boolean;
}

const weights = { exam: 2, practiceExam: 1.5, lab: 1, drill: 0.1, tutorial: 0.1 };

/** A repeated exercise regains its full weight after this time. */
const repeatRecovery = 5 * dayLength;

/** The assumed age of results that earlier releases saved without a date. */
export const undatedAge = 30 * dayLength;

export const isFailure = ({ grade }: PracticeResult): boolean => grade === grades.again;

/** A run is a miss if the user gave up or took more than twice the target time. */
export const isMiss = ({ done, time }: Pick<DrillRun, 'done' | 'time'>, par: number): boolean =>
  !done || time > par * 2000;

export const gradeDrillRun = (run: DrillRun, par: number): Grade =>
  isMiss(run, par) ? grades.again : run.time > par * 1000 ? grades.hard : grades.good;

function scoreAttempt(attempt: Omit<LabAttempt, 'startedAt'>, target: number): PracticeResult {
  const { lab, at, points, firstPoints = points, hints, helped, time } = attempt;
  const minutes = time / 60_000;
  const isSuccess = firstPoints === 100 && hints === 0 && minutes <= target;
  return {
    kind: 'lab',
    id: lab,
    at,
    // An exam has no checks, so points that were gained after the first check count half.
    score: ((firstPoints + points) / 200) * (helped ? 0.2 : Math.max(0.4, 1 - hints * 0.2)),
    grade: points < 100 || helped ? grades.again : isSuccess ? grades.easy : grades.hard,
    minutes,
    target,
    weight: weights.lab,
  };
}

/** A task that was never opened reveals nothing about a skill. */
const scoreExamTasks = ({ at, practice, tasks }: ExamRecord): PracticeResult[] =>
  tasks
    .filter(({ opened }) => opened)
    .map(({ lab, points, time, minutes }) => ({
      ...scoreAttempt({ lab, at, points, time, hints: 0 }, Math.max(1, minutes)),
      kind: 'exam',
      weight: practice ? weights.practiceExam : weights.exam,
    }));

export const treatFutureAsNow = (result: PracticeResult, now: Instant): PracticeResult =>
  result.at > now ? { ...result, at: now, futureAt: result.at } : result;

/** Sorts by time, and discounts a result that follows soon after one for the same exercise, unless it is worse. */
function discountRepeats(results: readonly PracticeResult[], now: Instant): PracticeResult[] {
  const latest = new Map<string, PracticeResult>();
  return results
    .toSorted((a, b) => a.at - b.at)
    .map((result) => treatFutureAsNow(result, now))
    .map((result) => {
      const before = latest.get(result.id);
      latest.set(result.id, result);
      if (!before) return result;
      const share = result.score < before.score ? 1 : Math.min(1, (result.at - before.at) / repeatRecovery);
      return { ...result, weight: result.weight * share, isRepeat: true };
    });
}

/** The results of labs, incidents and exam tasks, oldest first. Attempts at labs that no longer exist are ignored. */
export function listTaskResults(progress: UserProgress, labs: readonly Lab[], now: Instant): PracticeResult[] {
  const targets = new Map(labs.map(({ id, minutes }) => [id, minutes]));
  const targetOf = (id: string): number | undefined => {
    const incident = parseIncidentId(id);
    return incident ? incidentMinutes[incident.level] : targets.get(id);
  };
  const attempted = new Set(progress.attempts.map(({ lab }) => lab));
  const undated = Object.entries(progress.labs)
    .filter(([lab, { checks }]) => checks > 0 && !attempted.has(lab))
    .map(([lab, { best, fastest = 0 }]) => ({ lab, at: now - undatedAge, points: best, time: fastest, hints: 0 }));
  const results = [
    ...[...undated, ...progress.attempts].flatMap((attempt) => {
      const target = targetOf(attempt.lab);
      return target === undefined ? [] : [scoreAttempt(attempt, target)];
    }),
    ...progress.exams.flatMap(scoreExamTasks),
  ];
  return discountRepeats(results, now);
}

/** A repeat within a round follows the solution, so it is ignored. */
export function listDrillResults(runs: readonly DrillRun[], drills: readonly Drill[], now: Instant): PracticeResult[] {
  const pars = new Map(drills.map(({ id, par }) => [id, par]));
  return discountRepeats(
    runs.flatMap((run): PracticeResult[] => {
      const par = pars.get(run.drill);
      if (par === undefined || run.repeat) return [];
      const [score, grade] = [isMiss(run, par) ? 0 : 1, gradeDrillRun(run, par)];
      const times = { at: run.at, minutes: run.time / 60_000, target: par / 60 };
      return [{ kind: 'drill', id: run.drill, score, grade, ...times, weight: weights.drill }];
    }),
    now,
  );
}

export const scoreTutorial = ({ id, minutes }: Tutorial, at: Instant): PracticeResult => ({
  kind: 'tutorial',
  id,
  at,
  score: 1,
  grade: grades.hard,
  minutes,
  target: minutes,
  weight: weights.tutorial,
});
