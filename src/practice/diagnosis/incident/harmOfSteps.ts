// Tests the needless changes of each step on the solved cluster, for the review. In the user's own cluster, an open fault
// hides the harm of a guess, and a right repair can break a check by exposing the next fault.
import type { CheckResult } from '../../labs/index.ts';
import { findWriter } from '../blame/writers.ts';
import { forceEdits, listFailures } from '../trial.ts';
import type { RecordedWork } from '../types.ts';
import { compareWithSolution } from './comparison.ts';
import { createTransfer, listGuesses } from './guesses.ts';

/** The checks that would fail after a step even if everything else were repaired. */
export type StepHarm = readonly Pick<CheckResult, 'id' | 'findings'>[];

/** Slow. Returns an entry for each step that is not inherited. */
export function testSteps({ task, work }: RecordedWork): StepHarm[] {
  const checks = task.lab.checks.filter(({ id }) => id !== 'reboot');

  return work.steps.flatMap((step, i): StepHarm[] => {
    if (step.isInherited) return [];
    if (!step.loadBefore()) return [[]];

    const next = work.steps.slice(i + 1).find((later) => later.loadBefore());
    const done = { steps: work.steps.slice(0, i + 1), state: next?.loadBefore() ?? work.state };
    const comparison = compareWithSolution(task, done);
    const own = listGuesses(done, comparison).find(([change]) => change && findWriter(done, change) === step);
    if (!own) return [[]];

    const solved = comparison.solution.state;
    const cluster = forceEdits(solved, createTransfer(task, solved, done.state)(own));
    return [listFailures(task, cluster, checks).map(({ id, findings }) => ({ id, findings }))];
  });
}
