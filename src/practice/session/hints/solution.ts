// Finds the steps of the solution that repair a hidden fault or a mistake. A hint has their titles, and never their commands.
import type { Lab, PlannedFault } from '../../labs/index.ts';
import { type OutlinedStep, outlineScript } from '../../walkthrough/outline.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import { sourceOf } from '../../walkthrough/syntax.ts';
import type { SolutionOffer } from './types.ts';

const changesSomething = ({ commands }: OutlinedStep): boolean => !commands.every((part) => isReadOnly(sourceOf(part)));

/** `earlier` are the steps of the solution before `steps`. */
function offerSteps(earlier: readonly OutlinedStep[], steps: readonly OutlinedStep[]): SolutionOffer {
  const actions = steps.map(({ title }) => title).filter(Boolean);
  const [title] = actions;
  if (!title) return {};

  return { actions, step: { title, skipped: earlier.filter((step) => step.title === title).length } };
}

export function offerRepairOf({ solution }: Lab, { repair }: PlannedFault): SolutionOffer {
  const before = solution.slice(0, Math.max(0, solution.indexOf(repair.trim())));
  return offerSteps(outlineScript(before) ?? [], outlineScript(repair) ?? []);
}

/** For a lab in which nothing has been done. Its solution does not say which steps belong to which fault. */
export function offerAllChanges({ solution }: Lab): SolutionOffer {
  const steps = outlineScript(solution) ?? [];
  const index = steps.findIndex(changesSomething);
  return index < 0 ? {} : offerSteps(steps.slice(0, index), steps.filter(changesSomething));
}

/** Returns the step that has this command. */
export function offerStepOf({ solution }: Lab, line: string): SolutionOffer {
  const steps = outlineScript(solution) ?? [];
  const index = steps.findIndex(({ commands }) => commands.some((part) => line.startsWith(sourceOf(part))));
  return index < 0 ? {} : offerSteps(steps.slice(0, index), steps.slice(index, index + 1));
}
