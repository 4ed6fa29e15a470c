// The result of a round of drills: each time against its target, the wrong lines with the right ones, and a
// shorter command.
import type { DrillResult, DrillRound } from '#practice/session/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderCorrection, renderSolution, renderTip } from '../../text/drillCommands.ts';
import {
  describeAccuracy,
  isSingleDrill,
  judgesSpeed,
  markOfDrill,
  needsAdvice,
  renderRoundTotals,
  translateRoundTitle,
} from '../../text/drillFeedback.ts';
import { formatSpokenDuration } from '../../text/duration.ts';
import { renderMark } from '../../text/glyphs.ts';
import { renderTargetBar, targetColumnOf } from '../../text/scales.ts';
import { renderClearedSlips } from '../../text/slips.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { formatDrillTitle } from '../../text/titles.ts';
import { alignRight, fitToWidth, widthOf } from '../../text/width.ts';
import { startDrills } from '../drill/start.ts';
import { listPlanRows, type NextRow, useNextPanel } from './next.tsx';
import { describeTime, ResultSummary, type Summary } from './summary.tsx';

const timeWidth = 10;
const keysWidth = 12;
const maxTableWidth = 110;
/** The details have the rest of a longer correction, such as a diff. */
const maxAdviceRows = 6;

const countExtraKeys = ({ done, keys, fewestKeys, ignoresSpeed }: DrillResult): number | undefined =>
  done && !ignoresSpeed && fewestKeys !== undefined ? Math.max(0, keys - fewestKeys) : undefined;

/** Corrected and skipped drills come first, and then those that took the largest share of their target. */
const rankByNeed = (results: readonly DrillResult[]): DrillResult[] =>
  results.toSorted(
    (a, b) => Number(!a.slips) - Number(!b.slips) || Number(a.done) - Number(b.done) || b.time / b.par - a.time / a.par,
  );

function createTable(round: DrillRound, { theme, translations, width: available }: TextStyle) {
  const width = Math.min(maxTableWidth, available);
  const hasSpeed = judgesSpeed(round);
  const barWidth = width < 70 || !hasSpeed ? 0 : 24;
  const join = (title: string, time: string, bar: string, keys: string): string =>
    `${fitToWidth(title, width - timeWidth - barWidth - keysWidth - 2)}${alignRight(time, timeWidth)}  ${fitToWidth(bar, barWidth)}${alignRight(keys, keysWidth)}`;
  const label = (name: string): string => translations.format(`result.columns.${name}`);
  const renderRow = (result: DrillResult): string => {
    const { done, time, par, inPar, ignoresSpeed } = result;
    const extra = countExtraKeys(result);
    const emphasis = done && !inPar && !ignoresSpeed ? theme.strong : String;
    const seconds = translations.format('drill.seconds', { seconds: Math.round(time / 1000) });
    return join(
      `${renderMark(done ? markOfDrill(result) : 'none', theme)} ${formatDrillTitle(translations, { id: result.drill, title: result.title })}`,
      done ? emphasis(seconds) : label(result.isPracticed ? 'practiced' : 'skipped'),
      barWidth > 0 && !ignoresSpeed ? renderTargetBar(done ? time / 1000 / par : 0, barWidth, theme, theme.accent) : '',
      (inPar ? theme.quiet : theme.strong)(extra ? `+${extra}` : String(extra ?? '')),
    );
  };
  const target = alignRight(label('target'), targetColumnOf(barWidth) + 3);
  return { heading: theme.quiet(join('', label('time'), target, hasSpeed ? label('extraKeys') : '')), renderRow };
}

/** The command of one drill, if it fits in a row. The details have the others. */
function renderShorter(result: DrillResult, { theme, translations, width }: TextStyle): string[] {
  const { isShorter, solution = [] } = result;
  const label = theme.quiet(translations.format(isShorter ? 'result.shorter' : 'report.solution'));
  const rows = solution.map(({ text }) => `    ${label} ${theme.code(text)}`);
  return rows.length === 1 && !solution[0]?.diff && widthOf(rows.join('')) <= width ? rows : [];
}

/** If rows are short, the drills that went best are left out. */
function renderDrills(round: DrillRound, height: number, style: TextStyle): string[] {
  const { results } = round;
  const { heading, renderRow } = createTable(round, style);
  const ranked = rankByNeed(results);
  const worst = ranked.find((result) => !result.correction && renderShorter(result, style).length > 0);
  const renderMore = (count: number, name: string): string =>
    `  ${style.theme.quiet(style.translations.format(`result.${name}`, { count }))}`;
  const blocks = ranked.map((result) => {
    const render = result === worst ? renderShorter : renderCorrection;
    const advice = needsAdvice(round, result) ? render(result, style) : [];
    const shown = advice.length > maxAdviceRows ? advice.slice(0, maxAdviceRows - 1) : advice;
    const cut = advice.length - shown.length;
    return { result, rows: [renderRow(result), ...shown, ...(cut > 0 ? [`  ${renderMore(cut, 'moreLines')}`] : [])] };
  });
  const countRows = (length: number): number => blocks.slice(0, length).flatMap(({ rows }) => rows).length;
  const room = countRows(blocks.length) < height ? height - 1 : height - 2;
  const shown = blocks.filter((_, index) => countRows(index + 1) <= room);
  const count = results.length - shown.length;
  return [
    heading,
    ...results.flatMap((one) => shown.find(({ result }) => result === one)?.rows ?? []),
    ...(count > 0 ? [renderMore(count, 'moreDrills')] : []),
  ];
}

