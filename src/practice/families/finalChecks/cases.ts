// The answers that a final check can open, and which one a seed draws. `npx tsx scripts/finalChecks.ts` updates the list.
import { seededInt } from '#lib/sim/index.ts';
import saved from './cases.json' with { type: 'json' };

/** The names of scripts, such as `solution.sh`, `also/manifest.sh` and `wrong/port.sh`. Both are empty if one would be. */
export interface TaskAnswers {
  right: readonly string[];
  wrong: readonly string[];
}

/** By the ID of a generated task. No exam reserves such a task. */
export type FinalCheckCases = Readonly<Record<string, TaskAnswers>>;

/** Identifies the script of the open final check, without showing it to a user who reads the saved progress. */
export interface SealedAnswer {
  seed: number;
  digest: number;
}

export const readFinalCheckCases = (): FinalCheckCases => saved;

const rightPercentage = 40;

/** Ranks are independent, so a new entry changes only the seeds that draw it. */
const sortByRank = (names: readonly string[], seed: number): string[] =>
  names
    .map((name) => ({ name, rank: seededInt(2 ** 30, `final-check/${seed}`, name) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ name }) => name);

/** Returns the IDs of all usable tasks. The seed draws the first one. */
export const rankFinalCheckTasks = (seed: number, cases = readFinalCheckCases()): string[] =>
  sortByRank(
    Object.keys(cases).filter((id) => cases[id]?.wrong.length),
    seed,
  );

/** Whether the answer is right depends only on the seed, so the task is no clue. */
export function drawAnswer(task: string, seed: number, cases = readFinalCheckCases()): string {
  const isRight = seededInt(100, `final-check/${seed}`, 'right') < rightPercentage;
  const [name] = sortByRank(cases[task]?.[isRight ? 'right' : 'wrong'] ?? [], seed);
  if (name === undefined) throw new Error(`${task} has no final check`);
  return name;
}
