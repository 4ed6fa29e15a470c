// Computes the size and the visible lines of each pane of a work screen.
import { useMemo } from 'react';
import type { App } from '../../context.ts';
import { menuRows } from '../../frame/menu.tsx';
import { isWide, panelInset } from '../../frame/panel.tsx';
import { bodyHeight } from '../../frame/screen.tsx';
import type { Terminal } from '../../terminal/terminal.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import {
  countCompactRows,
  countEssentialRows,
  fitParts,
  fitTask,
  type HelpPart,
  joinParts,
  joinTask,
  type TaskLines,
  type TaskText,
} from './fit.ts';
import { computeSideWidth, type RowDemand, stackRows } from './layout.ts';
import type { Panes, ResultContent } from './panes.ts';

export interface WorkContent {
  panes: Panes;
  task: TaskText;
  result?: ResultContent | undefined;
  /** The panel below the task in a wide window, if there is one, and the outer width that it needs. */
  side?: { minWidth?: number } | undefined;
}

/** The visible part of a text that scrolls. `next` is the line at which the following page starts, if there is one. */
export interface TextWindow {
  lines: readonly string[];
  all: readonly string[];
  rows: number;
  first: number;
  next: number | undefined;
}

type UpperPane = 'menu' | 'docs' | 'help' | 'result';

export interface WorkLayout {
  /** Outer widths. In a narrow window there is no side pane. */
  sideWidth: number;
  mainWidth: number;
  /** What is above the terminal, and its rows of content. */
  upper: UpperPane | undefined;
  upperRows: number;
  /** The outer height of the panel below the task in the side pane. */
  lowerHeight: number;
  hasDocs: boolean;
  docs: { width: number; height: number };
  task: TextWindow & { cutAt?: number; hidden: number };
  help: TextWindow;
  parts: readonly HelpPart[];
}

/** Whether PgUp and PgDn scroll the help panel instead of the documentation or the task. */
export const pagesHelp = ({ upper, help, hasDocs }: WorkLayout): boolean =>
  upper === 'help' && (help.all.length > help.rows || !hasDocs);

function scrollText(all: readonly string[], fitted: readonly string[], rows: number, wanted?: number): TextWindow {
  const first = Math.max(0, Math.min(all.length - rows, wanted ?? 0));
  const lines = wanted === undefined ? fitted : all.slice(first, first + rows);
  const missing = all.findIndex((line, index) => index >= first && line !== lines[index - first]);
  return { lines, all, rows, first, next: missing < 0 ? undefined : missing };
}

function scrollTask(text: TaskLines, rows: number, { taskFirst, revealed }: Panes): WorkLayout['task'] {
  const [all, fitted] = [joinTask(text), fitTask(text, rows)];
  const target = revealed === undefined ? -1 : all.findLastIndex((line) => line.includes(revealed));
  const first = taskFirst ?? (target < 0 ? undefined : target - Math.floor(rows / 3));
  const window = scrollText(all, fitted.lines, rows, first);
  return first === undefined ? { ...fitted, ...window } : { ...window, hidden: Math.max(0, all.length - rows) };
}

function chooseUpperPane(app: App, { panes, result }: WorkContent, hasDocs: boolean, isSearching: boolean) {
  const isNarrow = !isWide(app.size);
  if (app.input.menu) return 'menu';
  if (isNarrow && isSearching) return 'docs';
  if (panes.isZoomed || (isNarrow && panes.isTaskWhole)) return undefined;
  if (panes.help) return 'help';
  return isNarrow && hasDocs ? 'docs' : result && 'result';
}

/** The smallest panel below the task that is worth showing. */
const minLowerHeight = 7;

function divideWide(app: App, task: RowDemand, upper: RowDemand | undefined, lower: 'docs' | 'side' | undefined) {
  const [rows, inset] = [bodyHeight(app.size), panelInset(app.size).rows];
  const spare = rows - inset - task.all;
  const lowerHeight =
    lower === 'docs' ? Math.max(spare, Math.ceil(rows / 2)) : lower && spare >= minLowerHeight ? spare : 0;
  const help = Math.min(upper?.all ?? 0, Math.max(1, Math.floor(rows / 2) - inset));
  return { task: Math.max(1, rows - inset - lowerHeight), help, lowerHeight };
}

