// Formats borderless tables, whose output other programs can parse.
import Table, { type TableConstructorOptions } from 'cli-table3';

const borderParts = [
  'top',
  'top-mid',
  'top-left',
  'top-right',
  'bottom',
  'bottom-mid',
  'bottom-left',
  'bottom-right',
  'left',
  'left-mid',
  'mid',
  'mid-mid',
  'right',
  'right-mid',
  'middle',
] as const;

const borderlessOptions = {
  chars: Object.fromEntries(borderParts.map((name) => [name, ''])),
  style: { 'padding-left': 0, 'padding-right': 1, head: [], border: [], compact: true },
} satisfies TableConstructorOptions;

export const trimLineEnds = (text: string): string => text.replace(/[ \t]+$/gm, '');

/** Every row ends with a newline. */
export function formatTable(rows: readonly string[][], options: TableConstructorOptions = {}): string {
  const table = new Table({ ...borderlessOptions, ...options });
  table.push(...rows);
  return `${trimLineEnds(table.toString())}\n`;
}
