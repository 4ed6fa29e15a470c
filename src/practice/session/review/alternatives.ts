// The common mistakes and other solutions of a lab, from the scripts that its proofs run.
import type { Lab } from '../../labs/index.ts';
import type { GradingTarget, RecordedAttempt } from './grading.ts';
import { describeScripts, summarizeFailures } from './knownMistakes.ts';
import type { StateGrade } from './record.ts';
import type { LabAlternatives } from './types.ts';

export const noAlternatives: LabAlternatives = { commonMistakes: [], otherSolutions: [] };

const maxOtherMistakes = 3;

const joinFailures = (grade: StateGrade | undefined): string => summarizeFailures(grade?.checks ?? []);

const lastStateOf = ({ checkpoints }: RecordedAttempt): GradingTarget => ({ index: checkpoints.length - 1 });

/** Each mistake runs at the start of the attempt. */
const mistakeTarget = (script: string): GradingTarget => ({ index: 0, script });

/** The findings that the user's changes left. Empty if the user has changed nothing. */
const joinUserFailures = (attempt: RecordedAttempt): string =>
  attempt.hasChanges ? joinFailures(attempt.gradeOf(lastStateOf(attempt))) : '';

/** Returns what has to be graded next to compare the lab's mistakes with the attempt. Empty when that is done. */
export function listUngradedForMistakes(lab: Lab, attempt: RecordedAttempt): GradingTarget[] {
  const mistakes = describeScripts(lab.wrong).map(({ script }) => mistakeTarget(script));
  if (mistakes.length === 0 || !attempt.hasChanges) return [];
  return attempt.listUngraded(joinUserFailures(attempt) === '' ? [lastStateOf(attempt)] : mistakes);
}

/** A mistake that has the same findings as the attempt comes first, once all of them have been graded. */
export function listAlternatives(lab: Lab, attempt?: RecordedAttempt): LabAlternatives {
  const failures = attempt && listUngradedForMistakes(lab, attempt).length === 0 ? joinUserFailures(attempt) : '';
  const mistakes = describeScripts(lab.wrong).map(({ description, script }) => ({
    description,
    failsSameChecks: failures !== '' && joinFailures(attempt?.gradeOf(mistakeTarget(script))) === failures,
  }));
  const sorted = mistakes.sort((a, b) => Number(b.failsSameChecks) - Number(a.failsSameChecks));
  return {
    commonMistakes: sorted.slice(0, maxOtherMistakes + (sorted[0]?.failsSameChecks ? 1 : 0)),
    otherSolutions: describeScripts(lab.also),
  };
}
