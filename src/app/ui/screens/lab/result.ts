// The result of the open lab, or of the test that has become it.

import type { ProgressChanges, SlipChanges } from '#practice/progress/study/index.ts';
import { listResultHints } from '#practice/session/hints/result.ts';
import { type FailedRetest, rulesOf } from '#practice/session/index.ts';
import { hintAt } from '#practice/session/labs/help.ts';
import type { App } from '../../context.ts';
import { closeAction, homeAction } from '../../frame/actions.ts';
import { formatSpokenDuration, subtractDurations } from '../../text/duration.ts';
import { formatGain } from '../../text/gains.ts';
import { markOfPoints } from '../../text/glyphs.ts';
import { describeFailedRetest } from '../../text/losses.ts';
import { renderSlipNotes } from '../../text/slips.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import { formatLabTitle } from '../../text/titles.ts';
import { completeInBackground } from '../results/background.ts';
import { listLessonRows, type NextRow, nextRowAfter } from '../results/next.tsx';
import { describeEstimateChange, describeTime } from '../results/summary.tsx';
import { taskResultScreen } from '../results/task.tsx';
import { disputeAction } from './dispute.ts';
import { renderPendingDiagnosis, type ShownCheck } from './help.ts';
import { goBackInOpenLab } from './start.ts';

export interface LabOutcome extends ShownCheck {
  isTest: boolean;
  /** Set if the attempt has ended, and counts toward the progress. */
  changes: ProgressChanges | undefined;
}

/** What a lab that has just been solved without the solution has achieved. The result of a test opens with a hint. */
function describeAchievement(app: App, { open, changes }: LabOutcome): string {
  const isUnaided = open.hintsUsed === 0 && rulesOf(open).begins === 'atStart' && changes?.solved !== 'withHelp';
  if (changes && 'repair' in open) return app.translate('result.gains.repaired');
  if (changes && open.kind === 'retriedTest') return app.translate('result.gains.repairedTest');
  if (changes?.isFirstLab) return app.translate(isUnaided ? 'result.gains.firstUnaided' : 'result.gains.first');
  return changes && !changes.gain && isUnaided ? app.translate('result.gains.unaided') : '';
}

function describeOutcome(app: App, outcome: LabOutcome): { verdict: string; lines: string[] } {
  const { score, open, changes, isTest } = outcome;
  const { timeUsed: time, lab, helped, kind } = open;
  const isPartial = rulesOf(open).saves === 'solve';
  const best = score.passed && !helped && !isPartial ? changes?.best : undefined;
  const verdict = app.translate(
    `result.verdicts.${best !== undefined && subtractDurations(best, time) > 0 ? 'best' : markOfPoints(score.points)}`,
    {
      time: formatSpokenDuration(time, app.deps.translations),
    },
  );
  const { isEvidence } = isTest ? app.session.progress.describeTest(lab.id) : {};
  const caveat = isTest ? !isEvidence && 'seen' : kind === 'retry' ? 'retry' : helped && 'solution';

  // The target is for the whole task.
  const pace = isPartial
    ? ''
    : describeTime(app, { time, best, target: lab.minutes * 60_000, isUnsolved: !score.passed });
  const detail = isTest ? describeEstimateChange(app, changes) : describeAchievement(app, outcome);
  const gain = changes?.gain && app.theme.success(formatGain(changes.gain, app.deps.translations));
  if (gain && changes.gain?.kind === 'closedLoss')
    return { verdict: `${gain} · ${app.translate('result.gains.wonBack')}`, lines: [verdict, detail || pace] };

  const note = caveat ? app.translate(`result.notes.${caveat}`) : detail;
  return {
    verdict,
    lines: [
      pace || app.translate('check.total', { points: Math.floor(score.points) }),
      [gain, note].filter(Boolean).join(' · '),
    ],
  };
}

/** The slips, and with them the loss of a retest, are known once the diagnosis has ended, and are then read only once. */
function createNotes({ session }: App, { open, score, diagnosis, isTest }: LabOutcome): (style: TextStyle) => string[] {
  let notes: { slips: SlipChanges; retest: FailedRetest | undefined } | undefined;
  return (style) => {
    if (!diagnosis.nextJob())
      notes ??= {
        slips: session.progress.slipsOfOpenLab(),
        retest: isTest && !score.passed ? session.progress.describeTest(open.lab.id).failedRetest : undefined,
      };
    if (!notes) return [];

    const retest = notes.retest ? wrapText(describeFailedRetest(notes.retest, style.translations), style.width) : [];
    return [...retest, ...renderSlipNotes(notes.slips, score.passed, style)];
  };
}

/** `resume` returns to the terminal. */
export function showLabResult(app: App, outcome: LabOutcome, resume: (withSolution: boolean) => void): void {
  const { score, open, isTest, diagnosis, changes } = outcome;
  const { session, deps } = app;
  const { lab } = open;
  const attempt = session.reviews.findCurrent();
  const finish: NextRow = {
    kind: 'lab',
    title: app.translate('result.finish'),
    action: 'result.finish',
    run: () => resume(false),
  };
  const readFirst = () => {
    const found = diagnosis.read().diagnosis;
    return found && hintAt(listResultHints(found, deps.translations), 1);
  };
  app.show(
    taskResultScreen(app, {
      label: app.translate(isTest ? 'work.labels.test' : 'work.labels.lab'),
      isGraded: isTest,
      title: formatLabTitle(lab),
      summary: {
        ...describeOutcome(app, outcome),
        value: isTest ? score.points : undefined,
        mark: markOfPoints(score.points),
        skills: score.passed ? changes?.skills : undefined,
      },
      task: lab.task,
      results: score.results,
      checked: score,
      renderNotes: createNotes(app, outcome),
      renderPreface: () => renderPendingDiagnosis(app, diagnosis),
      hasPoints: isTest,
      hints: score.passed
        ? undefined
        : {
            readFirst,
            onShown: ({ ids = [] }) => session.reviews.recordHintsOfResult(ids),
            reveal: () => session.hint(deps.translations),
            goBack: (command) => goBackInOpenLab(app, command),
          },
      attempt,
      next: [
        ...(score.passed ? [] : [finish]),
        nextRowAfter(app, open),
        ...(changes ? listLessonRows(app, isTest ? 'test' : 'lab', lab.id) : []),
      ],
      actions: [
        { name: 'lab.solution', key: 'solution', priority: 7, run: () => resume(true) },
        disputeAction(app, lab.id, () => attempt),
        { ...closeAction(() => resume(false), 'result.terminal'), priority: undefined },
        { ...homeAction(app), keys: ['ctrl-c'] },
      ],
      onShown: () => completeInBackground(app, diagnosis),
    }),
  );
}
