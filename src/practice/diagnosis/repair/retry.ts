// Decides whether a task can still be solved from a state, and offers an earlier state after a mistake that cannot be undone.
import { WorkBudget } from '#lib/sim/index.ts';
import { Attempts } from '../blame/attempts.ts';
import { isRestart } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { isOwnedByHelm } from '../damage.ts';
import { listOwnSteps } from '../ownSteps.ts';
import { phrase } from '../phrases.ts';
import { forkCluster, recordReference, type ScriptRun } from '../scripts.ts';
import { findCommands } from '../search/commands.ts';
import { compareWith } from '../search/comparison.ts';
import { RepairSearch } from '../search/index.ts';
import { nameStep } from '../text/origins.ts';
import { listFailures } from '../trial.ts';
import type { DiagnosedTask, RepairStep, Work, WorkStep } from '../types.ts';
import { tryWithinBudget, Verifier } from '../verifier.ts';

const proof = Symbol('proof');

/** The step returns to the start of the task, or to a state from which the solution's commands have passed. */
export interface ProvenRetry {
  readonly [proof]: true;
  readonly step: RepairStep;
}

const maxSearchWork = 200_000;

/** Repairs the state until it passes. A search that runs out of budget has shown no dead end. */
export function leadsToSolution(
  task: DiagnosedTask,
  work: Work,
  solution: ScriptRun,
  budget = new WorkBudget(maxSearchWork),
): boolean {
  const { state } = work;
  const results = listFailures(task, forkCluster(state));
  if (results.length === 0) return true;

  const comparison = compareWith(task, state, results, solution);
  const context = { task, work, comparison, attempts: new Attempts(task, work, solution) };
  const verifier = Verifier.of(task, state, budget, results);
  const found = tryWithinBudget(() => new RepairSearch(verifier, context, results).find())?.proof;
  if (!found) return verifier.hasStoppedEarly;
  if (found.edits.some((edit) => !isRestart(edit) && isOwnedByHelm(state, edit.subject))) return false;

  return (
    found.remaining === 0 || leadsToSolution(task, { ...work, state: found.trial.cluster.state }, solution, budget)
  );
}

function isSolvableBefore(task: DiagnosedTask, { steps }: Work, index: number, solution?: ScriptRun): boolean {
  const state = steps
    .slice(index)
    .find((step) => step.loadBefore())
    ?.loadBefore();
  if (!state) return false;
  if (index === 0 && listStateDifferences(task, state, task.start).every(isRestart)) return true;

  const work = { steps: steps.slice(0, index), state };
  const reference = solution ?? recordReference(task, task.lab.solution);
  const comparison = compareWith(task, state, [], reference);
  const context = { task, work, comparison, attempts: new Attempts(task, work, reference) };
  const verifier = Verifier.of(task, state, new WorkBudget(maxSearchWork));
  return tryWithinBudget(() => findCommands(verifier, context)) !== undefined;
}

/** Offers the state before `step` if the solution's commands pass from there, and otherwise the start. */
export function adviseRetry(
  task: DiagnosedTask,
  work: Work,
  step: WorkStep | undefined,
  solution: ScriptRun | undefined,
): ProvenRetry {
  const own = { ...work, steps: listOwnSteps(work) };
  const named = step ? own.steps.indexOf(step) : -1;
  const index = [named, 0].find((each) => each >= 0 && isSolvableBefore(task, own, each, solution));
  if (index === undefined)
    return { [proof]: true, step: { text: phrase('repair.reset'), command: 'cka-lab reset', retry: 0 } };
  const text = step && index === named ? phrase('repair.retry', { step: nameStep(step) }) : phrase('repair.reset');
  return { [proof]: true, step: { text, command: `cka-lab review --retry ${index + 1}`, retry: index + 1 } };
}
