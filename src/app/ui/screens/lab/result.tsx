// The results of a lab and of a test: the figure, the checks, what has changed, and what comes next.
import { useState } from 'react';
import { checkStatusOf, type LabScore, type OpenLab, printable } from '#practice/session/index.ts';
import type { ProgressChanges } from '#practice/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction, enterAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel, panelInset } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMark } from '../../text/glyphs.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { formatDomainTitle } from '../../text/titles.ts';
import { alignLeftRight, widthOf } from '../../text/width.ts';
import { ChangedPanel, listChangedSkills } from '../results/changed.tsx';
import { NextPanel, type NextRow, nextPlanRow } from '../results/next.tsx';
import { ResultSummary } from '../results/summary.tsx';
import { reviewAction } from '../review/screen.tsx';
import { fitParts, type HelpPart } from '../work/fit.ts';
import type { ResultContent } from '../work/panes.ts';
import { disputeAction } from './dispute.ts';
import { countChecks, isFailed, renderFinding } from './help.ts';

/** `open` is the lab as it was right after grading. */
export interface LabOutcome {
  score: LabScore;
  open: OpenLab;
  /** Set if the attempt has ended, and counts toward the progress. */
  changes?: ProgressChanges | undefined;
}

const timesOf = ({ open, changes }: LabOutcome) => ({
  time: open.timeUsed,
  target: open.lab.minutes * 60_000,
  ...(changes?.best !== undefined && !open.helped && { best: changes.best }),
});

const hasChanges = (changes: ProgressChanges | undefined): changes is ProgressChanges =>
  changes !== undefined && (listChangedSkills(changes).length > 0 || changes.estimate !== undefined);

/** A solved lab's result is shown above the terminal. */
export function createLabResult(app: App, outcome: LabOutcome, next: NextRow): ResultContent {
  const { score, open, changes } = outcome;
  const inset = panelInset(app.size).rows;
  const note = open.retry ? 'retry' : open.helped ? 'solution' : undefined;
  const lines = [app.translate('check.checks', countChecks(score)), note ? app.translate(`lab.outcome.${note}`) : ''];
  // The summary has three rows and a blank one, and Next has one.
  const fixedRows = 5 + inset;
  return {
    rows: fixedRows - inset + (hasChanges(changes) ? inset + 2 : 0),
    view: (rows) => (
      <>
        <ResultSummary
          figure={formatClockDuration(open.timeUsed)}
          mark="passed"
          verdict={app.translate('check.verdicts.passed')}
          lines={lines}
          times={timesOf(outcome)}
        />
        {changes && <ChangedPanel changes={changes} maxRows={rows - fixedRows - inset} />}
        <NextPanel rows={[next]} selected={0} />
      </>
    ),
  };
}

/** With lost points, the passed checks share one row. */
function renderChecks({ results, passed: isSolved }: LabScore, style: TextStyle): HelpPart[] {
  const { theme, width, translations } = style;
  const others = results.filter((result) => !isFailed(result));
  const formatRow = (mark: 'passed' | 'failed' | 'none', title: string, points: string): string[] => [
    alignLeftRight(`${renderMark(mark, theme)} ${title}`, points, width),
  ];
  if (isSolved)
    return results.map(({ title, points }) => ({
      lines: formatRow('passed', printable(title), theme.quiet(`${points}`)),
    }));
  const sum = (field: 'points' | 'weight'): number => others.reduce((total, result) => total + result[field], 0);
  const mark = others.some((result) => checkStatusOf(result) === 'passed') ? 'passed' : 'none';
  const summary = theme.quiet(translations.format('check.others', { count: others.length }));
  return [
    ...results.filter(isFailed).flatMap((result, index) => [
      {
        lines: formatRow(
          'failed',
          theme.strong(printable(result.title)),
          result.points + theme.quiet(`/${result.weight}`),
        ),
        rank: index === 0 ? 0 : 1,
      },
      { lines: renderFinding(result, style), rank: index === 0 ? 0 : 3 },
    ]),
    {
      lines: others.length > 0 ? formatRow(mark, summary, theme.quiet(`${sum('points')}/${sum('weight')}`)) : [],
      rank: 2,
    },
  ];
}

interface TestResultProps {
  outcome: LabOutcome;
  rows: readonly NextRow[];
  note: string;
  actions: readonly Action[];
}

function TestResult({ outcome, rows, note, actions }: TestResultProps) {
  const app = useApp();
  const { size } = app;
  const [selected, setSelected] = useState(0);
  const { score, open, changes } = outcome;
  const inset = panelInset(size);
  const width = Math.min(110, size.columns - 2);
  const room = bodyHeight(size) - 4 - rows.length - 3 * inset.rows;
  const parts = renderChecks(score, app.textStyle(width - inset.columns));
  const checks = fitParts(parts, Math.max(1, hasChanges(changes) ? room - 3 : room + inset.rows));
  const mark = score.passed ? 'passed' : score.points > 0 ? 'partial' : 'failed';
  const isCut = checks.length < parts.flatMap(({ lines }) => lines).length;
  const label = app.translate('work.labels.test');
  // The domain gets the columns that the title leaves.
  const domain = [
    formatDomainTitle(app.deps.translations, open.lab.domain),
    app.translate(`home.domains.${open.lab.domain}`),
  ].find((name) => widthOf(` ${label}   ${open.lab.title}  ${name}`) <= size.columns - 2);
  return (
    <Screen
      label={label}
      title={open.lab.title}
      note={domain}
      actions={[enterAction(() => rows[selected]?.run(), 'lab.next'), ...actions]}
      width={width}
      isGraded
    >
      <ResultSummary
        figure={String(score.points)}
        mark={mark}
        verdict={app.translate(`check.verdicts.${mark}`)}
        lines={[app.translate('check.checks', countChecks(score)), note]}
        times={timesOf(outcome)}
      />
      <Panel title={app.translate('check.heading')} note={isCut ? app.translate('check.seeDetails') : ''}>
        <Lines lines={checks} />
      </Panel>
      {changes && <ChangedPanel changes={changes} maxRows={room - checks.length} />}
      <NextPanel rows={rows} selected={selected} onSelect={setSelected} />
    </Screen>
  );
}

/** `resume` returns to the terminal, where the task continues as practice, and opens a help panel there. */
export function testResultScreen(
  app: App,
  outcome: LabOutcome,
  resume: (help: 'check' | 'details' | 'solution') => void,
): AppScreen {
  const { id } = outcome.open.lab;
  const fix: NextRow = { kind: 'lab', title: app.translate('test.fix'), run: () => resume('check') };
  const rows = [...(outcome.score.passed ? [] : [fix]), nextPlanRow(app, { kind: 'test', id })];
  const note = app.session.progress.describeTest(id).isEvidence ? '' : app.translate('test.notNew');
  const findAttempt = (): number | undefined => app.session.reviews.findCurrent();
  const actions: Action[] = [
    reviewAction(app, findAttempt, 8),
    { name: 'lab.solution', key: 'solution', priority: 7, run: () => resume('solution') },
    { name: 'lab.details', key: 'details', run: () => resume('details') },
    { ...disputeAction(app, id, findAttempt), priority: 6 },
    backAction(() => app.returnToOrigin()),
  ];
  return { view: () => <TestResult {...{ outcome, rows, note, actions }} /> };
}
