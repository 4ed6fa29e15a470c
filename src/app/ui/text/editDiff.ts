// Renders a change that the user makes in an editor.
import { printable } from '#lib/formats/printable.ts';
import type { TextStyle } from './textStyle.ts';

const margin = '│ ';

/** From the best place to end a row to the worst: before a space, between items, between the parts of a name. */
const rowEnds = [/^.*[^\s+↳-] *(?= )/, /^.*\w[,=/](?=\S)/, /^.*\w[.:_-](?=\S)/, /^.*[a-z](?=[A-Z])/];

/** Returns the length of the first row of a line that is too long. */
export function findRowEnd(line: string, width: number): number {
  const ends = rowEnds.map((pattern) => pattern.exec(line.slice(0, width + 1))?.[0].length ?? 0);
  return ends.find((end) => end > Math.max(2, width / 3)) ?? Math.max(3, width);
}

/** The user types this text, so every character is kept: a space at a break begins the next row. */
export function splitRow(line: string, width: number): string[] {
  const rows: string[] = [];
  let rest = line;
  while (rest.length > Math.max(3, width)) {
    const end = findRowEnd(rest, width);
    rows.push(rest.slice(0, end));
    rest = `↳ ${rest.slice(end)}`;
  }
  return [...rows, rest];
}

/** `edit` is a result of `diffEdit`. Tabs are shown as in vim's list mode. */
export function renderEditDiff(edit: readonly string[], { width, theme }: Omit<TextStyle, 'translations'>): string[] {
  return edit.flatMap((line) => {
    const style = line.startsWith('+') ? theme.success : line.startsWith('-') ? theme.failure : theme.quiet;
    const rows = splitRow(printable(line.replaceAll('\t', '^I')), Math.max(1, width - margin.length));
    return rows.map((row) => theme.quiet(margin) + style(row));
  });
}

/**
 * Returns the lines that the selected rows of an edit leave in the file, so that they can be pasted. `before` precedes
 * the selection in its first row. Returns undefined if the selection has no added line, or is only a part of one row.
 */
export function extractEditedText(before: string, selected: string): string | undefined {
  if (before.includes('+') && !selected.includes('\n')) return undefined;
  const rows = `${before}${selected}`.split('\n').flatMap((row) => /^ *│ ?(.*)$/.exec(row)?.[1] ?? []);
  const lines = rows.join('\n').replaceAll('\n↳ ', '').split('\n');
  if (!lines.some((line) => line.startsWith('+'))) return undefined;
  return lines.flatMap((line) => (/^([ +]|$)/.test(line) ? [line.slice(1).replaceAll('^I', '\t')] : [])).join('\n');
}
