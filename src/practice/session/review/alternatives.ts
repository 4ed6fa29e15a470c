// The common mistakes and other solutions of a lab, from the scripts that its proofs run.
import type { Lab } from '../../labs/index.ts';
import type { GradingTarget, RecordedAttempt } from './grading.ts';
import type { StateGrade } from './record.ts';
import type { LabAlternatives } from './types.ts';

export const noAlternatives: LabAlternatives = { commonMistakes: [], otherSolutions: [] };

/** Separates the comment at the start of each script from its commands. Omits scripts that are not for learners. */
const describeScripts = (scripts: Lab['wrong']): { description: string; script: string }[] =>
  Object.values(scripts).flatMap((text) => {
    const [, comment, script = ''] = /^((?:#[^\n]*\n)+)(.*)$/s.exec(text.replace(/^#!.*\n/, '')) ?? [];
    return comment && !comment.startsWith('# Proof only:')
      ? [
          {
            description: comment
              .replace(/^#|\n#?/g, ' ')
              .replace(/ +/g, ' ')
              .trim(),
            script,
          },
        ]
      : [];
  });

const joinFailedChecks = (grade: StateGrade | undefined): string =>
  (grade?.checks ?? []).flatMap(({ id, holds }) => (holds ? [] : [id])).join();

const lastStateOf = ({ checkpoints }: RecordedAttempt): GradingTarget => ({ index: checkpoints.length - 1 });

/** Each mistake runs at the start of the attempt. */
const mistakeTarget = (script: string): GradingTarget => ({ index: 0, script });

/** The checks that the user's changes left failing. Empty if the user has changed nothing. */
const joinUserFailures = (attempt: RecordedAttempt): string =>
  attempt.hasChanges ? joinFailedChecks(attempt.gradeOf(lastStateOf(attempt))) : '';

/** Returns what has to be graded next to compare the lab's mistakes with the attempt. Empty when that is done. */
export function listUngradedForMistakes(lab: Lab, attempt: RecordedAttempt): GradingTarget[] {
  const mistakes = describeScripts(lab.wrong).map(({ script }) => mistakeTarget(script));
  if (mistakes.length === 0 || !attempt.hasChanges) return [];
  return attempt.listUngraded(joinUserFailures(attempt) === '' ? [lastStateOf(attempt)] : mistakes);
}

/** Mistakes that fail exactly the same checks as the attempt come first, once all of them have been graded. */
export function listAlternatives(lab: Lab, attempt?: RecordedAttempt): LabAlternatives {
  const failures = attempt && listUngradedForMistakes(lab, attempt).length === 0 ? joinUserFailures(attempt) : '';
  const mistakes = describeScripts(lab.wrong).map(({ description, script }) => ({
    description,
    failsSameChecks: failures !== '' && joinFailedChecks(attempt?.gradeOf(mistakeTarget(script))) === failures,
  }));
  return {
    commonMistakes: mistakes.sort((a, b) => Number(b.failsSameChecks) - Number(a.failsSameChecks)),
    otherSolutions: describeScripts(lab.also),
  };
}
