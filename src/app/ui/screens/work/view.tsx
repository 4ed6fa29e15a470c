// The body of a work screen: the task and at most one panel, above a terminal that spans the window.
import { Box, Text } from 'ink';
import type { ReactNode } from 'react';
import { nameMenuKey, shortenKeyName } from '../../../system/keyNames.ts';
import type { App } from '../../context.ts';
import { formatShortcut } from '../../frame/footer.tsx';
import { hasFocus, useApp } from '../../frame/hooks.ts';
import { Column, Region } from '../../frame/layout.tsx';
import { MenuPanel } from '../../frame/menu.tsx';
import { boxInset, Panel, panelRows } from '../../frame/panel.tsx';
import { TerminalPane, useTerminalValue } from '../../frame/terminalPane.tsx';
import { Lines, Paragraph } from '../../frame/text.tsx';
import type { TerminalTabs } from '../../terminal/tabs.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import { findLinkInRow } from '../../text/task.ts';
import { alignLeftRight, stripStyles, truncateToWidth, widthOf } from '../../text/width.ts';
import type { WorkContent, WorkLayout } from './measure.ts';

export interface WorkBodyProps extends WorkContent {
  tabs: TerminalTabs;
  layout: WorkLayout;
  /** Hides the prompt while the terminal takes no input. */
  isPaused?: boolean | undefined;
  /** A short sentence in the terminal's title line, which no panel can push out. */
  status?: string;
  /** The documentation, while it has the focus. */
  docs?: { note: string; content: ReactNode };
}

const nameInMenu = (key: string): string => shortenKeyName(`${nameMenuKey()} ${key}`);

const formatKeyNote = (app: App, key: string, label: string): string =>
  formatShortcut(key, app.translate(`work.notes.${label}`), app.theme);

const joinNotes = (...notes: (string | false | undefined)[]): string => notes.filter(Boolean).join('  ');

/** A dot marks a tab that is running a command. */
function TabTitles({ tabs, isFocused }: { tabs: TerminalTabs; isFocused: boolean }) {
  const { theme } = useApp();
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
    </Box>
  );
}

/** The columns of the title line that a note cannot use. */
const tabTitlesWidth = 28;

