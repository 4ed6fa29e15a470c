// Computes the entries of test/practice/labs/revealedMistakes.json.
import { readLabs } from '#app/content/labs.ts';
import type { ProofRuns } from '#app/proofs/runs.ts';
import { surveyVerification } from '#app/proofs/verificationProof.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { taskOfGoal } from '../families/seeds.ts';
import type { RevealedMistakes } from './savedRevealedMistakes.ts';

export const listSurveyedTasks = (): Lab[] => [
  ...readLabs().filter(({ steps }) => !steps),
  ...listTaskFamilies().flatMap(({ id, goals }) =>
    goals.flatMap((goal) => goal.levels.map((level) => generateTask(taskOfGoal(id, goal, level)))),
  ),
];

export const findRevealedMistakes = (runs: ProofRuns): RevealedMistakes =>
  Object.fromEntries(
    [...surveyVerification(runs, {}).revealing].map(([name, [first = null]]) => [name.replace('wrong/', ''), first]),
  );
