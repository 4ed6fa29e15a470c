// The actions that all work screens share: terminal tabs, the panes, and inserting a command or a name.
import type { RequestTrace } from '#practice/live/trace/index.ts';
import type { App } from '../../context.ts';
import { type Action, closeAction } from '../../frame/actions.ts';
import type { TerminalTabs } from '../../terminal/tabs.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import { stripStyles } from '../../text/width.ts';
import { joinParts } from './fit.ts';
import type { WorkContent, WorkLayout } from './measure.ts';
import type { Panes } from './panes.ts';

/** After a request that has failed, the footer offers its picture. */
export function liveAction(app: App, request?: RequestTrace): Action {
  const hasFailed = request?.hops.some(({ failure }) => failure);
  return { name: 'live', key: 'live', priority: hasFailed ? 8 : undefined, run: () => app.load('live') };
}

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
      run: () =>
        terminal.isBusy || terminal.options.shell.listCommands?.().length
          ? app.confirmDiscard(app.translate('work.closeBusy'), close)
          : close(),
    },
    ...tabs.all.map((_, index) => ({
      name: 'work.selectTab',
      params: { number: index + 1 },
      digit: index + 1,
      run: () => tabs.select(index),
    })),
    { name: 'work.nextTab', keys: ['shift-right'], isShortcut: true, run: () => tabs.step(1) },
    { name: 'work.previousTab', keys: ['shift-left'], isShortcut: true, run: () => tabs.step(-1) },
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
  const { parts, content: help } = layout;
  const commands = parts.filter(({ command }) => command);
  const insertCommand = (step: -1 | 1): void => {
    const inserted = stepIndex(panes.inserted, step, commands.length);
    const part = commands[inserted];
    if (!part?.command) return;
    const line = joinParts(parts.slice(0, parts.indexOf(part))).length;
    const isVisible = line >= help.first && line + part.lines.length <= (help.next ?? help.all.length);
    panes.change({ inserted, ...(!isVisible && { panelFirst: line }) });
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
  const isOffered = commands.length > 0 && layout.panel === 'help';
  return [
    { name: 'work.insert', key: 'insert', priority: isOffered ? 10 : undefined, run: () => insert(1) },
    { name: 'work.insertPrevious', key: 'insertPrevious', isUnlisted: true, run: () => insert(-1) },
  ];
}

/** Minimum, maximum and step of the share of the window above the terminal, in percent. */
const minShare = 15;
const maxShare = 80;
const shareStep = 5;

export function paneActions({ size }: App, panes: Panes, layout: WorkLayout): Action[] {
  const { isZoomed, isTaskWhole, help, page, change } = panes;
  const resize = (direction: -1 | 1): void => {
    const share = panes.share ?? Math.round((100 * (1 - layout.lowerHeight / size.rows)) / shareStep) * shareStep;
    change({ share: Math.max(minShare, Math.min(maxShare, share + direction * shareStep)), isTaskWhole: false });
  };
  const isCut = layout.task.next !== undefined && layout.task.rows > 0;
  // A task that is too long even then is shown a page at a time.
  const showTask = (): void =>
    isTaskWhole && isCut
      ? change({ taskFirst: layout.task.next })
      : change({ isTaskWhole: !isTaskWhole, isZoomed: false, taskFirst: undefined });
  return [
    { name: 'work.enlarge', key: 'more', keys: ['alt-down'], menuLabel: '+-', run: () => resize(1) },
    { name: 'work.shrink', key: 'less', keys: ['alt-up'], isUnlisted: true, run: () => resize(-1) },
    { name: isZoomed ? 'work.unzoom' : 'work.zoom', key: 'zoom', run: () => change({ isZoomed: !isZoomed }) },
    { name: 'work.wholeTask', key: 'wholeTask', isUnlisted: true, run: showTask },
    ...(help || page ? [closeAction(() => panes.showHelp(undefined))] : []),
  ];
}
