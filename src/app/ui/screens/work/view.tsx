// The body of a work screen: the task, the help panel and the terminal, and in a wide window the side pane.
import { Box, Text } from 'ink';
import type { ReactNode } from 'react';
import type { App } from '../../context.ts';
import { formatShortcut } from '../../frame/footer.tsx';
import { hasFocus, useApp } from '../../frame/hooks.ts';
import { Column, Region } from '../../frame/layout.tsx';
import { MenuPanel } from '../../frame/menu.tsx';
import { isWide, Panel, panelInset } from '../../frame/panel.tsx';
import { bodyHeight } from '../../frame/screen.tsx';
import { TerminalPane, useTerminalValue } from '../../frame/terminalPane.tsx';
import { Lines } from '../../frame/text.tsx';
import type { TerminalTabs } from '../../terminal/tabs.ts';
import { alignLeftRight, stripStyles, truncateToWidth, widthOf } from '../../text/width.ts';
import { pagesHelp, type WorkContent, type WorkLayout } from './measure.ts';

export interface WorkBodyProps extends WorkContent {
  tabs: TerminalTabs;
  layout: WorkLayout;
  side?: { minWidth?: number; view(height: number): ReactNode } | undefined;
  /** Hides the prompt while the terminal takes no input. */
  isPaused?: boolean | undefined;
  /** The search or the page of the documentation, while it has the focus. */
  search?: ReactNode;
}

const formatKeyNote = (app: App, key: string, label: string): string =>
  formatShortcut(key, app.translate(`work.notes.${label}`), app.theme);

const joinNotes = (...notes: (string | false | undefined)[]): string => notes.filter(Boolean).join('  ');

function formatHiddenLines(app: App, count: number): string {
  return count > 0 ? joinNotes(app.translate('app.moreLines', { count }), formatKeyNote(app, '^T', 'task')) : '';
}

/** A dot marks a tab that is running a command. */
function TabTitles({ tabs, isFocused }: { tabs: TerminalTabs; isFocused: boolean }) {
  const app = useApp();
  const { theme } = app;
  const labels = tabs.all.map((terminal, index) => {
    const isCurrent = terminal === tabs.current;
    const name = isCurrent || tabs.all.length < 4 ? `${index + 1} ${terminal.remoteHost ?? 'base'}` : `${index + 1}`;
    if (!isCurrent) return theme.quiet(name) + (terminal.isBusy ? theme.success(' •') : '');
    return (isFocused ? theme.selected : theme.strong)(tabs.all.length > 1 ? `[${name}]` : name);
  });
  return (
    <Box columnGap={2} flexShrink={0}>
      {labels.map((label, index) => (
        <Region key={label} onClick={() => tabs.select(index)}>
          <Text>{label}</Text>
        </Region>
      ))}
      {tabs.canOpen && isWide(app.size) && (
        <Region onClick={() => app.busy('', () => tabs.open())}>
          <Text>{theme.quiet('+')}</Text>
        </Region>
      )}
    </Box>
  );
}

function TerminalPanel({ tabs, layout, panes, isPaused, search, height }: WorkBodyProps & { height: number }) {
  const app = useApp();
  const inset = panelInset(app.size, true);
  const rows = Math.max(1, height - inset.rows);
  const terminal = tabs.current;
  const below = useTerminalValue(terminal, () => terminal.rowsBelow);
  const isFocused = !search && !isPaused;
  const note =
    (below > 0 && app.translate('work.below', { count: below })) ||
    (panes.isZoomed && formatKeyNote(app, '^G z', 'unzoom')) ||
    (!isWide(app.size) && layout.task.rows > 0 && formatHiddenLines(app, layout.task.hidden));
  return (
    <Panel
      title={<TabTitles tabs={tabs} isFocused={isFocused && hasFocus(app)} />}
      note={note || ''}
      height={height}
      isFocused={isFocused}
      isTerminal
    >
      <TerminalPane
        terminal={terminal}
        width={layout.mainWidth - inset.columns}
        height={rows}
        hasCursor={isFocused}
        hasPrompt={!isPaused}
      />
    </Panel>
  );
}

function cutAtWord(line: string, width: number): string {
  if (widthOf(line) <= width) return line;
  const words = stripStyles(truncateToWidth(line, width)).replace(/\S*$/, '');
  return truncateToWidth(line, words === '' ? width : widthOf(words) + 1);
}

