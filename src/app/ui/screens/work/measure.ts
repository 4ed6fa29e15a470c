// Computes the size and the visible lines of each pane of a work screen.
import { type ReactNode, useMemo } from 'react';
import type { App } from '../../context.ts';
import { menuRows, questionRows } from '../../frame/menu.tsx';
import { boxInset, panelRows } from '../../frame/panel.tsx';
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
  scrollToAnchor,
  type TaskLines,
  type TaskText,
} from './fit.ts';
import { divideBoxes, type RowDemand, stackRows } from './layout.ts';
import type { Panes } from './panes.ts';
import { findRequirement, fitAround, splitRequirements, startsItem } from './requirement.ts';

/** A picture of the cluster, which is shown while no other panel is open. */
export interface LivePicture {
  rows: number;
  /** Without it, the picture is shown only beside the task. */
  isStacked?: boolean;
  /** Set if Live has no tab with a larger form of it. */
  isFullSize?: boolean;
  view(rows: number): ReactNode;
}

export interface WorkContent {
  panes: Panes;
  task: TaskText;
  /** Whether the task and the panel are side by side in a window that is wide enough. */
  allowsBoxes?: boolean;
  live?: LivePicture | undefined;
}

/** The visible part of a text that scrolls. `next` is the line at which the following page starts, if there is one. */
export interface TextWindow {
  lines: readonly string[];
  all: readonly string[];
  rows: number;
  first: number;
  next: number | undefined;
}

type PanelKind = 'menu' | 'docs' | 'help' | 'live';

export interface WorkLayout {
  hasBoxes: boolean;
  /** The width of the text in the task and in the panel. */
  textWidth: number;
  panel: PanelKind | undefined;
  /** With `isExcerpt`, it shows only the failing requirement and its neighbors. */
  task: TextWindow & { cutAt?: number; hidden: number; isExcerpt?: boolean };
  /** The rows of any panel, with the lines of the help or of the documentation. */
  content: TextWindow;
  parts: readonly HelpPart[];
  /** The outer height of the terminal, or of the documentation while that has the focus. */
  lowerHeight: number;
}

const minColumnsForBoxes = 160;
const maxTextWidth = 118;

function measureWidth({ size }: App, { allowsBoxes, panes }: WorkContent, hasDocsFocus = false) {
  const hasBoxes = Boolean(allowsBoxes) && size.columns >= minColumnsForBoxes && !panes.isZoomed && !hasDocsFocus;
  const boxWidth = Math.floor((size.columns - 3) / 2);
  return { hasBoxes, textWidth: hasBoxes ? boxWidth - boxInset.columns : Math.min(maxTextWidth, size.columns - 2) };
}

function scrollText(all: readonly string[], fitted: readonly string[], rows: number, wanted?: number): TextWindow {
  const first = Math.max(0, Math.min(all.length - rows, wanted ?? 0));
  const lines = wanted === undefined ? fitted : all.slice(first, first + rows);
  const missing = all.findIndex((line, index) => index >= first && line !== lines[index - first]);
  const isWhole = lines.filter(Boolean).length === all.filter(Boolean).length;
  return { lines, all, rows, first, next: missing < 0 || isWhole ? undefined : missing };
}

interface FailingRequirement {
  blocks: readonly (readonly string[])[];
  index: number;
}

/** The parts of the help with the first rank describe the first failure. */
function findFailing({ body, failedItem }: TaskLines, parts: readonly HelpPart[]): FailingRequirement {
  const blocks = splitRequirements(body);
  return { blocks, index: findRequirement(blocks, joinParts(parts.filter(({ rank }) => !rank)), failedItem) };
}

function scrollTask(
  text: TaskLines,
  rows: number,
  { taskFirst, revealed }: Panes,
  failing?: FailingRequirement,
): WorkLayout['task'] {
  const all = joinTask(text);
  const fitted = fitTask(text, rows);
  const target = revealed === undefined ? -1 : all.findLastIndex((line) => line.includes(revealed));
  const first = taskFirst ?? (target < 0 ? undefined : target - Math.floor(rows / 3));
  if (failing && fitted.hidden > 0 && first === undefined)
    return { ...scrollText(all, fitAround(failing.blocks, failing.index, rows), rows), hidden: 0, isExcerpt: true };
  const window = scrollText(all, fitted.lines, rows, first);
  return first === undefined ? { ...fitted, ...window } : { ...window, hidden: Math.max(0, all.length - rows) };
}

/** If the item that has just been ticked is out of view, the task shows that item and its neighbors instead. */
function revealItem(window: WorkLayout['task'], { body }: TaskLines, panes: Panes): WorkLayout['task'] {
  const { revealedItem, taskFirst, isTaskWhole } = panes;
  const isItem = (line = ''): boolean => startsItem(line, revealedItem);
  if (!revealedItem || taskFirst !== undefined || isTaskWhole || window.lines.some(isItem)) return window;

  const blocks = splitRequirements(body);
  const index = blocks.findIndex(([first]) => isItem(first));
  return index < 0 ? window : { ...window, lines: fitAround(blocks, index, window.rows) };
}

