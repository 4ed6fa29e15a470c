// States what a check, a hint and the solution cost, and how a result has counted.
import type { LabCosts } from '#practice/session/labs/index.ts';
import type { TaskOutcome } from '#practice/study/index.ts';
import { formatCount } from '../../ui/text/inlineText.ts';

/** Printed with the task, because a command cannot announce its cost before it runs. Empty if nothing is at stake. */
export function describeCosts({ check, available, hint, solution, isUnseen }: LabCosts): string {
  if (check === 'none') return '';
  if (available === 0) return 'You have viewed the solution, so this attempt counts as 0 points.';
  if (!isUnseen) return 'You have seen this task before, so it barely affects your readiness.';
  const submission = {
    free: 'Once you change something, your first check counts as your submission.',
    submission: 'Your first check counts as your submission.',
    resubmission: 'Your first check was your submission, and fixes earn 10% of their points.',
  }[check];
  const costs =
    hint > 0 ? `A hint costs ${hint} points, and the solution ${solution}.` : `The solution costs ${solution} points.`;
  return `${submission} ${costs}`;
}

function describeSolve({ help, isResubmission }: TaskOutcome): string {
  if (help.solution) return 'Solved with the solution.';
  if (help.hints > 0) return `Solved with ${formatCount(help.hints, 'hint')}.`;
  return isResubmission ? 'Solved after a failed check.' : 'Solved without help.';
}

export function describeOutcome(outcome: TaskOutcome, passesNow = outcome.isSolved): string {
  const { isSolved, isUnseen, counted, returnsTomorrow } = outcome;
  return [
    ...(isSolved ? [passesNow ? describeSolve(outcome) : 'You solved this task earlier.'] : []),
    ...(isSolved && returnsTomorrow ? ['It returns tomorrow.'] : []),
    isUnseen
      ? `${isSolved ? 'It' : 'Your submission'} counts as ${formatCount(counted, 'point')} toward your readiness.`
      : 'As a repeat, it barely affects your readiness.',
  ].join(' ');
}

export const pageWarning =
  'The real exam does not have these pages. Each page that you open counts as a hint for the current task in your readiness, and is marked in the report. Your exam score does not change.';
