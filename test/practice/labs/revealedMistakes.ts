// Computes the entries of src/practice/labs/revealedMistakes.json.
import { readLabs } from '#app/content/labs.ts';
import type { ProofRuns } from '#app/proofs/runs.ts';
import { surveyVerification } from '#app/proofs/verificationProof.ts';
import { generateTask, type Lab, listTaskFamilies } from '#practice/labs/index.ts';
import type { RevealedMistakes } from '#practice/labs/revealedMistakes.ts';
import { taskOfGoal } from './generated/seeds.ts';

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