function measureUpperPane(app: App, pane: UpperPane, width: number, parts: readonly HelpPart[]): RowDemand {
  if (pane === 'help') return { all: joinParts(parts).length, essential: countEssentialRows(parts) };
  const all = pane === 'menu' ? menuRows(app, width) : app.size.rows;
  return { all, essential: all };
}

/** Returns the task with the inserted name highlighted. */
function renderTask(app: App, { task, panes }: WorkContent, width: number, hasCommands: boolean) {
  const marked = hasCommands ? undefined : extractTaskNames(task.markdown)[panes.inserted ?? -1];
  return task.render(app.textStyle(width, marked === undefined ? app.theme : { ...app.theme, marked }));
}

/** In a narrow window, the task can borrow the rows that the terminal has not filled. */
export const countUsedRows = ({ size }: App, terminal: Terminal): number =>
  isWide(size) ? 0 : terminal.draw(size.columns, size.rows).rows.length;

/** `isSearching` is true while the documentation has the focus. */
export function measureWork(
  app: App,
  content: WorkContent,
  usedRows: number,
  parts: readonly HelpPart[],
  isSearching = false,
): WorkLayout {
  const { size } = app;
  const { panes, result, side } = content;
  const { sideWidth, mainWidth, helpWidth, taskWidth } = measureWidths(app, content, isSearching);
  const hasDocs = isSearching || Boolean(panes.isPageOpen);
  const upper = chooseUpperPane(app, content, hasDocs, isSearching);
  const hasCommands = parts.some(({ command }) => command);
  const text = renderTask(app, content, taskWidth, hasCommands);
  const task = { all: joinTask(text).length, essential: countCompactRows(text) };
  const help = upper && measureUpperPane(app, upper, helpWidth, parts);
  const lower = hasDocs && (isSearching || !panes.isTaskWhole) ? 'docs' : side && 'side';
  const rows = isWide(size)
    ? divideWide(app, task, help, lower)
    : stackRows({
        rows: bodyHeight(size),
        task: panes.isZoomed ? { all: 0, essential: 0 } : task,
        help,
        usedRows,
        isTaskWhole: Boolean(panes.isTaskWhole),
        share: panes.share,
      });
  const lowerHeight = 'lowerHeight' in rows ? Number(rows.lowerHeight) : 0;
  const exact = upper === 'menu' ? help?.all : upper === 'result' ? Math.min(rows.help, result?.rows ?? 0) : undefined;
  const helpFirst = panes.helpFirst === 'end' ? countEssentialRows(parts) - rows.help : panes.helpFirst;
  return {
    ...{ sideWidth, mainWidth, upper, lowerHeight, parts },
    upperRows: exact ?? rows.help,
    hasDocs: isWide(size) ? lower === 'docs' && sideWidth > 0 : upper === 'docs',
    docs: { width: taskWidth, height: isWide(size) ? lowerHeight - panelInset(size).rows : rows.help },
    task: scrollTask(text, rows.task, panes),
    help: scrollText(joinParts(parts), fitParts(parts, rows.help), rows.help, helpFirst),
  };
}

function measureWidths({ size }: App, { panes, side }: WorkContent, isSearching: boolean) {
  const inset = panelInset(size).columns;
  const paneWidth = isWide(size) ? computeSideWidth(size.columns, panes.share, side?.minWidth) : size.columns - 2;
  const sideWidth = isWide(size) && (isSearching || !panes.isZoomed) ? paneWidth : 0;
  const mainWidth = size.columns - 2 - (sideWidth && sideWidth + 1);
  return { sideWidth, mainWidth, helpWidth: mainWidth - inset, taskWidth: paneWidth - inset };
}

/** Renders the help panel when its content or its width changes, and not for each keystroke. */
export function useHelpParts(app: App, content: WorkContent): readonly HelpPart[] {
  const { help } = content.panes;
  const { helpWidth } = measureWidths(app, content, false);
  const { theme } = app;
  const { translations } = app.deps;
  return useMemo(
    () => help?.render({ width: helpWidth, theme, translations }) ?? [],
    [help, helpWidth, theme, translations],
  );
}