function TaskRows({ layout: { task, docs }, panes }: WorkBodyProps) {
  const app = useApp();
  const marker = formatKeyNote(app, '^T', 'task');
  const lines = task.lines.map((line, y) =>
    y === task.cutAt ? alignLeftRight(cutAtWord(line, docs.width - widthOf(marker) - 2), marker, docs.width) : line,
  );
  return (
    <Region isPane onWheel={(step) => panes.change({ taskFirst: task.first + step })}>
      <Lines lines={lines} height={task.rows} />
    </Region>
  );
}

function DocsPanel({ layout, panes, search, height }: WorkBodyProps & { height: number }) {
  const app = useApp();
  const { page } = panes;
  const { width, height: rows } = layout.docs;
  const lines = page?.lines(width).slice(page.first) ?? [];
  const note = joinNotes(
    lines.length > rows && !pagesHelp(layout) && formatKeyNote(app, 'PgDn', 'more'),
    formatKeyNote(app, 'F8', 'search'),
    layout.task.rows === 0 && formatKeyNote(app, '^T', 'task'),
  );
  const scroll = (step: number): void => {
    if (page && (step < 0 || lines.length > rows))
      panes.change({ page: { ...page, first: Math.max(0, page.first + step) } });
  };
  return (
    <Panel title={app.translate('actions.docs.label')} note={search ? '' : note} height={height} isFocused={!!search}>
      {search ?? (
        <Region isPane onWheel={scroll}>
          <Lines lines={lines} height={rows} />
        </Region>
      )}
    </Panel>
  );
}

function HelpPanel({ layout: { help, parts, task }, panes, height }: WorkBodyProps & { height: number }) {
  const app = useApp();
  const keys = [
    parts.some(({ command }) => command) && formatKeyNote(app, 'Shift-Tab', 'insert'),
    help.next === undefined ? help.first > 0 && formatKeyNote(app, 'PgUp', 'more') : formatKeyNote(app, 'PgDn', 'more'),
    task.rows === 0 && formatKeyNote(app, '^T', 'task'),
    isWide(app.size) && formatKeyNote(app, 'Esc', 'close'),
  ];
  return (
    <Panel title={panes.help?.title} note={joinNotes(...keys, panes.help?.note)} height={height}>
      <Region isPane onWheel={(step) => panes.change({ helpFirst: help.first + step })}>
        <Lines lines={help.lines} height={help.rows} />
      </Region>
    </Panel>
  );
}

function SidePane(props: WorkBodyProps) {
  const app = useApp();
  const { layout, task, side } = props;
  const { lowerHeight } = layout;
  const note =
    layout.task.next !== undefined && layout.task.hidden > 0 ? formatHiddenLines(app, layout.task.hidden) : task.note;
  return (
    <Column width={layout.sideWidth} marginRight={1}>
      <Panel
        title={task.title ?? app.translate('work.notes.task')}
        note={note}
        height={bodyHeight(app.size) - lowerHeight}
      >
        <TaskRows {...props} />
      </Panel>
      {layout.hasDocs ? <DocsPanel {...props} height={lowerHeight} /> : lowerHeight > 0 && side?.view(lowerHeight)}
    </Column>
  );
}

export function WorkBody(props: WorkBodyProps) {
  const { size } = useApp();
  const { layout, result } = props;
  const { upper, upperRows, task } = layout;
  const taskHeight = isWide(size) || task.rows === 0 ? 0 : task.rows + 1;
  const height = upper ? upperRows + panelInset(size).rows : 0;
  return (
    <Box>
      {layout.sideWidth > 0 && <SidePane {...props} />}
      <Column width={layout.mainWidth}>
        {taskHeight > 0 && (
          <Box marginTop={1} flexDirection="column" flexShrink={0}>
            <TaskRows {...props} />
          </Box>
        )}
        {upper === 'menu' && <MenuPanel height={height} />}
        {upper === 'docs' && <DocsPanel {...props} height={height} />}
        {upper === 'help' && <HelpPanel {...props} height={height} />}
        {upper === 'result' && (
          <Box height={height} flexDirection="column" flexShrink={0} overflowY="hidden">
            {result?.view(height)}
          </Box>
        )}
        <TerminalPanel {...props} height={bodyHeight(size) - taskHeight - height} />
      </Column>
    </Box>
  );
}
