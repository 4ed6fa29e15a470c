// States what follows from a check in practice, and from a test.

import { findSequel, type OpenLab, type RepairProgress, rulesOf, type Session } from '#practice/session/index.ts';
import { loadTranslations } from '../../content/translations.ts';
import { formatGain } from '../../ui/text/gains.ts';
import { describeFailedRetest } from '../../ui/text/losses.ts';
import { listSlipNotes } from '../../ui/text/slips.ts';
import { tutorialPageId } from '../../ui/text/tutorialPage.ts';

const describeSlips = ({ progress }: Session, passed: boolean): string[] =>
  listSlipNotes(progress.slipsOfOpenLab(), passed, loadTranslations('en')).map(({ text }) => text);

export const describeRepairEnd = ({ repaired, total }: RepairProgress, examNumber: number): string =>
  repaired === total
    ? "Every lost task is repaired. Run `cka-lab plan` to see today's list."
    : `${repaired} of ${total} lost tasks are repaired. Run \`cka-lab exam repair ${examNumber}\` to return to those that you skipped.`;

function describeRepair({ reviews: { repairs } }: Session, open: OpenLab, passed: boolean): string[] {
  const sequel = findSequel(open);
  if (!('repair' in sequel)) return [];

  const way = repairs.findNext(sequel.repair);
  const { next, repaired, total } = way;
  if (!passed && !open.solved) return next ? ['To skip this task, run `cka-lab exam repair --skip`.'] : [];
  if (!next) return [describeRepairEnd(way, repairs.list(sequel.repair.exam)[0]?.examNumber ?? 1)];
  return [`${repaired} of ${total} lost tasks repaired. Run \`cka-lab exam repair\` to open task ${next.task}.`];
}

function describeLesson({ progress }: Session, kind: 'lab' | 'test', id: string): string[] {
  const lesson = progress.findLessonAfter(kind, id);
  const tutorial = progress.findTutorialToReread(kind, id);
  return [
    ...(lesson ? [`If this topic is new to you, run \`cka-lab tutorial ${lesson.id}\` to learn it.`] : []),
    ...(tutorial ? [`To read its tutorial, run \`cka-lab docs ${tutorialPageId(tutorial)}\`.`] : []),
  ];
}

/** Names the repaired and the recurring mistakes, a solve with the solution, and the next lost task. May be empty. */
export function describeCheckResult(session: Session, open: OpenLab, passed: boolean): string {
  const { lab, helped } = open;
  const notes = describeSlips(session, passed);
  if (passed && helped)
    notes.push(
      `Solved with the solution.${session.progress.returnsTomorrow(lab.id) ? ' It returns tomorrow.' : ''}`,
      ...describeLesson(session, 'lab', lab.id),
    );
  return [...notes, ...describeRepair(session, open, passed)].join(' ');
}

export function describeTestResult(session: Session, { lab }: OpenLab, passed: boolean): string {
  const { isEvidence, failedRetest } = session.progress.describeTest(lab.id);
  const changes = passed ? session.progress.changesOf({ kind: 'test', id: lab.id }) : undefined;
  const won = changes?.gain?.kind === 'closedLoss' ? changes.gain : undefined;
  const proven = changes?.skills.filter(({ level, from }) => level === 'proven' && from) ?? [];
  return [
    ...(won ? [`${formatGain(won, loadTranslations('en'))}: you can now do this without help.`] : []),
    ...(failedRetest ? [describeFailedRetest(failedRetest, loadTranslations('en'))] : []),
    ...describeSlips(session, passed),
    isEvidence
      ? 'This test counts toward your estimate.'
      : 'You had recently seen a task like this one, so this test does not change your estimate.',
    ...proven.map(({ title }) => `"${title}" is now proven.`),
    ...(passed
      ? []
      : [
          'The task continues as a lab, so you can now run `cka-lab check`, `cka-lab hint`, and `cka-lab solution`.',
          ...describeLesson(session, 'test', lab.id),
          'If you think that the grading is wrong, run `cka-lab dispute`.',
        ]),
  ].join(' ');
}

export const nameOpenLab = ({ kind }: OpenLab): string =>
  kind === 'finalCheck' ? 'final check' : kind === 'test' ? 'test' : 'lab';

/** Reports what happened to the lab that was open before another one replaced it. Empty if nothing was lost. */
export function describeReplacedLab(session: Session, before: OpenLab | undefined): string {
  if (!before || before.solved) return '';
  const { id } = before.lab;
  if (before.kind === 'afterFinalCheck') return '';
  if (!rulesOf(before).isGraded) return `Your work in the previous lab, ${id}, was discarded.\n`;
  const points = session.generated.lastTestPoints(id, before.kind === 'finalCheck');
  return `The ${nameOpenLab(before)} ${id} ended and was graded as it was: ${points} of 100 points.\n`;
}
