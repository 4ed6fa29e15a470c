// Renders the lab list with its filters and the preview of the selected lab.
import { difficultyNameOf, type LabSummary } from '#practice/session/labs/index.ts';
import type { App } from '../../context.ts';
import { firstVisibleRow } from '../../frame/list.ts';
import { fitRows, Rows } from '../../frame/rows.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import type { Theme } from '../../text/theme.ts';
import { alignLeftRight, fitToWidth, widthOf } from '../../text/width.ts';
import { renderBottomPreview, renderSidePreview } from './preview.ts';
import type { LabListRow, LabListState } from './state.ts';

/** The rows above the list: the header, the filters, and the column headings. */
const listTop = 3;

/** Wider text is hard to read. */
const maxPreviewWidth = 100;

export function layOutLabList({ size: { columns, rows } }: App) {
  const isWide = columns >= 120;
  const previewHeight = isWide ? 0 : Math.floor(rows * 0.3);
  const width = isWide ? Math.min(92, Math.floor(columns * 0.62)) : columns;
  return { isWide, previewHeight, width, height: Math.max(1, rows - listTop - previewHeight - 1) };
}

function formatState({ state, record }: LabSummary, theme: Theme): string {
  if (state === 'solved') return theme.success(state);
  if (state === 'due' || state === 'open') return theme.warning(state);
  return state === 'tried' && record?.checks ? `tried ${record.checks}x` : state;
}

/** Times are omitted in narrow windows to leave space for the titles. */
const formatColumns = (width: number, level: string, state: string, best: string, times: string): string =>
  ` ${level.padEnd(6)}${fitToWidth(state, 9)}${best.padStart(4)} ${width >= 70 ? `${times.padStart(14)} ` : ''}`;

function formatRow(row: LabListRow, width: number, theme: Theme): string {
  if ('heading' in row)
    return row.level === 1
      ? theme.strong(fitToWidth(` ${row.heading}`, width))
      : theme.quiet(fitToWidth(`  ${row.heading}`, width));
  const { lab, record } = row.summary;
  const best = record && record.checks > 0 ? `${record.best}` : '-';
  const fastest = record?.fastest === undefined ? '-' : formatClockDuration(record.fastest);
  const times = `${fastest} /${`${lab.minutes} min`.padStart(7)}`;
  const right = formatColumns(width, difficultyNameOf(lab), formatState(row.summary, theme), best, times);
  const text = alignLeftRight(`${row.isSelected ? ' > ' : '   '}${lab.title}`, right, width);
  return row.isSelected ? theme.chosen(text) : text;
}

function renderList(app: App, labList: LabListState, width: number, height: number): string[] {
  const { rows, filter } = labList;
  if (rows.length === 0) {
    const isQueryOnly = filter.query !== '' && !filter.difficulty && !filter.state;
    const message = labList.all.length === 0 ? 'none' : isQueryOnly ? 'noMatch' : 'noMatchForFilters';
    return [` ${app.translate(`labs.${message}`, { query: filter.query })}`];
  }
  const selected = rows.findIndex((row) => 'isSelected' in row && row.isSelected);
  const first = firstVisibleRow(rows.length, height, selected);
  return rows.slice(first, first + height).map((row, index) => {
    // The first click selects a lab, and the second one opens it.
    if ('summary' in row)
      app.pointer.onClick({ y: listTop + index, width }, () =>
        row.isSelected ? app.press({ name: 'enter', text: '' }) : labList.select(row.summary.lab.id),
      );
    return formatRow(row, width, app.theme);
  });
}

function renderFilters(app: App, labList: LabListState, width: number): string {
  const { theme, pointer } = app;
  const { query, difficulty, state } = labList.filter;
  const formatChoice = (name: string, value: string | undefined, valueWidth: number): string =>
    ` ${app.translate(`actions.labs.${name}.label`)}: ${fitToWidth(value ? theme.key(value) : theme.quiet(app.translate('labs.all')), valueWidth)} `;
  const difficultyText = formatChoice('difficulty', difficulty, 4);
  const stateText = formatChoice('state', state, 6);
  const x = width - widthOf(difficultyText + stateText);
  pointer.onClick({ y: 1, x, width: widthOf(difficultyText) }, labList.cycleDifficulty);
  pointer.onClick({ y: 1, x: width - widthOf(stateText), width: widthOf(stateText) }, labList.cycleState);
  const prompt = ` ${app.translate('labs.filter')}: `;
  // A long query scrolls, so that its end stays visible.
  const visible = [...query];
  while (visible.length > 0 && widthOf(prompt + visible.join('')) >= x) visible.shift();
  app.cursor = { x: widthOf(prompt + visible.join('')), y: 1 };
  const text = query === '' ? theme.quiet(app.translate('labs.placeholder')) : visible.join('');
  return alignLeftRight(prompt + text, difficultyText + stateText, width);
}

export function LabListView({ app, labList }: { app: App; labList: LabListState }) {
  const { theme, size } = app;
  const { all, matches, preview } = labList;
  const { isWide, width, height, previewHeight } = layOutLabList(app);
  const solved = all.filter(({ record }) => record?.best === 100).length;
  const note = labList.isFiltered
    ? app.translate('labs.matches', { count: matches.length, total: all.length })
    : app.translate('labs.total', { count: all.length, solved });
  const list = [
    renderFilters(app, labList, width),
    theme.quiet(formatColumns(width, 'level', 'state', 'best', 'time / target').padStart(width)),
    ...fitRows(renderList(app, labList, width, height), height),
  ];
  const sideWidth = Math.min(maxPreviewWidth, size.columns - width - 3);
  const side = isWide ? renderSidePreview(app, preview, sideWidth, list.length) : [];
  const body = isWide
    ? list.map((row, index) => `${fitToWidth(row, width)}${theme.quiet('│')} ${side[index] ?? ''}`)
    : [...list, ...renderBottomPreview(app, preview, previewHeight)];
  return <Rows height={size.rows} rows={[app.header(app.translate('labs.title'), note), ...body, app.footer()]} />;
}