function choosePanel(app: App, { panes, live }: WorkContent, hasBoxes: boolean): PanelKind | undefined {
  if (app.input.menu) return 'menu';
  if (panes.isZoomed) return undefined;
  const isHidden = panes.isTaskWhole && !hasBoxes;
  if (panes.help && !isHidden) return 'help';
  if (panes.page && !isHidden) return 'docs';
  return live && (hasBoxes || live.isStacked) ? 'live' : hasBoxes ? 'docs' : undefined;
}

function measurePanel(
  app: App,
  kind: PanelKind,
  content: WorkContent,
  width: number,
  parts: readonly HelpPart[],
): RowDemand {
  if (kind === 'help') return { all: joinParts(parts).length, essential: countEssentialRows(parts) };
  const half = Math.floor(app.size.rows / 2) - boxInset.rows;
  const example = kind === 'docs' ? content.panes.page?.findExample(width) : undefined;
  const exampleRows = example && example.last - example.first + 1;
  if (exampleRows) return { all: Math.max(half, exampleRows), essential: Math.min(half, exampleRows) };
  const rows = { menu: menuRows(app, width), live: content.live?.rows ?? 0, docs: content.panes.page ? half : 0 }[kind];
  return { all: rows, essential: kind === 'live' && content.panes.isTaskWhole ? 0 : rows };
}

/** The task can borrow the rows that the terminal has not filled. */
export const countUsedRows = ({ size }: App, terminal: Terminal): number =>
  terminal.draw(size.columns, size.rows).rows.length;

/** With `hasDocsFocus`, the documentation replaces the terminal and the panel. */
export function measureWork(
  app: App,
  content: WorkContent,
  usedRows: number,
  parts: readonly HelpPart[],
  hasDocsFocus = false,
): WorkLayout {
  const { panes, live } = content;
  const { hasBoxes, textWidth } = measureWidth(app, content, hasDocsFocus);
  const chosen = hasDocsFocus ? undefined : choosePanel(app, content, hasBoxes);

  // The name that was inserted last is highlighted.
  const names = parts.some(({ command }) => command) ? [] : extractTaskNames(content.task.markdown);
  const marked = names[panes.inserted ?? -1];
  const text = content.task.render(app.textStyle(textWidth, marked ? { ...app.theme, marked } : app.theme));
  const body = bodyHeight(app.size) - questionRows(app);
  const failing = chosen === 'help' && panes.help?.namesFailure ? findFailing(text, parts) : undefined;
  const borrowsRows = chosen === 'help' && panes.help?.borrowsRows;
  const demand = {
    requirement: failing?.blocks[failing.index]?.length ?? (borrowsRows ? countCompactRows(text) : 0),
    rows: body,
    usedRows,
    isTaskWhole: Boolean(panes.isTaskWhole) && !hasDocsFocus,
    task: panes.isZoomed ? { all: 0, essential: 0 } : { all: joinTask(text).length, essential: countCompactRows(text) },
    panel: chosen && measurePanel(app, chosen, content, textWidth, parts),
    share: hasDocsFocus ? 25 : panes.share,
  };
  const divided = hasBoxes ? divideBoxes(demand, boxInset.rows + 1) : stackRows(demand);

  // A picture is never cut, and the menu takes the rows that it needs from the terminal.
  const panel =
    chosen === 'live' && !hasBoxes && (divided.panel < (live?.rows ?? 0) || divided.task === 0) ? undefined : chosen;
  const rows = panel === chosen ? divided : stackRows({ ...demand, panel: undefined });
  const contentRows = panel === 'menu' && !hasBoxes ? (demand.panel?.all ?? 0) : rows.panel;
  const stackedHeight = (rows.task && rows.task + 1) + (panel ? contentRows + panelRows : 0);
  const task = scrollTask(text, rows.task, panes, failing);
  return {
    hasBoxes,
    textWidth,
    panel,
    parts,
    // A tick can arrive after the help has opened, and must not displace the item that the help is about.
    task: failing ? task : revealItem(task, text, panes),
    content: scrollPanel(panel, panes, parts, textWidth, contentRows),
    lowerHeight: body - (hasBoxes ? rows.task + boxInset.rows + 1 : stackedHeight),
  };
}

function scrollPanel(
  kind: PanelKind | undefined,
  panes: Panes,
  parts: readonly HelpPart[],
  width: number,
  rows: number,
): TextWindow {
  const { page, panelFirst } = panes;
  if (kind === 'docs' && page) {
    const example = page.findExample(width);
    const first = example ? Math.min(example.first, Math.max(page.first, example.last + 1 - rows)) : page.first;
    return scrollText(page.lines(width), [], rows, panelFirst ?? first);
  }
  const shown = kind === 'help' ? parts : [];
  return scrollText(joinParts(shown), fitParts(shown, rows), rows, panelFirst ?? scrollToAnchor(shown, rows));
}

/** Renders the help panel when its content or its width changes, and not for each keystroke. */
export function useHelpParts(app: App, content: WorkContent): readonly HelpPart[] {
  const { help } = content.panes;
  const { textWidth: width } = measureWidth(app, content);
  const { theme } = app;
  const { translations } = app.deps;
  const version = help?.readVersion?.();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the version tells when the same content renders differently
  return useMemo(() => help?.render({ width, theme, translations }) ?? [], [help, version, width, theme, translations]);
}
