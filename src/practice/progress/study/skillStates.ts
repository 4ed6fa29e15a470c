// The state of each skill, and the kind of exercise that takes it to the next state.
import type { Instant } from '#lib/sim/index.ts';
import { retentionDays } from './history.ts';
import type { SkillResult } from './practiceLevel.ts';
import { isFailure, isTestResult } from './results.ts';

export type SkillState = 'not-started' | 'tried' | 'learned' | 'practiced' | 'proven' | 'due';

export interface SkillProgress {
  state: SkillState;
  nextStep: 'tutorial' | 'lab' | 'test';
  /** The latest test or exam task, and the latest task that was solved without the solution. */
  lastTest: SkillResult | undefined;
  lastSolve: SkillResult | undefined;
  /** The number of tests and exam tasks in a row that have lost points, up to the latest. */
  failedTests: number;
  /** The latest test or exam task lost points, and the user has not practiced the skill since. */
  awaitsPractice: boolean;
  /** The skill is marked: until it is practiced, and after two failed tests until one is solved. */
  hasLostPoints: boolean;
}

/** A test that has lost points only on other skills is no failure among the results of this one. */
function findUnprovenState(results: readonly SkillResult[]): SkillState {
  if (results.some((one) => one.solved === 'alone' || (isTestResult(one) && !isFailure(one)))) return 'practiced';
  if (results.some(({ kind, solved, isTestedOut }) => solved || (kind === 'tutorial' && !isTestedOut)))
    return 'learned';
  return results.some(({ kind }) => kind !== 'drill') ? 'tried' : 'not-started';
}

/** `results` are those that involve the skill, oldest first. */
export function computeSkillProgress(
  results: readonly SkillResult[],
  hasOpenLoss: boolean,
  daysSince: (at: Instant) => number,
): SkillProgress {
  // A task that lost points for another reason than this skill counts only as practice.
  const tests = results.filter((one) => isTestResult(one) && (!one.loss || isFailure(one)));
  const lastTest = tests.at(-1);
  const failedTests = tests.length - 1 - tests.findLastIndex((one) => !isFailure(one));

  const lastSolve = results.findLast((one) => one.kind !== 'drill' && one.kind !== 'tutorial' && !isFailure(one));
  const practicedAt = Math.max(lastSolve?.at ?? 0, results.findLast(({ kind }) => kind === 'tutorial')?.at ?? 0);
  const awaitsPractice = failedTests > 0 && practicedAt <= (lastTest?.at ?? 0);
  const hasLostPoints = awaitsPractice || failedTests > 1;
  const known = { lastTest, lastSolve, failedTests, awaitsPractice, hasLostPoints };

  if (lastTest && failedTests === 0 && !hasOpenLoss)
    return { state: daysSince(lastTest.at) < retentionDays ? 'proven' : 'due', nextStep: 'test', ...known };

  const state = findUnprovenState(results);
  // After lost points, the skill needs practice before it is tested again.
  if (lastSolve) return { state, nextStep: lastTest && lastTest.at > lastSolve.at ? 'lab' : 'test', ...known };
  return { state, nextStep: results.some(({ kind }) => kind === 'tutorial') ? 'lab' : 'tutorial', ...known };
}

export const isProven = ({ state }: Pick<SkillProgress, 'state'>): boolean => state === 'proven' || state === 'due';

/** What the screens show of a state, from the lowest to the highest. */
export const skillLevels = ['notYet', 'learned', 'practiced', 'proven'] as const;

export type SkillLevel = (typeof skillLevels)[number];

export function levelOf({ state }: Pick<SkillProgress, 'state'>): SkillLevel {
  if (state === 'not-started' || state === 'tried') return 'notYet';
  return state === 'due' ? 'proven' : state;
}