function TerminalPanel({ tabs, layout, panes, isPaused, status = '' }: WorkBodyProps) {
  const app = useApp();
  const terminal = tabs.current;
  const below = useTerminalValue(terminal, () => terminal.rowsBelow);
  const gap = layout.hasBoxes ? 0 : 1;
  const height = Math.max(1, layout.lowerHeight - 1 - gap);
  const above = terminal.countRowsAbove(app.size.columns, height);
  const isFocused = !isPaused && (panes.focus ?? 'terminal') === 'terminal';
  const count = (key: string, rows: number): string => app.theme.quiet(app.translate(key, { count: rows }));
  const note =
    (below > 0 &&
      joinNotes(count('work.below', below), formatKeyNote(app, panes.focus ? '↑↓' : nameInMenu('↓'), 'scroll'))) ||
    (panes.isZoomed && formatKeyNote(app, nameInMenu('z'), 'unzoom')) ||
    (above > 0 && joinNotes(count('work.above', above), formatKeyNote(app, nameInMenu('↑'), 'scroll')));
  const room = app.size.columns - tabTitlesWidth;
  const notes = joinNotes(status, note);
  return (
    <Panel
      title={<TabTitles tabs={tabs} isFocused={isFocused && hasFocus(app)} />}
      note={status && widthOf(notes) > room ? truncateToWidth(status, room) : notes}
      height={layout.lowerHeight}
      gaps={[gap, 0]}
      isFocused={isFocused}
      isTerminal
    >
      <TerminalPane
        terminal={terminal}
        width={app.size.columns}
        height={height}
        hasCursor={!isPaused && !panes.focus}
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

/** A shortened task names the key that shows all of it, in the row at which it was cut. */
function TaskRows({ layout: { task, textWidth }, panes, task: { markdown, links = [] } }: WorkBodyProps) {
  const app = useApp();
  const marker = panes.focus === 'task' ? formatKeyNote(app, '↑↓', 'scroll') : formatKeyNote(app, '^T', 'wholeTask');
  const markedRow = task.cutAt ?? (task.hidden > 0 ? task.lines.length - 1 : undefined);
  const lines = task.lines.map((line, y) =>
    y === markedRow ? alignLeftRight(cutAtWord(line, textWidth - widthOf(marker) - 2), marker, textWidth) : line,
  );
  const copyLink = (url: string): void => app.showMessage(app.copy(url));

  return (
    <Region
      isPane
      names={extractTaskNames(markdown)}
      onWheel={(step) => panes.change({ taskFirst: task.first + step })}
    >
      <Lines lines={lines} height={task.rows} />
      {task.lines
        .flatMap((line, y) => {
          const url = findLinkInRow(links, line, textWidth);
          return url === undefined ? [] : { url, y };
        })
        .map(({ url, y }) => (
          <Region
            key={y}
            position="absolute"
            marginTop={y}
            width={textWidth}
            height={1}
            onClick={() => copyLink(url)}
          />
        ))}
    </Region>
  );
}

function UpperPanel({ layout, panes, live }: WorkBodyProps) {
  const app = useApp();
  const { panel, content, task, hasBoxes: isBoxed } = layout;
  const box = { isBoxed, height: content.rows + (isBoxed ? boxInset.rows : panelRows) };
  if (panel === 'menu') return <MenuPanel {...box} />;
  if (panel === 'live')
    return (
      <Panel
        title={app.translate('actions.live.label')}
        note={live?.isFullSize ? '' : formatKeyNote(app, 'F9', 'enlarge')}
        {...box}
      >
        {live?.view(content.rows)}
      </Panel>
    );

  const help = panel === 'help' ? panes.help : undefined;
  const note = joinNotes(
    content.next === undefined
      ? content.first > 0 && formatKeyNote(app, 'PgUp', 'more')
      : formatKeyNote(app, 'PgDn', 'more'),
    (task.rows === 0 || task.isExcerpt) && formatKeyNote(app, '^T', 'wholeTask'),
    help ? help.note : formatKeyNote(app, 'F8', 'enlarge'),
  );
  return (
    <Panel
      title={help?.title ?? app.translate('actions.docs.label')}
      note={note}
      isFocused={panes.focus === 'panel'}
      {...box}
    >
      {!help && !panes.page && <Paragraph>{app.translate('docs.closed')}</Paragraph>}
      <Region isPane onWheel={(step) => panes.change({ panelFirst: content.first + step })}>
        <Lines lines={content.lines} />
      </Region>
    </Panel>
  );
}

export function WorkBody(props: WorkBodyProps) {
  const app = useApp();
  const { layout, docs } = props;
  const { panel, task, textWidth, hasBoxes } = layout;
  const width = textWidth + (hasBoxes ? boxInset.columns : 0);
  return (
    <>
      {hasBoxes ? (
        <Box marginTop={1} columnGap={1} flexShrink={0}>
          <Panel title={app.translate('work.notes.task')} width={width} height={task.rows + boxInset.rows} isBoxed>
            <TaskRows {...props} />
          </Panel>
          <Column width={width}>
            <UpperPanel {...props} />
          </Column>
        </Box>
      ) : (
        <Column width={width} marginTop={task.rows > 0 ? 1 : 0}>
          {task.rows > 0 && <TaskRows {...props} />}
          {panel && <UpperPanel {...props} />}
        </Column>
      )}
      {docs ? (
        <Panel title={app.translate('actions.docs.label')} note={docs.note} height={layout.lowerHeight} isFocused>
          {docs.content}
        </Panel>
      ) : (
        <TerminalPanel {...props} />
      )}
    </>
  );
}
