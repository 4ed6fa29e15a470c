// Decides which goal a seed draws.
import { seededInt } from '#lib/sim/index.ts';
import { listTaskFamilies } from './families.ts';
import type { TaskGoal } from './family.ts';
import { formatGeneratedId, type GeneratedOptions } from './id.ts';

/** A seed draws the goal with the lowest rank. Ranks are independent, so a new goal changes only the tasks that draw it. */
export const rankGoal = (options: GeneratedOptions, goal: TaskGoal): number =>
  seededInt(2 ** 30, formatGeneratedId(options), goal.id);

/** Faster than `findGoal`, because most seeds are ruled out by one or two ranks. */
export function drawsGoal(options: GeneratedOptions, id: string): boolean {
  const all = listTaskFamilies().find((family) => family.id === options.family)?.goals ?? [];
  const goals = all.filter(({ levels }) => levels.includes(options.level));
  const goal = goals.find((one) => one.id === id);
  if (!goal) return false;

  const rank = rankGoal(options, goal);
  return goals.every((other) => other === goal || rankGoal(options, other) >= rank);
}

export function findGoal(options: GeneratedOptions): TaskGoal {
  const { family, level } = options;
  const goals = listTaskFamilies().find(({ id }) => id === family)?.goals ?? [];
  const [first] = goals
    .filter(({ levels }) => levels.includes(level))
    .map((goal) => ({ goal, rank: rankGoal(options, goal) }))
    .sort((a, b) => a.rank - b.rank);
  if (!first) throw new Error(`${family} has no goal of level ${level}`);
  return first.goal;
}
