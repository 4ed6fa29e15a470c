// The pages of a lab that has steps. Each step is presented to the grader as a lab of its own.
import type { Lab } from '../lab.ts';
import { listFoldedSections, parsePage } from './markup.ts';
import type { LabPage, LabStep } from './types.ts';

/** Returns page 0 (the introduction), a step, or the closing page. A step's `hints` become folded sections. */
export function labPageAt({ intro, steps = [], finish }: Lab, page: number): LabPage | undefined {
  const step = steps[page - 1];
  if (!step) return page === 0 ? intro : finish;
  const hints = (step.hints ?? []).map((hint) => `\n\n<details><summary>Hint</summary>\n\n${hint}\n\n</details>`);
  return { ...step, text: step.text + hints.join('') };
}

/** Returns the lab with the task, hints, checks and solution of one page. */
export function labAtPage(lab: Lab, page: number): Lab {
  const step: LabStep | undefined = lab.steps?.[page - 1];
  const task = labPageAt(lab, page)?.text ?? '';
  return {
    ...lab,
    task,
    hints: listFoldedSections(parsePage(task)),
    checks: step?.checks ?? [],
    solution: step?.solution ?? '',
    also: step?.also ?? {},
    wrong: step?.wrong ?? {},
  };
}

export const firstPageOf = ({ intro }: Lab): number => (intro ? 0 : 1);
