// Renders a round of drills: the last verdict, the goal or the summary, and the terminal. A wide window also shows the
// results so far.
import type { DrillRound, DrillView } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { fitRows, Rows } from '../../frame/rows.tsx';
import { renderRule } from '../../frame/rule.ts';
import { renderBar } from '../../text/bar.ts';
import { renderRoundTotals, renderVerdict } from '../../text/drillFeedback.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { formatCount } from '../../text/inlineText.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import type { Theme } from '../../text/theme.ts';
import { fitToWidth } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { renderMarks, renderResultTable } from './results.ts';
import type { DrillScreenState } from './state.ts';

const resultsWidth = 46;
/** The results appear beside the terminal only if that leaves it 80 columns. */
const minWideColumns = 80 + resultsWidth + 4;
const minTerminalRows = 4;

function formatStatus({ totals }: DrillRound, drill: DrillView | undefined): string {
  if (!drill) return 'round over';
  const position =
    drill.remaining === undefined ? `drill ${drill.n} of ${drill.of}` : `${formatClockDuration(drill.remaining)} left`;
  return `${totals.done} done · ${totals.inPar} within target · ${position}`;
}

/** The line above the terminal. While the clock runs, it fills up until the target time. */
function renderDivider(drill: DrillView | undefined, rowsBelow: number, width: number, theme: Theme): string {
  if (rowsBelow > 0) return renderRule(theme, width, '', `${rowsBelow} more below, Shift-↓`);
  if (drill?.phase !== 'solving') return renderRule(theme, width);
  const fraction = drill.elapsed / (drill.par * 1000);
  const label = ` ${String(Math.floor(drill.elapsed / 1000)).padStart(2)} of ${drill.par} s `;
  return renderBar(fraction, width - label.length, theme, fraction > 1 ? theme.warning : theme.accent) + label;
}

function renderSummary(round: DrillRound, width: number, theme: Theme): string[] {
  const { length } = round.missed;
  const text = `${formatCount(length, 'missed drill')} will come first in the next round.`;
  return [...renderRoundTotals(round, width, theme), ...(length > 0 ? wrapSpans([{ text }], width) : [])];
}

/** The rows above the terminal. If they do not fit, the verdict is shortened before the goal. */
function renderTop({ theme }: App, state: DrillScreenState, width: number, height: number): string[] {
  const { round, drill, verdict, insertedName } = state;
  const goalTheme = insertedName === undefined ? theme : { ...theme, marked: insertedName };
  const text = drill ? renderMarkdown(drill.goal, width - 2, goalTheme) : renderSummary(round, width - 2, theme);
  const feedback = verdict ? renderVerdict(verdict, width - 2, theme) : [];
  const indent = (row: string): string => ` ${row}`;
  return [
    ...feedback.slice(0, Math.max(0, height - text.length - 1)).map(indent),
    renderRule(theme, width, renderMarks(round, drill, width - 6, theme), drill?.isRepeat ? 'repeat' : ''),
    ...text.map(indent),
  ].slice(0, height);
}

function addResults({ theme }: App, state: DrillScreenState, rows: readonly string[], width: number): string[] {
  const [heading = '', ...results] = renderResultTable(state.round, state.drill, resultsWidth, theme);
  const table = [heading, ...results.slice(1 - rows.length)];
  return rows.map((row, y) => `${fitToWidth(row, width)} ${theme.quiet('│')} ${table[y] ?? ''}`);
}

export function DrillRoundView({ app, state }: { app: App; state: DrillScreenState }) {
  const { size, theme } = app;
  const { round, drill } = state;
  const isWide = size.columns >= minWideColumns;
  const width = isWide ? size.columns - resultsWidth - 4 : size.columns;
  const top = renderTop(app, state, width, Math.max(0, size.rows - 3 - minTerminalRows));
  const [y, height] = [top.length + 2, size.rows - top.length - 3];
  state.terminalWidth = width;
  const { rows, cursor, open, below } = state.terminal.draw(width, height);
  app.cursor = drill && cursor ? { x: cursor.x, y: y + cursor.y } : undefined;
  if (!isWide) app.wrappedRows = open.flatMap((isOpen, row) => (isOpen ? [y + row] : []));
  const body = [
    ...top,
    renderDivider(drill, below, width, theme),
    // After the round, the output stays but the prompt does not.
    ...fitRows(drill ? rows : rows.slice(0, cursor?.y), height),
  ];
  return (
    <Rows
      height={size.rows}
      rows={[
        app.header(`cka-lab: ${round.title}`, formatStatus(round, drill)),
        ...(isWide ? addResults(app, state, body, width) : body),
        app.footer(),
      ]}
    />
  );
}
