// Renders the dashboard.
import type { DashboardHealth, ClusterOverview } from '#practice/dashboard/index.ts';
import type { App } from '../../context.ts';
import { firstVisibleRow } from '../../frame/list.ts';
import { Rows } from '../../frame/rows.tsx';
import type { Theme } from '../../text/theme.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import {
  isUnhealthy,
  type DashboardLine,
  layOutDashboard,
  type DashboardSegment,
  type DashboardItem,
} from './layout.ts';
import type { DashboardSelection } from './state.ts';

export interface DashboardState {
  readonly dashboard: ReturnType<App['deps']['openDashboard']>;
  readonly choice: DashboardSelection;
  /** The selection in the last frame. */
  chosen: DashboardItem | undefined;
}

/** The height of the selection's detail area, including the rule above it. */
const footHeight = (rows: number): number => (rows < 30 ? 4 : 6);

const styles: Readonly<Record<DashboardHealth, keyof Pick<Theme, 'success' | 'failure' | 'warning' | 'quiet'>>> = {
  broken: 'failure',
  waiting: 'warning',
  ending: 'warning',
  fine: 'success',
  done: 'quiet',
};

function renderSegment({ text, item }: DashboardSegment, chosen: DashboardItem | undefined, theme: Theme): string {
  if (!item) return theme.strong(text);
  if (item === chosen) return theme.chosen(`>${text.slice(1)}`);
  if (item.health !== 'fine') return theme[styles[item.health]](text);
  // Only the mark of a healthy item is colored, so that problems stand out.
  return `${theme.success(text.slice(0, 2))}${item.kind === 'node' ? theme.strong(text.slice(2)) : text.slice(2)}`;
}

/** Summarizes the health of the whole cluster. */
function summarizeHealth({ nodes, unscheduled, missing }: ClusterOverview, { deps: { translations } }: App): string {
  const pods = [...unscheduled, ...nodes.flatMap((node) => node.pods)];
  const [badNodes, badPods] = [nodes.filter(isUnhealthy).length, pods.filter(isUnhealthy).length];
  const missingLines =
    missing.length === 0 ? [] : [translations.format('dashboard.missing', { what: missing.join(', ') })];
  if (badNodes + badPods > 0)
    return [
      ...missingLines,
      translations.format('dashboard.wrong', {
        nodes: badNodes,
        allNodes: nodes.length,
        pods: badPods,
        allPods: pods.length,
      }),
    ].join(' ');
  return missingLines[0] ?? translations.format('dashboard.well', { nodes: nodes.length, pods: pods.length });
}

/** Returns the detail lines for a Node or Pod. */
function detailLines(item: DashboardItem): string[] {
  if (item.kind === 'node') return [`Node ${item.name}: ${item.status}, ${item.age} old`, item.why ?? ''];
  const { namespace, name, status, ready, restarts, age, ip } = item;
  const facts = [
    status,
    `${ready} ready`,
    ...(restarts === '0' ? [] : [`restarts ${restarts}`]),
    `${age} old`,
    ...(ip === '<none>' ? [] : [ip]),
  ];
  return [`Pod ${name} in ${namespace}: ${facts.join(', ')}`, item.why ?? ''];
}

/** Returns the visible lines, which always include the selection. */
function visibleLines(
  lines: readonly DashboardLine[],
  height: number,
  chosen: DashboardItem | undefined,
): readonly DashboardLine[] {
  const at = lines.findIndex((pieces) => pieces.some(({ item }) => item !== undefined && item === chosen));
  const first = firstVisibleRow(lines.length, height, at);
  return lines.slice(first, first + height);
}

/** The first click selects a node or Pod, and the second one describes it. */
function registerClicks(app: App, state: DashboardState, line: DashboardLine, y: number): void {
  let x = 0;
  for (const { text, item } of line) {
    const width = widthOf(text);
    if (item)
      app.pointer.onClick({ x, y, width }, () =>
        item === state.chosen ? app.press({ name: 'enter', text: '' }) : state.choice.select(item),
      );
    x += width;
  }
}

export function DashboardView({ app, state }: { app: App; state: DashboardState }) {
  const { size, theme } = app;
  const { overview, error, now } = state.dashboard;
  const { translations } = app.deps;
  const below = footHeight(size.rows);
  const height = size.rows - 4 - below;
  const lines = overview
    ? layOutDashboard(overview, size.columns - 1, height, translations.format('dashboard.homeless'))
    : [];
  const chosen = overview && state.choice.selectAmong(lines, overview);
  state.chosen = chosen;
  const head = error
    ? theme.failure(translations.format('dashboard.trouble', { trouble: error }))
    : overview
      ? theme.strong(summarizeHealth(overview, app))
      : '';
  const visible = visibleLines(lines, height, chosen);
  for (const [index, line] of visible.entries()) registerClicks(app, state, line, 3 + index);
  const body = visible.map((pieces) => pieces.map((piece) => renderSegment(piece, chosen, theme)).join(''));
  const footer = chosen ? detailLines(chosen).flatMap((text) => wrapSpans([{ text }], size.columns - 2)) : [];
  return (
    <Rows
      height={size.rows}
      rows={[
        app.header('cka-lab: dashboard', `${new Date(now).toISOString().slice(11, 19)} UTC`),
        ` ${head}`,
        '',
        ...body,
        ...Array<string>(Math.max(0, height - body.length)).fill(''),
        theme.quiet('─'.repeat(size.columns)),
        ...Array.from({ length: below - 1 }, (_, index) => fitToWidth(` ${footer[index] ?? ''}`, size.columns)),
        app.footer(),
      ]}
    />
  );
}
