// The dashboard: a live view of the cluster. Enter shows `kubectl describe` for the selection.
import { Box } from 'ink';
import type { ClusterOverview, DashboardHealth } from '#practice/live/dashboard/index.ts';
import type { App } from '../../context.ts';
import { enterAction } from '../../frame/actions.ts';
import { ExcerptPanel } from '../../frame/excerptPanel.tsx';
import { useApp } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { firstVisibleRow } from '../../frame/scrollView.tsx';
import { Line } from '../../frame/text.tsx';
import { renderCodeLines } from '../../text/code.ts';
import { renderMark } from '../../text/glyphs.ts';
import { wrapText } from '../../text/textStyle.ts';
import type { Theme } from '../../text/theme.ts';
import { alignLeftRight, truncateToWidth, widthOf } from '../../text/width.ts';
import type { TabFrame } from '../components/tabs.ts';
import { type DashboardItem, type DashboardTile, indentOf, isUnhealthy, layOutDashboard } from './layout.ts';
import { useDashboardSelection } from './selection.ts';

export type ClusterWatch = ReturnType<App['deps']['openDashboard']>;

/** The least rows for the details of the selection. */
const minDetailRows = 2;

const styles: Readonly<Record<DashboardHealth, keyof Pick<Theme, 'success' | 'failure' | 'warning' | 'quiet'>>> = {
  broken: 'failure',
  waiting: 'warning',
  ending: 'warning',
  fine: 'success',
  done: 'quiet',
};

/** Only the mark is colored. */
function styleText({ text, item }: DashboardTile, theme: Theme, isSelected: boolean): string {
  if (!item) return theme.strong(text);
  const style = isSelected ? theme.selected : item.kind === 'node' ? theme.strong : String;
  return theme[styles[item.health]](text.slice(0, 1)) + style(text.slice(1));
}

/** Summarizes the health of the whole cluster. */
function summarizeHealth({ nodes, unscheduled, missing }: ClusterOverview, { deps: { translations } }: App): string {
  const pods = [...unscheduled, ...nodes.flatMap((node) => node.pods)];
  const counts = { nodes: nodes.filter(isUnhealthy).length, pods: pods.filter(isUnhealthy).length };
  const problems = [
    ...(missing.length > 0 ? [translations.format('dashboard.missing', { what: missing.join(', ') })] : []),
    ...(counts.nodes + counts.pods > 0
      ? [translations.format('dashboard.wrong', { ...counts, allNodes: nodes.length, allPods: pods.length })]
      : []),
  ];
  return problems.join(' ') || translations.format('dashboard.well', { nodes: nodes.length, pods: pods.length });
}

/** Returns the detail lines for a Node or Pod. */
function detailLines(app: App, item: DashboardItem): string[] {
  if (item.kind === 'node')
    return [app.translate('dashboard.node', { name: item.name, status: item.status, age: item.age }), item.why ?? ''];
  const { namespace, name, status, ready, restarts, age, ip } = item;
  const facts = [
    status,
    app.translate('dashboard.ready', { ready }),
    ...(restarts === '0' ? [] : [app.translate('dashboard.restarts', { restarts })]),
    app.translate('dashboard.age', { age }),
    ...(ip === '<none>' ? [] : [ip]),
  ];
  return [app.translate('dashboard.pod', { name, namespace, facts: facts.join(', ') }), item.why ?? ''];
}

function describeItem(app: App, dashboard: ClusterWatch, item: DashboardItem): void {
  const args = item.kind === 'node' ? ['node', item.name] : ['pod', item.name, '-n', item.namespace];
  const outputLines = dashboard.describe(args).trimEnd().split('\n');
  app.read({
    title: `kubectl describe ${args.join(' ')}`,
    isWide: true,
    lines: (width) => renderCodeLines(outputLines, width, app.theme, 'yaml'),
  });
}

/** A name is truncated before the status or the load that follows it. */
function Tile({ tile, isSelected, onClick }: { tile: DashboardTile; isSelected: boolean; onClick(): void }) {
  const { theme } = useApp();
  const { item, width, note = '', isHeading } = tile;
  const text = styleText(tile, theme, isSelected);
  const nameWidth = note === '' ? Math.max(1, width - (item ? 2 : 1)) : width - 3 - widthOf(note);
  const content = isHeading
    ? alignLeftRight(
        text,
        note.replace(/─+/g, (track) => theme.quiet(track)),
        width - 1,
      )
    : `${truncateToWidth(text, nameWidth)} ${note}`.trimEnd();
  return (
    <Region width={width} onClick={item && onClick}>
      <Line>{(isSelected ? renderMark('selected', theme) : ' ') + content}</Line>
    </Region>
  );
}

export function Dashboard({ dashboard, frame }: { dashboard: ClusterWatch; frame: TabFrame }) {
  const app = useApp();
  const { size, theme } = app;
  const { overview, error, now } = dashboard;
  const width = size.columns - 2;

  // One row is for the cluster's health.
  const height = bodyHeight(size) - 2 * panelRows - minDetailRows - 1;
  const lines = overview ? layOutDashboard(overview, width, height, app.deps.translations) : [];
  const { selected, select } = useDashboardSelection(lines, overview);
  const describe = (): void => selected && describeItem(app, dashboard, selected);
  const actions = [
    enterAction(describe, 'describe'),
    { name: 'select', keyLabel: '←↑↓→', priority: 5 },
    ...frame.actions,
  ];
  const health = overview ? summarizeHealth(overview, app) : '';
  const selectedLine = lines.findIndex((line) => line.some(({ item }) => item && item === selected));
  const first = firstVisibleRow(lines.length, height, selectedLine);
  const details = selected ? wrapText(detailLines(app, selected).join('\n').trimEnd(), width) : [];

  // Long details also get the rows that the Nodes leave.
  const detailHeight =
    panelRows + Math.max(minDetailRows, Math.min(height - lines.length + minDetailRows, details.length));
  // The first click selects a Node or Pod, and the second one describes it.
  const click = (item: DashboardItem | undefined): void => item && (item === selected ? describe() : select(item));
  return (
    <Screen title={frame.title} note={`${new Date(now).toISOString().slice(11, 19)} UTC`} actions={actions}>
      <Panel title={app.translate('dashboard.title')} height={bodyHeight(size) - detailHeight} isFocused>
        <Line>
          {error ? `${renderMark('failed', theme)} ${app.translate('dashboard.trouble', { trouble: error })}` : health}
        </Line>
        {lines.slice(first, first + height).map((line, y) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a row is identified by its position
          <Box key={y} height={1} flexShrink={0} marginLeft={indentOf(line)}>
            {line.map((tile, x) => (
              <Tile
                key={tile.item?.id ?? x}
                tile={tile}
                isSelected={tile.item !== undefined && tile.item === selected}
                onClick={() => click(tile.item)}
              />
            ))}
          </Box>
        ))}
      </Panel>
      <ExcerptPanel title={app.translate('dashboard.details')} height={detailHeight} render={() => details} />
    </Screen>
  );
}
