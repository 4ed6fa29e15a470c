// Tests which steps of a solution count as help.
import { expect, it } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../labs/learner.ts';

it('counts the steps that investigate as hints, and the first change as the solution', () => {
  const session = new Session(createMemorySessionStore(readLabs(), initialClusterState, () => 1772445600000));
  session.start('ts-apiserver-manifest-yaml');
  const { steps, investigationSteps, shown } = session.peekSolution();
  expect([shown, steps[investigationSteps]?.title]).toMatchInlineSnapshot(`
    [
      0,
      "Correct the kind and the indentation",
    ]
  `);
  const help = steps.map(() => {
    session.revealSolutionStep();
    const { hintsUsed, helped } = session.opened();
    return `${hintsUsed} hints${helped ? ' and the solution' : ''}`;
  });
  expect(help).toMatchInlineSnapshot(`
    [
      "1 hints",
      "2 hints",
      "3 hints",
      "3 hints and the solution",
      "3 hints and the solution",
    ]
  `);
  expect(session.revealSolutionStep().shown).toBe(steps.length);
  session.reset();
  expect(session.peekSolution().shown).toBe(0);
});
