// Chooses the steps that the last hint displays. Each has been typed on a copy, and has gained a check or undone a change.
import { WorkBudget } from '#lib/sim/index.ts';
import type { Difference } from '../compare/difference.ts';
import { isOwnedByHelm, listKubectlEdits, risksData } from '../damage.ts';
import { phrase } from '../phrases.ts';
import type { ScriptRun, ScriptStep } from '../scripts.ts';
import { addReaders } from '../search/restarts.ts';
import { applyEdits } from '../trial.ts';
import type { RepairStep, Work } from '../types.ts';
import { type TypedRepair, type TypedUndoing, tryWithinBudget, type Verifier } from '../verifier.ts';
import { type DraftContext, draftStyles, RepairDraft } from './draft.ts';
import { leadsToSolution, type ProvenRetry } from './retry.ts';

/** The search may have spent its own budget, and a repair that it has found is still worth typing. */
const maxTypingWork = 400_000;
const maxPartialRepairs = 3;

/** The only way from a proof to displayed steps. */
export function listRepairSteps(repair: TypedRepair | TypedUndoing | ProvenRetry | undefined): RepairStep[] {
  if (!repair || 'step' in repair) return repair ? [repair.step] : [];
  if ('undoing' in repair)
    return [...repair.undoing, ...(repair.isRepair ? [] : [{ text: phrase('repair.onlyUndoes') }])];

  const { steps, remaining } = repair;
  return [...steps, ...(remaining > 0 ? [{ text: phrase('repair.remaining', { count: remaining }) }] : [])];
}

/** The next `helm upgrade` would undo such a change. Only a task whose solution does the same asks for one. */
function bypassesHelm({ work, script }: DraftContext, { effects }: TypedRepair): boolean {
  const allowed = script?.steps.flatMap((step) => listKubectlEdits(step.effects)) ?? [];
  const isOwned = (id: string): boolean => [work, script].some((run) => run && isOwnedByHelm(run.state, id));
  return effects.flatMap(listKubectlEdits).some((id) => isOwned(id) && !allowed.includes(id));
}

export interface RepairPlan {
  groups: readonly (readonly Difference[])[];
  /** Follow the edits, and need all of them. */
  commands?: readonly ScriptStep[];
  /** All groups together pass every check, and a user may make each of their edits. */
  isComplete?: boolean;
}

export const createTypist = (verifier: Verifier): Verifier =>
  verifier.narrow(verifier.failed, new WorkBudget(maxTypingWork));

/** Types the first group of edits, and adds further groups until a check is gained on the way to a solution. */
export function typeRepair(
  verifier: Verifier,
  context: DraftContext,
  { groups, commands = [], isComplete }: RepairPlan,
): TypedRepair | undefined {
  const { task, work, script } = context;
  const typist = createTypist(verifier);
  const starts = commands.length > 0 ? [] : groups.slice(0, -1).slice(0, maxPartialRepairs);
  const partial = starts.map((_, i) => groups.slice(0, i + 1).flat());
  const leadsOn = ({ remaining, state }: TypedRepair, edits: Difference[]): boolean =>
    remaining === 0 ||
    !script ||
    task.lab.incident !== undefined ||
    (isComplete === true && partial.includes(edits)) ||
    leadsToSolution(task, { ...work, state }, script);
  // At a user's pace, a later command can fail, for example because a terminating object is already gone.
  const commandLists = commands.length > 1 ? [commands, commands.slice(0, 1)] : [commands];

  return tryWithinBudget(() => {
    for (const some of commandLists)
      for (const style of draftStyles)
        for (const edits of [...partial, groups.flat()]) {
          const typed = typist.proveTyped(new RepairDraft(context, style).build(edits, some));
          if (typed && !bypassesHelm(context, typed) && leadsOn(typed, edits)) return typed;
        }
    return undefined;
  });
}

/** Gives places the values of an incident's solution. Nothing is graded, so it returns undefined for changes whose undoing could destroy data. */
export function typeUndoing(
  verifier: Verifier,
  work: Work,
  changes: readonly Difference[],
  solution: ScriptRun,
  { isRepair = false } = {},
): TypedUndoing | undefined {
  if (changes.length === 0 || changes.some(risksData)) return undefined;

  const { task, state } = verifier;
  const edits = addReaders(state, changes);
  const recreated = changes.some(({ host }) => !host) ? applyEdits(state, changes).recreated : [];
  const context = { task, work, script: isRepair ? solution : undefined, recreated };
  for (const style of draftStyles) {
    const typed = verifier.proveUndoing(new RepairDraft(context, style).build(edits, []), changes, solution.state);
    if (typed) return { ...typed, isRepair };
  }
  return undefined;
}
