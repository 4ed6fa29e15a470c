// Tests the saved result of the verification proof as a whole. The proofs of each task compare its entry with a new run.
import { expect, it } from 'vitest';
import { listSurveyedTasks } from './revealedMistakes.ts';
import { revealedMistakes } from './savedRevealedMistakes.ts';

it('has every lab, and every goal at each level', { tags: ['nightly'] }, () => {
  const ids = listSurveyedTasks().map(({ id }) => id);
  expect(Object.keys(revealedMistakes).sort(), 'run `npm run update -- ID`').toEqual(ids.sort());
});

it('reveals at least 95% of the mistakes', () => {
  const positions = Object.values(revealedMistakes).flatMap((mistakes) => Object.values(mistakes));
  expect(positions.filter((position) => position !== null).length / positions.length).toBeGreaterThanOrEqual(0.95);
});
