// Finds the seed of a particular final check.
import { drawAnswer, rankFinalCheckTasks } from '#practice/families/finalChecks/cases.ts';

export function findFinalCheckSeed(task: string, answer: string): number {
  for (let seed = 0; seed < 100_000; seed++)
    if (drawAnswer(task, seed) === answer && rankFinalCheckTasks(seed)[0] === task) return seed;
  throw new Error(`no seed draws ${answer} of ${task}`);
}
