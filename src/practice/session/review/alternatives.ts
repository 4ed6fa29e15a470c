// The common mistakes and other solutions of a lab, from the scripts that its proofs run.

import { describeScripts } from '../../diagnosis/knownMistakes.ts';
import type { Lab } from '../../labs/index.ts';
import type { StateGrade } from '../../review/record.ts';
import type { LabAlternatives } from '../../review/types.ts';
import type { GradingTarget, RecordedAttempt } from './grading.ts';

export const noAlternatives: LabAlternatives = { commonMistakes: [], otherSolutions: [] };

/** Most `also` scripts only test the grader. The description of one that is worth learning starts with this. */
const alternativeMark = 'Alternative: ';

const joinFailures = (grade: StateGrade | undefined): string =>
  (grade?.checks ?? []).flatMap(({ id, holds }) => (holds ? [] : [id])).join();

const lastStateOf = ({ checkpoints }: RecordedAttempt): GradingTarget => ({ index: checkpoints.length - 1 });

/** Each mistake runs at the start of the attempt. */
const mistakeTarget = (script: string): GradingTarget => ({ index: 0, script });

/** The checks that the user's changes left failing. Empty if the user has changed nothing, or began with an answer. */
const joinUserFailures = (attempt: RecordedAttempt): string =>
  attempt.hasChanges && !attempt.lab.answerFiles ? joinFailures(attempt.gradeOf(lastStateOf(attempt))) : '';

/** Returns what has to be graded next to compare the lab's mistakes with the attempt. Empty when that is done. */
export function listUngradedForMistakes(lab: Lab, attempt: RecordedAttempt): GradingTarget[] {
  const mistakes = describeScripts(lab.wrong).map(({ script }) => mistakeTarget(script));
  if (mistakes.length === 0 || !attempt.hasChanges) return [];
  return attempt.listUngraded(joinUserFailures(attempt) === '' ? [lastStateOf(attempt)] : mistakes);
}

/** Mistakes that fail the same checks as the attempt come first, once all of them have been graded. */
export function listAlternatives(lab: Lab, attempt?: RecordedAttempt): LabAlternatives {
  const failures = attempt && listUngradedForMistakes(lab, attempt).length === 0 ? joinUserFailures(attempt) : '';
  const mistakes = describeScripts(lab.wrong).map(({ description, script }) => ({
    description,
    failsSameChecks: failures !== '' && joinFailures(attempt?.gradeOf(mistakeTarget(script))) === failures,
  }));
  return {
    commonMistakes: mistakes.sort((a, b) => Number(b.failsSameChecks) - Number(a.failsSameChecks)),
    otherSolutions: describeScripts(lab.also)
      .filter(({ description }) => description.startsWith(alternativeMark))
      .map(({ description, script }) => ({ description: description.slice(alternativeMark.length), script })),
  };
}
