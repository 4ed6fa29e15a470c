// Renders the items of a task with their marks: as the rows of a result, and in the displayed task.
import type { ItemResult } from '#practice/labs/items/results.ts';
import { roundToTenth } from '#practice/progress/examPoints.ts';
import type { ItemMark } from '#practice/session/ticks/marks.ts';
import { renderMark } from './glyphs.ts';
import { renderMarkdown } from './markdown.ts';
import { hangIndent, type TextStyle } from './textStyle.ts';
import type { Theme } from './theme.ts';
import { alignLeftRight, stripStyles, truncateToWidth, widthOf } from './width.ts';

const renderItemMark = ({ status }: Pick<ItemResult, 'status'>, theme: Theme): string =>
  renderMark(status === 'not scored' ? 'none' : status, theme);

/** Markdown on one line, with the item's number. */
export const formatItemText = ({ item }: ItemResult, { translations }: Pick<TextStyle, 'translations'>): string =>
  item
    ? `${item.isWholeTask ? '' : `${item.number}. `}${item.text.replace(/\s+/g, ' ')}`
    : translations.format('check.constraints');

/** `total` is what the whole task is worth. Empty if the item's checks are under a later item. */
export function formatItemPoints({ results }: ItemResult, total: number): string {
  const sum = (field: 'points' | 'weight'): number =>
    roundToTenth(
      results.reduce((points, result) => points + (result.inExam?.[field] ?? (result[field] * total) / 100), 0),
    );
  return results.length > 0 ? `${sum('points')}/${sum('weight')}` : '';
}

/** Such as "after item 2". Empty unless the item waits for others. */
const formatItemWait = (
  { after }: Pick<ItemResult, 'after'>,
  { translations }: Pick<TextStyle, 'translations'>,
): string => (after ? translations.format('check.afterItems', { count: after.length, items: after.join(', ') }) : '');

const pointsWidth = 10;

/** A failed item is shown whole, and any other on one line. Without `total`, the row has no points. */
export function renderItemRow(row: ItemResult, style: TextStyle, total?: number): string[] {
  const { item, status } = row;
  const { theme, width } = style;
  const lead = `${renderItemMark(row, theme)} ${item && !item.isWholeTask ? `${item.number}. ` : ''}`;
  const wait = row.after ? ` (${formatItemWait(row, style)})` : '';
  const textWidth = width - stripStyles(lead).length - widthOf(wait) - (total === undefined ? 0 : pointsWidth);
  const text = item?.text ?? formatItemText(row, style);
  const lines = renderMarkdown(text, textWidth, { ...theme, hasBoldNames: true }).filter((line) => line !== '');
  const shown = status === 'failed' || lines.length < 2 ? lines : [truncateToWidth(`${lines[0]}…`, textWidth + 1)];
  const [first = '', ...rest] = hangIndent(lead, wait ? [`${shown[0]}${theme.quiet(wait)}`] : shown);
  const points = total === undefined ? '' : formatItemPoints(row, total);
  return [points ? alignLeftRight(first, points, width) : first, ...rest];
}

/** An item on one line, whatever its mark. `note` follows it in parentheses. */
export function renderItemLine(row: ItemResult, style: TextStyle, note = formatItemWait(row, style)): string {
  const { theme, width } = style;
  const suffix = note && theme.quiet(` (${note})`);
  const markdown = formatItemText(row, style);
  const [text = ''] = renderMarkdown(markdown, 2 * markdown.length + width, { ...theme, hasBoldNames: true });

  return `${renderItemMark(row, theme)} ${truncateToWidth(text, width - 2 - widthOf(suffix))}${suffix}`;
}

/** Only the mark and the number, for a place where the task is displayed too. */
export function renderItemNumber(row: ItemResult, style: TextStyle): string {
  const { item, after } = row;
  const { theme, translations } = style;
  const itemKey = item?.isWholeTask ? 'work.notes.task' : 'check.item';
  const key = item ? itemKey : 'check.constraints';
  const wait = after ? theme.quiet(` (${formatItemWait(row, style)})`) : '';

  return `${renderItemMark(row, theme)} ${translations.format(key, { number: item?.number ?? 0 })}${wait}`;
}

/** Puts the marks before the items in the rendered `lines` of a task, which become two columns wider. */
export function markItems(lines: readonly string[], marks: readonly ItemMark[], theme: Theme): string[] {
  let next = 0;
  let current: ItemResult['item'];
  return lines.map((line) => {
    const row = marks[next];
    const text = stripStyles(line);
    if (row?.item && (row.item.isWholeTask || text.startsWith(`${row.item.number}. `))) {
      [next, current] = [next + 1, row.item];
      return `${row.isGraded ? renderItemMark(row, theme) : ' '} ${line}`;
    }
    if (current?.isWholeTask ? text === '' : /^\S/.test(text)) current = undefined;
    return current && text !== '' ? `  ${line}` : line;
  });
}
