// Finds by experiment the fewest commands of the solution that make the failed checks pass.
import type { ClusterState } from '#cluster/index.ts';
import { mayInspect } from '../review/commandText.ts';
import { isRestart, listStateDifferences } from './differences.ts';
import { isReadOnly, isShellSetup, isWait } from './lines.ts';
import { findWriter } from './origins.ts';
import { forkCluster, openShell, type ScriptStep } from './scripts.ts';
import { applyOnce, BudgetSpent, type Comparison, Experiment, type SearchGoal, tryWithinBudget } from './search.ts';
import type { DiagnosedTask, Difference } from './types.ts';

/** Whether a command of a script changes something that the task is about, and not only a scratch file. */
export function isAction(task: DiagnosedTask, { line, loadBefore, after }: ScriptStep): boolean {
  const before = loadBefore();
  if (!before || isWait(line) || isReadOnly(line)) return false;
  if (isShellSetup(line) && !/^\w+=.*\bkubectl\b/.test(line)) return false;
  if (listStateDifferences(task, before, after).some((each) => !isRestart(each))) return true;
  const isScratch = /[^2&]>|\bsed -i|\btee\b/.test(line) && !/\| *(k|kubectl) |^ssh |\bexec\b/.test(line);
  return !isScratch && !(mayInspect(line) && !/\b(delete|restart|exec|cp|apply|replace|approve)\b/.test(line));
}

export interface StepRepair {
  steps: readonly ScriptStep[];
  /** The differences that were applied first. */
  undone: readonly Difference[];
  state: ClusterState;
}

/** A command that waits for something that a repair has left out must not wait for long, in milliseconds. */
const maxStepTime = 200_000;
const maxSuffixes = 6;

/**
 * Finds the last commands of the script that pass on the user's state, and drops each of them that is not needed.
 * With `isRedo`, the user has done all the work, so probably only its end must be repeated.
 */
export function searchSteps(
  goal: SearchGoal,
  { reference, differences }: Comparison,
  undone: readonly Difference[] = [],
  isRedo = false,
): StepRepair | undefined {
  const { task } = goal;
  const state = undone.length > 0 ? applyOnce(goal, reference.state, undone).cluster.state : goal.state;
  const actions = reference.steps.filter((step) => isAction(task, step));
  const experiment = new Experiment(goal, actions, (subset) => {
    const cluster = forkCluster(state);
    const run = openShell(cluster, maxStepTime);
    let hasStarted = false;
    for (const step of reference.steps) {
      hasStarted ||= subset.includes(step);
      const isNeeded = actions.includes(step)
        ? subset.includes(step)
        : step.loadBefore() !== undefined && (hasStarted || !isWait(step.line));
      if (isNeeded && goal.budget.isSpent) throw new BudgetSpent();
      if (isNeeded) run(step.line);
    }
    return { cluster, recreated: [] };
  });
  // The work probably has to continue at or just before the first command whose effect is missing.
  const writers = differences.flatMap((each) =>
    isRestart(each) || each.reference === undefined
      ? []
      : (reference.steps[(findWriter(reference, each) ?? 0) - 1] ?? []),
  );
  const next = actions.findIndex((step) => writers.includes(step));
  const starts = new Set(
    [...(isRedo ? [actions.length - 1, actions.length - 2] : []), next, next - 1, ...actions.keys()].filter(
      (i) => i >= 0,
    ),
  );
  const suffixes = [...starts].map((i) => actions.slice(i));
  let steps = [...suffixes.slice(0, maxSuffixes), ...actions.slice(0, maxSuffixes).map((step) => [step])].find(
    experiment.solves,
  );
  if (!steps) return undefined;
  for (const step of steps) {
    const fewer: ScriptStep[] = steps.filter((other) => other !== step);
    if (fewer.length > 0 && tryWithinBudget(() => experiment.solves(fewer))) steps = fewer;
  }
  return { steps, undone, state: experiment.run(steps).cluster.state };
}
