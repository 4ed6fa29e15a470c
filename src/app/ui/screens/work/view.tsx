// Renders the work screen: the task pane with its notes, the tab bar and the selected terminal.
import type { App } from '../../context.ts';
import type { Area } from '../../frame/pointer.ts';
import { fitRows, Rows } from '../../frame/rows.tsx';
import { renderRule } from '../../frame/rule.ts';
import type { TerminalFrame } from '../../terminal/display.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { wheelLines } from '../pager/view.tsx';
import {
  minPanelWidth,
  minTaskRows,
  minTerminalRows,
  minWideColumns,
  notesHeight,
  stackedTaskHeight,
  wideTaskWidth,
} from './layout.ts';
import type { WorkScreenState } from './state.ts';

interface WorkProps {
  app: App;
  work: WorkScreenState;
}

/** Returns the lines that the task and its notes need. */
const textLength = ({ app, work }: WorkProps, width: number): number =>
  work.textLines(width, app.theme).length + work.noteLines(width, app.theme).length;

/** Whether the task pane can grow enough to show everything. */
export function canShowWholeTask(props: WorkProps): boolean {
  const { columns, rows } = props.app.size;
  return columns >= minWideColumns
    ? textLength(props, wideTaskWidth(columns, props.work.share)) <= rows - 2
    : textLength(props, columns - 2) <= rows - 3 - minTerminalRows;
}

/** Returns the rows of the task pane, and a label that counts the hidden lines if there are any. */
function renderTaskPane({ app, work }: WorkProps, area: Required<Area>): { rows: string[]; label: string } {
  const { theme, pointer } = app;
  const { width, height } = area;
  const notes = work.noteLines(width, theme);
  const { length } = work.textLines(width, theme);
  const shownNotes = notes.slice(0, notesHeight(height, length, notes.length, work.expanded === 'notes'));
  work.isCrowded ||= shownNotes.length > 0;
  const text = work.visibleText(width, height - shownNotes.length, theme);
  const count = length + notes.length - text.length - shownNotes.length;
  const gap = shownNotes.length > 0 && text.length + shownNotes.length < height ? [''] : [];
  const rows = [...text, ...gap, ...shownNotes];
  pointer.onWheel(area, (step) => work.scroll(step));
  pointer.addPane(area);
  const hidesOnlyLinks = work.isTextVisible && shownNotes.length === notes.length;
  const more = hidesOnlyLinks
    ? theme.quiet(app.translate('work.moreLinks'))
    : theme.warning(app.translate('work.more', { count }));
  return { rows, label: count > 0 ? `${more}  ${theme.key('^T')} ${app.translate('work.showAll')}` : '' };
}

/** Renders the rule above the terminal, with the tabs on the left. A dot marks a tab that is running a command. */
function renderTabBar({ app, work }: WorkProps, { x, y, width }: Required<Area>, right: string): string {
  const { theme, pointer } = app;
  const { tabs } = work;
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
  let column = x + 3;
  labels.forEach((label, index) => {
    const select = (): void => (index < tabs.all.length ? tabs.select(index) : app.busy('', () => tabs.open()));
    pointer.onClick({ x: column, y, width: widthOf(label) }, select);
    column += widthOf(label) + 2;
  });
  return renderRule(theme, width, labels.join('  '), right);
}

/** Returns the rows of the frame that fit in the area, which always include the cursor. */
function placeTerminal({ app, work }: WorkProps, frame: TerminalFrame, area: Required<Area>): string[] {
  const { x, y, height } = area;
  const { rows, cursor, open } = frame;
  const first = Math.max(0, Math.min(rows.length - height, cursor?.y ?? rows.length));
  const wrappedRows = open.slice(first, first + height - 1).flatMap((isOpen, index) => (isOpen ? [y + index] : []));
  app.cursor = cursor && { x: x + cursor.x, y: y + cursor.y - first };
  if (x === 0) app.wrappedRows = wrappedRows;
  app.pointer.addPane({ ...area, wrappedRows });
  app.pointer.onWheel(area, (step) => {
    for (let line = 0; line < wheelLines; line++)
      work.terminal.press({ name: step < 0 ? 'shift-up' : 'shift-down', text: '' });
  });
  return fitRows(rows.slice(first), height);
}

const scrollLabel = (app: App, { below }: TerminalFrame): string =>
  below > 0 ? app.theme.warning(app.translate('work.below', { count: below })) : '';

function onShowAllClick(app: App, area: Area): void {
  app.pointer.onClick(area, () => app.press({ name: 'ctrl-t', text: '' }));
}

function renderSideBySide(props: WorkProps): string[] {
  const { app, work } = props;
  const { theme, size } = app;
  const height = size.rows - 2;
  const width = wideTaskWidth(size.columns, work.share);
  const fits = textLength(props, width) <= height;
  work.shownShare = (100 * width) / size.columns;
  work.isCrowded = false;
  const pane = renderTaskPane(props, { x: 1, y: 1, width, height: fits ? height : height - 1 });
  if (!fits) onShowAllClick(app, { y: height, width });
  const panel = fits && width >= minPanelWidth ? work.assignment.panel?.(width, height, theme) : undefined;
  const left = fits
    ? (panel ?? pane.rows)
    : [...fitRows(pane.rows, height - 1), renderRule(theme, width, '', pane.label)];
  const area = { x: width + 4, y: 2, width: size.columns - width - 4, height: height - 1 };
  const frame = work.terminal.draw(area.width, area.height);
  const right = [renderTabBar(props, { ...area, y: 1 }, scrollLabel(app, frame)), ...placeTerminal(props, frame, area)];
  return right.map((row, index) => ` ${fitToWidth(left[index] ?? '', width)} ${theme.quiet('│')} ${row}`);
}

function renderStacked(props: WorkProps): string[] {
  const { app, work } = props;
  const { columns } = app.size;
  const rows = app.size.rows - 3;
  const width = columns - 2;
  const text = textLength(props, width);
  const heightFor = (terminal: number): number => stackedTaskHeight({ rows, text, terminal, share: work.share });
  // The terminal is drawn at its largest size, so that programs see the same size while the task pane shrinks.
  const frame = work.terminal.draw(columns, rows - heightFor(rows));
  const largest = Math.min(text, Math.max(minTaskRows, rows - minTerminalRows));
  const height = Math.max(heightFor(frame.rows.length), work.expanded ? largest : 0);
  work.shownShare = (100 * height) / rows;
  work.isCrowded = height < largest;
  const pane = renderTaskPane(props, { x: 1, y: 1, width, height });
  const area = { x: 0, y: height + 2, width: columns, height: rows - height };
  const label = scrollLabel(app, frame) || pane.label;
  if (label === pane.label && label !== '') onShowAllClick(app, { y: height + 1, x: columns - widthOf(label) - 3 });
  return [
    ...fitRows(pane.rows, height).map((row) => ` ${row}`),
    renderTabBar(props, { ...area, y: height + 1 }, label),
    ...placeTerminal(props, frame, area),
  ];
}

export function WorkView(props: WorkProps) {
  const { app, work } = props;
  const { assignment } = work;
  const body = app.size.columns >= minWideColumns ? renderSideBySide(props) : renderStacked(props);
  const header = app.header(assignment.title, assignment.clock?.(app.theme));
  return <Rows height={app.size.rows} rows={[header, ...body, app.footer()]} />;
}
