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
  // After lost points, the skill needs practice before it is tested again.
  if (lastSolve)
    return { state: 'practiced', nextStep: lastTest && lastTest.at > lastSolve.at ? 'lab' : 'test', ...known };
  if (results.some(({ kind }) => kind === 'tutorial')) return { state: 'learned', nextStep: 'lab', ...known };
  const isTried = results.some(({ kind }) => kind !== 'drill');
  return { state: isTried ? 'tried' : 'not-started', nextStep: 'tutorial', ...known };
}

export const isProven = ({ state }: Pick<SkillProgress, 'state'>): boolean => state === 'proven' || state === 'due';
