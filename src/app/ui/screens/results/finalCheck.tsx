// The result of a final check: the verdict, and the command that settles it.

import type { LabScore } from '#practice/labs/index.ts';
import { finalCheckItem, isPending } from '#practice/progress/study/index.ts';
import type { FinalCheckReport } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { type Action, backAction, enterAction } from '../../frame/actions.ts';
import { useApp, useUpcoming } from '../../frame/hooks.ts';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { ScrollView, useScroll } from '../../frame/scrollView.tsx';
import { Lines } from '../../frame/text.tsx';
import {
  formatOutcome,
  formatVerificationTitle,
  renderPlantedMistake,
  renderVerification,
} from '../../text/finalCheck.ts';
import { renderMark } from '../../text/glyphs.ts';
import { alignLeftRight } from '../../text/width.ts';
import { disputeAction } from '../lab/dispute.ts';
import { openFinalCheck } from '../lab/start.ts';
import { renderBriefScore } from '../pager/failures.ts';
import { allChecksAction } from './hints.tsx';
import { listPlanRows, type NextRow, useNextPanel } from './next.tsx';

interface FinalCheckResultProps {
  report: FinalCheckReport;
  /** The next item of today's list, if Enter opens it. */
  planned: readonly NextRow[];
  actions: readonly Action[];
}

function FinalCheckResult({ report, planned, actions }: FinalCheckResultProps) {
  const app = useApp();
  const next = useNextPanel(planned, false);
  useUpcoming({ kind: 'round', name: finalCheckItem.id, drawnAt: app.upcoming.drawnAt });

  const { outcome, score, open, recent } = report;
  const narrow = app.textStyle(app.size.columns - 4);
  const style = app.textStyle(app.size.columns - 2);
  const mark = renderMark(score.passed ? 'passed' : 'failed', app.theme);
  const verdict = `${mark} ${app.theme.strong(formatOutcome(report, style))}`;
  const tally = recent.of > 1 ? app.translate('finalCheck.recent', recent) : '';
  const summary = ['', alignLeftRight(verdict, tally, narrow.width), ...renderPlantedMistake(report, narrow)];

  // The checks explain lost points that the verification does not show.
  const needsChecks = !score.passed && ((outcome === 'broken' && !report.wasRight) || !report.difference);
  const checks = needsChecks ? [...renderBriefScore(score, open.lab.task, style), ''] : [];
  const lines = [...checks, ...renderVerification(report, style)];
  const height = bodyHeight(app.size) - summary.length - panelRows - (planned.length > 0 ? next.height : 0);
  const scroll = useScroll(lines.length, Math.max(1, height));
  return (
    <Screen label={app.translate('work.labels.finalCheck')} isGraded title={open.lab.title} actions={actions}>
      <Lines lines={summary} marginLeft={2} />
      <Panel title={formatVerificationTitle(report, style)} note={scroll.position}>
        <ScrollView lines={lines} scroll={scroll} />
      </Panel>
      {planned.length > 0 && next.panel}
    </Screen>
  );
}

/** Enter continues today's list if the user opened the final check from it, and otherwise starts another one. */
export function submitFinalCheck(app: App, revealSolution: () => void): LabScore {
  const { session } = app;
  const isPlanned = session.progress.plan().items.some((item) => item.id === finalCheckItem.id && isPending(item));
  const report = session.finalChecks.submit();
  const { id } = report.open.lab;
  const attempt = session.reviews.findCurrent();
  const resume = (then?: () => void): void =>
    app.busy('', () => {
      if (session.current()?.lab.id !== id) throw new Error(app.translate('work.replaced'));
      app.work('lab', id);
      then?.();
    });
  const planned = isPlanned ? listPlanRows(app, finalCheckItem) : [];
  const actions: Action[] = [
    planned[0]
      ? enterAction(planned[0].run, 'result.next')
      : enterAction(() => openFinalCheck(app), 'drill.finalCheck'),
    { name: 'lab.solution', key: 'solution', priority: 7, run: () => resume(revealSolution) },
    allChecksAction(app, report.score.results),
    disputeAction(app, id, () => attempt),
    { name: 'result.terminal', keys: ['tab'], priority: 6, run: () => resume() },
    backAction(() => app.returnToOrigin()),
  ];
  app.show({
    parent: app.screen,
    view: () => <FinalCheckResult report={report} planned={planned} actions={actions} />,
  });

  // A second Enter was meant for the question or the prompt.
  app.terminalLeft();
  return report.score;
}
