// The work screen's body: the task pane with its notes, the tab bar and the selected terminal.
import { Box } from 'ink';
import { useLayoutEffect } from 'react';
import type { App, KeptPage } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { Column, Region, Split, useColumnWidth } from '../../frame/layout.tsx';
import { wheelLines } from '../../frame/regions.ts';
import { TerminalPane, useTerminalFrame } from '../../frame/terminalPane.tsx';
import { Lines, Rule } from '../../frame/text.tsx';
import type { TerminalFrame } from '../../terminal/display.ts';
import type { TerminalTabs } from '../../terminal/tabs.ts';
import { widthOf } from '../../text/width.ts';
import { ComponentsPanel } from '../components/panel.tsx';
import { countEssentialRows, renderNotes } from './fit.ts';
import { keptTerminalRows, minPanelWidth, minTaskRows, notesHeight, stackedTaskHeight } from './layout.ts';
import type { WorkScreenState } from './state.ts';

/**
 * Returns the lines of the task pane, and a label that counts the hidden lines if there are any. `share` is the pane's
 * percentage of the window. The pane `isCrowded` if it is smaller than it could be, because the terminal needs the rows.
 */
function useTaskText(work: WorkScreenState, height: number, share: number, isCrowded: boolean) {
  const app = useApp();
  const { theme } = app;
  const style = app.textStyle(work.width);
  const { length } = work.textLines(style);
  const all = work.assignment.notes?.(style) ?? [];
  const room = notesHeight(height, length, countEssentialRows(all), work.expanded === 'notes');
  const shownNotes = renderNotes(all, style, room);
  const notes = renderNotes(all, style);
  const text = work.layOutText(height - shownNotes.length, isCrowded || shownNotes.length > 0);
  useLayoutEffect(() => work.recordLayout(text, share));
  const shown = text.lines.length + shownNotes.length;
  const count = length + notes.length - shown;
  const more =
    text.isComplete && shownNotes.length === notes.length
      ? theme.quiet(app.translate('work.moreLinks'))
      : theme.warning(app.translate('work.more', { count }));
  return {
    lines: [...text.lines, ...(shownNotes.length > 0 && shown < height ? [''] : []), ...shownNotes],
    label: count > 0 ? `${more}  ${theme.key('^T')} ${app.translate('work.showAll')}` : '',
  };
}

/** The rule above the terminal, with the tabs on the left. A dot marks a tab that is running a command. */
function TabBar({ tabs, right, onRightClick }: { tabs: TerminalTabs; right: string; onRightClick?(): void }) {
  const app = useApp();
  const { theme } = app;
  const width = useColumnWidth();
  const renderLabels = (hasHosts: boolean): string[] => [
    ...tabs.all.map((terminal, index) => {
      const isCurrent = terminal === tabs.current;
      const host = hasHosts || isCurrent ? ` ${terminal.remoteHost ?? 'base'}` : '';
      if (isCurrent) return theme.key(`[${index + 1}${host}]`);
      return `${index + 1}${host}${terminal.isBusy ? theme.success(' •') : ''}`;
    }),
    ...(tabs.canOpen ? [theme.quiet('+')] : []),
  ];
  const full = renderLabels(true);
  const labels = widthOf(full.join('  ')) + widthOf(right) + 9 <= width ? full : renderLabels(false);
  const select = (index: number): void =>
    index < tabs.all.length ? tabs.select(index) : app.busy('', () => tabs.open());
  return (
    <Box flexShrink={0}>
      <Rule left={labels.join('  ')} right={right} />
      <Region
        position="absolute"
        marginLeft={width - widthOf(right) - 3}
        width={widthOf(right) + 3}
        height={1}
        onClick={onRightClick}
      />
      <Box position="absolute" marginLeft={3} columnGap={2}>
        {labels.map((label, index) => (
          <Region key={label} width={widthOf(label)} height={1} onClick={() => select(index)} />
        ))}
      </Box>
    </Box>
  );
}

const scrollLabel = (app: App, { below }: TerminalFrame): string =>
  below > 0 ? app.theme.warning(app.translate('work.below', { count: below })) : '';

const showAll = (app: App): void => app.press({ name: 'ctrl-t', text: '' });

function TaskColumn({ work }: { work: WorkScreenState }) {
  const app = useApp();
  const { width, rows } = work;
  const fits = work.allLines().length <= rows;
  const height = fits ? rows : rows - 1;
  const { lines, label } = useTaskText(work, height, (100 * width) / app.size.columns, false);
  return (
    <>
      <Region isPane height={height} onWheel={(step) => work.scroll(step)}>
        <Lines lines={lines} />
        {fits && width >= minPanelWidth && work.assignment.showsComponents && <ComponentsPanel />}
      </Region>
      {!fits && (
        <Region onClick={() => showAll(app)}>
          <Rule right={label} />
        </Region>
      )}
    </>
  );
}

function PageColumn({ work, page }: { work: WorkScreenState; page: KeptPage }) {
  const app = useApp();
  return (
    <>
      <Region isPane onWheel={(step) => work.scrollKeptPage(page, wheelLines * step)}>
        <Lines lines={page.lines(work.width).slice(page.first)} height={work.rows - 1} />
      </Region>
      <Region onClick={() => showAll(app)}>
        <Rule left={page.title} right={`${app.theme.key('^T')} ${app.translate('work.showTask')}`} />
      </Region>
    </>
  );
}

export function SideBySide({ work }: { work: WorkScreenState }) {
  const app = useApp();
  const { columns } = app.size;
  const { keptPage, width, rows } = work;
  const frame = useTerminalFrame(work.terminal, columns - width - 4, rows - 1);
  return (
    <Column width={columns - 1} height={rows} marginLeft={1}>
      <Split
        leftWidth={width}
        left={keptPage ? <PageColumn work={work} page={keptPage} /> : <TaskColumn work={work} />}
      >
        <TabBar tabs={work.tabs} right={scrollLabel(app, frame)} />
        <TerminalPane terminal={work.terminal} frame={frame} height={rows - 1} />
      </Split>
    </Column>
  );
}

export function Stacked({ work }: { work: WorkScreenState }) {
  const app = useApp();
  const rows = work.rows - 1;
  const text = work.allLines().length;
  const hasNotes = text > work.textLines(app.textStyle(work.width)).length;
  const heightFor = (terminal: number): number =>
    stackedTaskHeight({ rows, text, terminal, share: work.share, hasNotes });
  // The terminal is drawn at its largest size, so that programs see the same size while the task pane shrinks.
  const frame = useTerminalFrame(work.terminal, app.size.columns, rows - heightFor(rows));
  const kept = keptTerminalRows(rows, hasNotes && work.expanded !== 'all');
  const largest = Math.min(text, Math.max(minTaskRows, rows - kept));
  const height = Math.max(heightFor(frame.rows.length), work.expanded ? largest : 0);
  const { lines, label } = useTaskText(work, height, (100 * height) / rows, height < largest);
  const right = scrollLabel(app, frame) || label;
  return (
    <>
      <Region isPane marginX={1} onWheel={(step) => work.scroll(step)}>
        <Lines lines={lines} height={height} />
      </Region>
      <TabBar tabs={work.tabs} right={right} {...(right && right === label && { onRightClick: () => showAll(app) })} />
      <TerminalPane terminal={work.terminal} frame={frame} height={rows - height} />
    </>
  );
}
