// Renders a change that the user makes in an editor.
import { printable } from '#lib/formats/printable.ts';
import type { TextStyle } from './textStyle.ts';

const margin = '│ ';

/** Indentation matters here, so a long line is cut at the edge and continues in the next row. */
export function splitRow(line: string, width: number): string[] {
  const rest = line.slice(width).match(new RegExp(`.{1,${Math.max(1, width - 2)}}`, 'gu')) ?? [];
  return [line.slice(0, width), ...rest.map((part) => `↳ ${part}`)];
}

/** `edit` is a result of `diffEdit`. Tabs are shown as in vim's list mode. */
export function renderEditDiff(edit: readonly string[], { width, theme }: Omit<TextStyle, 'translations'>): string[] {
  return edit.flatMap((line) => {
    const style = line.startsWith('+') ? theme.success : line.startsWith('-') ? theme.failure : theme.quiet;
    const rows = splitRow(printable(line.replaceAll('\t', '^I')), Math.max(1, width - margin.length));
    return rows.map((row) => theme.quiet(margin) + style(row));
  });
}
