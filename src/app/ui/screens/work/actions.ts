// The actions that all work screens share: terminal tabs, the panes, and inserting a command or a name.
import type { App } from '../../context.ts';
import { type Action, closeAction } from '../../frame/actions.ts';
import { isWide } from '../../frame/panel.tsx';
import type { TerminalTabs } from '../../terminal/tabs.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import { stripStyles } from '../../text/width.ts';
import { joinParts } from './fit.ts';
import { pagesHelp, type TextWindow, type WorkContent, type WorkLayout } from './measure.ts';
import type { Panes } from './panes.ts';

export const componentsAction = (app: App, priority?: number): Action => ({
  name: 'components',
  key: 'components',
  priority,
  run: () => app.load('components'),
});

export function tabActions(app: App, tabs: TerminalTabs): Action[] {
  const open: Action = { name: 'work.newTab', key: 'newTerminal', run: () => app.busy('', () => tabs.open()) };
  const opening = tabs.canOpen ? [open] : [];
  if (tabs.all.length === 1) return opening;
  const terminal = tabs.current;
  const close = (): void => app.busy('', () => tabs.closeTab(terminal));
  return [
    ...opening,
    {
      name: 'work.closeTab',
      key: 'closeTerminal',
      run: () => (terminal.isBusy ? app.confirm(app.translate('work.closeBusy'), close) : close()),
    },
    ...tabs.all.map((_, index) => ({
      name: 'work.selectTab',
      params: { number: index + 1 },
      digit: index + 1,
      run: () => tabs.select(index),
    })),
    { name: 'work.nextTab', keys: ['shift-right'], run: () => tabs.step(1) },
    { name: 'work.previousTab', keys: ['shift-left'], run: () => tabs.step(-1) },
  ];
}

const stepIndex = (index: number | undefined, step: -1 | 1, length: number): number =>
  ((index ?? (step > 0 ? -1 : length)) + step + length) % length;

/** Types the next command of the help panel, or else the next name of the task, which is also copied as in the exam. */
export function insertActions(
  app: App,
  { panes, task }: WorkContent,
  layout: WorkLayout,
  terminal: Terminal,
): Action[] {
  const { parts, help } = layout;
  const commands = parts.filter(({ command }) => command);
  const insertCommand = (step: -1 | 1): void => {
    const inserted = stepIndex(panes.inserted, step, commands.length);
    const part = commands[inserted];
    if (!part?.command) return;
    const line = joinParts(parts.slice(0, parts.indexOf(part))).length;
    const isVisible = line >= help.first && line + part.lines.length <= (help.next ?? help.all.length);
    panes.change({ inserted, ...(!isVisible && { helpFirst: line }) });
    terminal.typeBlock({ code: part.command, action: 'exec' });
  };
  const insertName = (step: -1 | 1): void => {
    const names = extractTaskNames(task.markdown);
    const inserted = stepIndex(panes.inserted, step, names.length);
    const name = names[inserted];
    if (name === undefined) return;
    const hasName = (line: string): boolean => stripStyles(line).includes(name);
    const line = layout.task.lines.some(hasName) ? -1 : layout.task.all.findIndex(hasName);
    panes.change({ inserted, ...(line >= 0 && { taskFirst: line }) });
    terminal.insertWord(name);
    app.copy(name);
  };
  const insert = commands.length > 0 ? insertCommand : insertName;
  const code = commands.map(({ command }) => command).join('\n');
  const insertAll: Action = {
    name: 'work.insertAll',
    key: 'showAll',
    run: () => terminal.typeBlock({ code, action: 'exec' }),
  };
  return [
    { name: 'work.insert', key: 'insert', run: () => insert(1) },
    { name: 'work.insertPrevious', keys: ['alt-,'], run: () => insert(-1) },
    ...(commands.length > 0 ? [insertAll] : []),
  ];
}

/** Returns the first line of the previous or next page. Scrolling up from the top restores the shortened text. */
function turnPage({ first, next, rows }: TextWindow, direction: -1 | 1): number | undefined {
  if (direction > 0) return next ?? first;
  return first === 0 ? undefined : Math.max(0, first - rows);
}

function scrollPage(panes: Panes, layout: WorkLayout, direction: -1 | 1): void {
  const { help, task, hasDocs, docs } = layout;
  const { page } = panes;
  if (pagesHelp(layout)) panes.change({ helpFirst: turnPage(help, direction) });
  else if (hasDocs && page) {
    const last = page.lines(docs.width).length - docs.height;
    const first = Math.max(0, Math.min(last, page.first + direction * Math.max(1, docs.height - 1)));
    panes.change({ page: { ...page, first } });
  } else panes.change({ taskFirst: turnPage(task, direction) });
}

/** Minimum, maximum and step of the task's share of the window, in percent. */
const [minShare, maxShare, shareStep] = [15, 80, 5];

export function paneActions({ size }: App, panes: Panes, layout: WorkLayout): Action[] {
  const { isZoomed, isTaskWhole, help, change } = panes;
  const resize = (direction: -1 | 1): void => {
    const shown = isWide(size) ? layout.sideWidth / size.columns : layout.task.rows / (size.rows - 5);
    const share = panes.share ?? Math.round((100 * shown) / shareStep) * shareStep;
    change({ share: Math.max(minShare, Math.min(maxShare, share + direction * shareStep)) });
  };
  const isCut = layout.task.next !== undefined && layout.task.rows > 0;
  // A task that is too long even then is shown a page at a time.
  const showTask = (): void =>
    isTaskWhole && isCut
      ? change({ taskFirst: layout.task.next })
      : change({ isTaskWhole: !isTaskWhole, isZoomed: false, taskFirst: undefined });
  const close = (): void => (help ? panes.showHelp(undefined) : change({ isPageOpen: false }));
  return [
    {
      name: isZoomed ? 'work.unzoom' : 'work.zoom',
      key: 'zoom',
      priority: 3,
      run: () => change({ isZoomed: !isZoomed }),
    },
    { name: 'work.wholeTask', key: 'wholeTask', run: showTask },
    ...(help || panes.isPageOpen ? [{ ...closeAction(close), priority: undefined }] : []),
    { name: 'work.scrollUp', keys: ['pageup'], run: () => scrollPage(panes, layout, -1) },
    { name: 'work.scrollDown', keys: ['pagedown'], run: () => scrollPage(panes, layout, 1) },
    { name: 'work.shrink', keys: ['alt-up'], run: () => resize(-1) },
    { name: 'work.enlarge', keys: ['alt-down'], run: () => resize(1) },
  ];
}
