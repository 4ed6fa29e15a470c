// Chooses the steps that the last hint displays. Each has been typed on a copy and has gained a check, so hints cannot loop.
import { WorkBudget } from '#lib/sim/index.ts';
import { Attempts } from '../blame/attempts.ts';
import { type Difference, isRestart } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { phrase } from '../phrases.ts';
import type { ScriptRun, ScriptStep } from '../scripts.ts';
import { findCommands } from '../search/commands.ts';
import { compareWith } from '../search/comparison.ts';
import { nameStep } from '../text/origins.ts';
import type { DiagnosedTask, RepairStep, Work, WorkStep } from '../types.ts';
import { tryWithinBudget, type TypedRepair, Verifier } from '../verifier.ts';
import { type DraftContext, draftStyles, RepairDraft } from './draft.ts';

/** The search may have spent its own budget, and a repair that it has found is still worth typing. */
const maxTypingWork = 400_000;
const maxPartialRepairs = 3;

const listSteps = ({ steps, remaining }: TypedRepair): RepairStep[] => [
  ...steps,
  ...(remaining > 0 ? [{ text: phrase('repair.remaining', { count: remaining }) }] : []),
];

/** Types the first group of edits, and adds further groups until a check is gained. Commands need all of them. */
export function typeRepair(
  verifier: Verifier,
  context: DraftContext,
  groups: readonly (readonly Difference[])[],
  commands: readonly ScriptStep[] = [],
): RepairStep[] | undefined {
  const typist = verifier.narrow(verifier.failed, new WorkBudget(maxTypingWork));
  const partial =
    commands.length > 0
      ? []
      : groups
          .slice(0, -1)
          .slice(0, maxPartialRepairs)
          .map((_, i) => groups.slice(0, i + 1).flat());
  return tryWithinBudget(() => {
    for (const style of draftStyles)
      for (const edits of [...partial, groups.flat()]) {
        const typed = typist.proveTyped(new RepairDraft(context, style).build(edits, commands));
        if (typed) return listSteps(typed);
      }
    return undefined;
  });
}

function isSolvableBefore(task: DiagnosedTask, { steps }: Work, index: number, solution: ScriptRun): boolean {
  const state = steps
    .slice(index)
    .find((step) => step.loadBefore())
    ?.loadBefore();
  if (!state) return false;
  if (index === 0 && listStateDifferences(task, state, task.start).every(isRestart)) return true;
  const work = { steps: steps.slice(0, index), state };
  const context = {
    task,
    work,
    attempts: new Attempts(task, work, solution),
    comparison: compareWith(task, state, [], solution),
  };
  const verifier = new Verifier(task, state, new WorkBudget(maxTypingWork / 2), task.lab.checks);
  return tryWithinBudget(() => findCommands(verifier, context)) !== undefined;
}

/** Offers the state before `step` if the solution's commands pass from there, and otherwise the start. */
export function adviseRetry(
  task: DiagnosedTask,
  work: Work,
  step: WorkStep | undefined,
  solution: ScriptRun,
): RepairStep[] {
  const named = step ? work.steps.indexOf(step) : -1;
  const index = [named, 0].find((each) => each >= 0 && isSolvableBefore(task, work, each, solution));
  if (index === undefined) return [{ text: phrase('repair.reset'), command: 'cka-lab reset', retry: 0 }];
  const text = step && index === named ? phrase('repair.retry', { step: nameStep(step) }) : phrase('repair.reset');
  return [{ text, command: `cka-lab review --retry ${index + 1}`, retry: index + 1 }];
}
