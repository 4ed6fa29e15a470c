// Rounds the points of an exam to tenths, so that those of checks add up to their task, and those of tasks to the score.
import { type CheckResult, withLimitNote } from '../labs/score.ts';
import type { TaskRecord } from './examRecord.ts';

export interface TaskWithPoints extends TaskRecord {
  /** The points contributed to the exam total, from 0 to `weight`. */
  earned: number;
}

export const roundToTenth = (number: number): number => Math.round(number * 10) / 10;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

/** Converts hundredths to points with this total, by the largest remainder method. An exact tenth stays as it is. */
function apportion(hundredths: readonly number[], total: number): number[] {
  const tenths = hundredths.map((value) => Math.floor(value / 10));
  const missing = Math.max(0, Math.round(total * 10) - sum(tenths));
  const roundedUp = [...hundredths.entries()]
    .filter(([, value]) => value % 10 > 0)
    .sort(([, a], [, b]) => (b % 10) - (a % 10))
    .slice(0, missing)
    .map(([index]) => index);

  return tenths.map((value, index) => (value + Number(roundedUp.includes(index))) / 10);
}

export function addTaskPoints(tasks: readonly TaskRecord[]): TaskWithPoints[] {
  const hundredths = tasks.map(({ weight, points }) => weight * points);
  const earned = apportion(hundredths, sum(hundredths) / 100);

  return tasks.map((task, index) => ({ ...task, earned: earned[index] ?? 0 }));
}

/** The earned and the lost points are rounded separately, so that a check that has passed has all of its points. */
export function addCheckPoints({ results, weight, earned }: TaskWithPoints): CheckResult[] {
  const gains = apportion(
    results.map((result) => weight * result.points),
    earned,
  );
  const losses = apportion(
    results.map((result) => weight * (result.weight - result.points)),
    weight - earned,
  );

  return results.map((result, index) => {
    const points = gains[index] ?? 0;
    return { ...withLimitNote(result, '%'), inExam: { points, weight: roundToTenth(points + (losses[index] ?? 0)) } };
  });
}
