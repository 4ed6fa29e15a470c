// Converts the saved progress into weighted results. Everything else is derived from them, so no model state is saved.
import type { Grade } from 'ts-fsrs';
import type { Instant } from '#lib/sim/index.ts';
import { type Drill, type Tutorial, worksOffline } from '../../labs/index.ts';
import type { SlipKind } from '../../labs/slips.ts';
import type { DrillRun } from '../index.ts';
import { dayLength, grades } from './memory.ts';

export interface PracticeResult {
  /** `lab` is any task in practice, and `exam` is one task of an exam. */
  kind: 'exam' | 'test' | 'lab' | 'drill' | 'tutorial';
  /** The ID of the lab, drill or tutorial. */
  id: string;
  /** Never later than now. */
  at: Instant;
  /** The saved date, if it is in the future because the computer's clock was wrong. */
  futureAt?: Instant;
  /** How well the exercise went, from 0 to 1. It decides what to practice. */
  score: number;
  /** `again` is a failure. `easy` is a task with full points, without help and in time. */
  grade: Grade;
  /** The time used and the target time, in minutes. A time of 0 is unknown. */
  minutes: number;
  target: number;
  /** How much the result counts. A first attempt at a lab has weight 1. */
  weight: number;
  /** The user had done this exercise before. */
  isRepeat?: boolean;
  /** The skills whose own checks failed, and the slips if they explain all lost points. Undefined if that is unknown. */
  loss?: { skills: readonly string[]; untested?: readonly string[]; slips: readonly SlipKind[] };
  /** Slips explain all lost points, and none of them is work that was left undone. */
  isCareless?: true;
  /** Set for a task with full points. `solves.ts` has the rule. */
  solved?: 'alone' | 'withHelp';
  /** The user passed only the challenge of the tutorial. */
  isTestedOut?: true;
}

export const weights = { exam: 2, practiceExam: 1.5, lab: 1, drill: 0.1, tutorial: 0.1 };

/** A repeated exercise regains its full weight after this time. */
const repeatRecovery = 5 * dayLength;

/** The assumed age of results that earlier releases saved without a date. */
export const undatedAge = 30 * dayLength;

export const isFailure = ({ grade }: PracticeResult): boolean => grade === grades.again;

/** Tests and exam tasks are taken without help. */
export const isTestResult = ({ kind }: PracticeResult): boolean => kind === 'test' || kind === 'exam';

/** A run is a miss if the user gave up, had to correct an answer, or took more than twice the target time. */
export const isMiss = (run: Pick<DrillRun, 'done' | 'time' | 'firstTry' | 'ignoresSpeed'>, par: number): boolean =>
  !run.done || run.firstTry === false || (run.time > par * 2000 && !run.ignoresSpeed);

export const gradeDrillRun = (run: DrillRun, par: number): Grade =>
  isMiss(run, par) ? grades.again : run.time > par * 1000 ? grades.hard : grades.good;

export const treatFutureAsNow = <Result extends PracticeResult>(result: Result, now: Instant): Result =>
  result.at > now ? { ...result, at: now, futureAt: result.at } : result;

/** Sorts by time, and discounts a result that follows soon after one for the same exercise, unless it is worse. */
export function discountRepeats<Result extends PracticeResult>(results: readonly Result[], now: Instant): Result[] {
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

/** A repeat within a round follows the solution, so it is ignored. So is a skipped drill that needs the internet. */
export function listDrillResults(runs: readonly DrillRun[], drills: readonly Drill[], now: Instant): PracticeResult[] {
  const pars = new Map(drills.map(({ id, par }) => [id, par]));
  const online = drills.filter((drill) => !worksOffline(drill)).map(({ id }) => id);
  return discountRepeats(
    runs.flatMap((run): PracticeResult[] => {
      const par = pars.get(run.drill);
      if (par === undefined || run.repeat || (!run.done && online.includes(run.drill))) return [];
      const score = isMiss(run, par) ? 0 : 1;
      const grade = gradeDrillRun(run, par);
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