function renderRoundDetails(round: DrillRound, style: TextStyle): string[] {
  const { heading, renderRow } = createTable(round, style);
  const rows = round.results.flatMap((result) => {
    const solution = result.correction
      ? [...renderCorrection(result, style), ...renderTip(result, style)]
      : renderSolution(result, style);
    return [renderRow(result), ...solution, ...(solution.length > 0 ? [''] : [])];
  });
  const totals = renderRoundTotals(round, style);
  return [...(totals.length > 0 ? ['', ...totals] : []), '', heading, ...rows];
}

/** An earlier round is comparable only if it had the same drills and solved them all. */
function summarize(app: App, round: DrillRound): Summary {
  const { name, results, totals, earlier, unplayed } = round;
  const solved = results.filter(({ done }) => done);
  const time = solved.reduce((sum, result) => sum + result.time, 0);
  const target = solved.reduce((sum, { par }) => sum + par * 1000, 0);
  const attempted = totals.attempted + unplayed;
  const isComplete = totals.done > 0 && totals.done === attempted;
  const isRepeatable = !['mixed', 'missed'].includes(name);
  const times = earlier.flatMap((one) =>
    one.done === totals.done && one.attempted === one.done ? (one.time ?? []) : [],
  );
  const isFree = results.length > 0 && results.every(({ drill }) => app.session.drills.isFreeToSkip(drill));
  const markWithoutSuccess = isFree || results.some(({ isPracticed }) => isPracticed) ? 'none' : 'failed';
  const mark = isComplete ? 'passed' : totals.done > 0 ? 'partial' : markWithoutSuccess;
  const best = isComplete && isRepeatable && times.length > 0 ? Math.min(...times) : undefined;
  const verdict = app.translate(`result.round.${isFree && mark === 'none' ? 'skipped' : mark}`, {
    done: totals.done,
    attempted,
    time: formatSpokenDuration(time, app.deps.translations),
  });
  const { speed, ...counts } = totals;
  const speedFigures = [
    app.translate('result.withinTarget', counts),
    ...(speed === undefined ? [] : [app.translate('sprint.pace', { speed })]),
  ];
  const hasSpeed = judgesSpeed(round);
  const figures = [describeAccuracy(results, app.deps.translations), ...(hasSpeed ? speedFigures : [])];
  const lines = [
    isComplete && hasSpeed ? describeTime(app, { time, best, target }) : '',
    ...(isSingleDrill(round) ? [] : [figures.join(' · ')]),
  ];
  return { mark, verdict, lines: totals.done > 0 ? lines : [] };
}

function RoundResult({ round, rows }: { round: DrillRound; rows: readonly NextRow[] }) {
  const app = useApp();
  const next = useNextPanel(rows);
  const title = translateRoundTitle(round, app.deps.translations);
  const gains = renderClearedSlips(round.clearedSlips, app.textStyle(app.size.columns - 4));
  const height = bodyHeight(app.size) - 4 - gains.length - next.height - panelRows;
  const showDetails = (): void =>
    app.read({ title, lines: (width) => renderRoundDetails(round, app.textStyle(width)) });
  const restart: Action = {
    name: 'result.restart',
    key: 'restart',
    priority: 7,
    run: () => startDrills(app, round.name),
  };
  const actions: Action[] = [
    next.action,
    ...(round.name === 'missed' || app.origin === 'drills' ? [] : [restart]),
    { name: 'result.commands', keys: ['tab'], priority: 6, run: showDetails },
    backAction(() => app.returnToOrigin()),
  ];
  const note = isSingleDrill(round) ? '' : app.translate('result.roundNumber', { n: round.earlier.length + 1 });
  return (
    <Screen label={app.translate('work.labels.drills')} title={title} note={note} actions={actions}>
      <ResultSummary summary={summarize(app, round)} />
      <Lines lines={gains} marginLeft={2} />
      {round.results.length > 0 && height > 2 && (
        <Panel title={app.translate('home.kinds.drill')}>
          <Lines lines={renderDrills(round, height, app.textStyle(app.size.columns - 2))} />
        </Panel>
      )}
      {next.panel}
    </Screen>
  );
}

export function roundResultScreen(app: App, round: DrillRound): AppScreen {
  const count = round.missed.length;
  const retry: NextRow = {
    kind: 'drill',
    title: app.translate('result.retryMissed', { count }),
    run: () => startDrills(app, round),
  };
  // A mixed round begins with the drills that are still missed.
  const repeated = round.name === 'missed' ? { name: 'mixed', title: round.title } : round;
  const again: NextRow = {
    kind: 'drill',
    title: translateRoundTitle(repeated, app.deps.translations),
    action: 'drill.again',
    run: () => startDrills(app, repeated.name),
  };
  const [first = again] = listPlanRows(app, { kind: 'drill', id: round.name });
  const rows = [first, ...(count > 0 && (first !== again || round.results.length > 1) ? [retry] : [])];
  return { view: () => <RoundResult round={round} rows={rows} /> };
}
