// States what follows from a check in practice, and from a test.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { OpenLab, Session } from '#practice/session/index.ts';

/** Empty unless the lab was solved with the solution. */
export function describeCheckResult(session: Session, { lab, helped }: OpenLab, passed: boolean): string {
  if (!passed || !helped) return '';
  return `Solved with the solution.${session.progress.returnsTomorrow(lab.id) ? ' It returns tomorrow.' : ''}`;
}

export function describeTestResult(session: Session, { lab }: OpenLab, passed: boolean): string {
  const { isEvidence, proven } = session.progress.describeTest(lab.id);
  return [
    isEvidence
      ? 'This test counts toward your estimate.'
      : 'You had recently seen a task like this one, so this test does not change your estimate.',
    ...(proven.length > 0 ? [`It proves ${joinWithAnd(proven.map(({ title }) => `"${title}"`))}.`] : []),
    ...(passed
      ? []
      : [
          'The task continues as a lab, so you can now run `cka-lab check`, `cka-lab hint`, and `cka-lab solution`.',
          'If you think that the grading is wrong, run `cka-lab dispute`.',
        ]),
  ].join(' ');
}

export const nameOpenLab = ({ mode, isFinalCheck }: OpenLab): string =>
  mode === 'practice' ? 'lab' : isFinalCheck ? 'final check' : 'test';

/** Reports what happened to the lab that was open before another one replaced it. Empty if nothing was lost. */
export function describeReplacedLab(session: Session, before: OpenLab | undefined): string {
  if (!before || before.solved) return '';
  const { id } = before.lab;
  if (before.isFinalCheck && before.isAfterTest) return '';
  if (before.mode === 'practice') return `Your work in the previous lab, ${id}, was discarded.\n`;
  const points = session.generated.lastTestPoints(id, before.isFinalCheck);
  return `The ${nameOpenLab(before)} ${id} ended and was graded as it was: ${points} of 100 points.\n`;
}
