// Renders the rows of a list: a mark, and cells in columns. By default, those are a kind, a title and a time.
import { renderMark } from './glyphs.ts';
import { styleIfPlain, type Theme } from './theme.ts';
import { alignLeftRight, alignRight, fitToWidth, truncateToWidth, widthOf } from './width.ts';

export interface ListRow<Item> {
  /** A cell that has styles keeps them. The others are styled by their column and the state of the row. */
  cells: readonly string[];
  /** At most two columns wide. The selected row shows its own mark instead. */
  mark?: string | undefined;
  isFinished?: boolean | undefined;
  /** Ignores the columns, as a heading does: the first cell fills the row, and a second one is at its right end. */
  isSpanning?: boolean;
  /** Undefined for a heading. Items are compared by identity. */
  item?: Item;
}

/** A `fill` column holds the title and takes the width that the others leave. Those fit their widest cell. */
type ListColumn = 'kind' | 'fill' | 'left' | 'right';

export interface ListContent<Item> {
  rows: readonly ListRow<Item>[];
  columns?: readonly ListColumn[];
  /** The titles of the columns. */
  header?: readonly string[];
}

const defaultColumns: readonly ListColumn[] = ['kind', 'fill', 'right'];
const markWidth = 2;
const gap = '  ';
const minKindWidth = 8;

const isTableRow = ({ item, isSpanning }: ListRow<unknown>): boolean => item !== undefined && !isSpanning;

/** A column without text has no width. */
function measureColumns({ rows, columns = defaultColumns, header = [] }: ListContent<unknown>, width: number) {
  const table = [header, ...rows.filter(isTableRow).map(({ cells }) => cells)];
  const widths = columns.map((column, x) => {
    const widest = column === 'fill' ? 0 : Math.max(...table.map((cells) => widthOf(cells[x] ?? '')));
    return column === 'kind' && widest > 0 ? Math.max(minKindWidth, widest) : widest;
  });
  const taken = widths.reduce((sum, one) => sum + (one > 0 ? one + gap.length : 0), 0);
  return columns.map((column, x) => ({ column, width: column === 'fill' ? width - taken : (widths[x] ?? 0) }));
}

interface ListRenderer<Item> {
  /** The row with the titles of the columns, if the list has them. */
  header: string[];
  renderRow(row: ListRow<Item>, isSelected: boolean): string;
}

/** Measures all rows, so that the columns do not move while the list scrolls. */
export function createListRenderer<Item>(content: ListContent<Item>, width: number, theme: Theme): ListRenderer<Item> {
  const layout = measureColumns(content, width - markWidth);
  const joinCells = (cells: readonly string[]): string =>
    layout
      .flatMap(({ column, width: cellWidth }, x) =>
        cellWidth > 0 ? [(column === 'right' ? alignRight : fitToWidth)(cells[x] ?? '', cellWidth)] : [],
      )
      .join(gap);
  const renderRow = (row: ListRow<Item>, isSelected: boolean): string => {
    const styleTitle = isSelected ? theme.selected : row.isFinished ? theme.quiet : undefined;
    const cells = row.cells.map((cell, x) => {
      const isTitle = isTableRow(row) ? layout[x]?.column === 'fill' : x === 0;
      if (!isTitle) return styleIfPlain(cell, isSelected ? theme.accent : theme.quiet);
      return styleIfPlain(cell, row.item === undefined ? theme.strong : styleTitle);
    });
    const [left = '', right = ''] = cells;
    if (row.item === undefined) return alignLeftRight(left, right, width);
    const mark = fitToWidth(isSelected ? renderMark('selected', theme) : (row.mark ?? ''), markWidth);
    const text = row.isSpanning ? alignLeftRight(left, right, width - markWidth) : joinCells(cells);
    return truncateToWidth(mark + text, width);
  };
  const header = content.header && ' '.repeat(markWidth) + theme.quiet(joinCells(content.header));
  return { header: header ? [header] : [], renderRow };
}

/** Renders a list that does not scroll. */
export function renderListRows<Item>(content: ListContent<Item>, width: number, theme: Theme, selected?: Item) {
  const { header, renderRow } = createListRenderer(content, width, theme);
  return [...header, ...content.rows.map((row) => renderRow(row, row.item !== undefined && row.item === selected))];
}
