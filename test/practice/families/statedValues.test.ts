// Tests what the proofs of a generated task refuse.
import { describe, expect, it } from 'vitest';
import type { TaskLevel } from '#practice/families/family.ts';
import { generateTask } from '#practice/families/index.ts';
import { priorityGoal } from '#practice/families/scheduling/priority.ts';
import type { Lab } from '#practice/labs/index.ts';
import { fillFirstValues } from '../../tasks/catalog.ts';
import { listFailedProofs, listProofsOfKind } from '../../tasks/lab.ts';
import { createProofRuns } from '../labs/learner.ts';
import { taskOfGoal } from './seeds.ts';
import { listContradictions } from './statedValues.ts';

describe('the proofs refuse', () => {
  const taskAt = (level: TaskLevel): Lab =>
    fillFirstValues(generateTask(taskOfGoal('gen-scheduling', priorityGoal, level)));

  function listProblems(lab: Lab): unknown[] {
    const runs = createProofRuns(lab);
    return [
      ...listContradictions(lab),
      ...listFailedProofs(runs, listProofsOfKind(runs, 'solution')).map(([first]) => first),
    ];
  }

  /** Adds 2 to the value of the new PriorityClass in the checks, and wherever the solution has it. */
  function shiftValue(lab: Lab): { lab: Lab; value: number } {
    const value = Number(/object\.value == (\d+)/.exec(JSON.stringify(lab.checks))?.[1]);
    const shift = (text: string): string => text.replaceAll(String(value), String(value + 2));
    return {
      value,
      lab: { ...lab, checks: JSON.parse(shift(JSON.stringify(lab.checks))), solution: shift(lab.solution) },
    };
  }

  it('a solution that only lists the Pods', () => {
    expect(listProblems({ ...taskAt(2), solution: 'kubectl get pods\n' })).toEqual(['solution.sh: 0 points']);
  });

  it('a check and a solution that agree on another value than the text states', () => {
    const { lab, value } = shiftValue(taskAt(1));
    expect(listProblems(lab)).toEqual([
      `a check requires ${value + 2}, which the text does not state; state it, or calculate it in the solution`,
      `the text states \`${value}\`, which no check, setup or solution has`,
    ]);
  });

  it('a check that requires another value than the text describes', () => {
    const { lab, value } = shiftValue(taskAt(2));
    expect(listProblems(lab)).toEqual(['solution.sh: 79 points']);
    expect(listProblems({ ...lab, solution: lab.solution.replace(/\$\(\(.*\)\)/, String(value + 2)) })).toEqual([
      `a check requires ${value + 2}, which the text does not state; state it, or calculate it in the solution`,
    ]);
  });
});
