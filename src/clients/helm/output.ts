// Helm's output formats (table, JSON and YAML) and terminal colors.

import { toYaml } from '#kubernetes/apimachinery/index.ts';
import { toCompactJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { CobraError, type HelmCall } from './call.ts';

export type HelmOutputFormat = 'table' | 'json' | 'yaml';

/** Returns the value of --output. Throws if it is not a known format. */
export function parseOutputFormat({ flags }: Pick<HelmCall, 'flags'>): HelmOutputFormat {
  const format = flags.string('output');
  if (format === 'table' || format === 'json' || format === 'yaml') return format;
  throw new CobraError(`invalid argument ${JSON.stringify(format)} for "-o, --output" flag: invalid format type`);
}

/** Prints a value in the format selected by --output. `table` is called only for the table format. */
export function printOutput(call: Pick<HelmCall, 'flags' | 'print'>, value: Json, table: () => string): void {
  const format = parseOutputFormat(call);
  if (format === 'table') call.print(table());
  else call.print(format === 'json' ? `${toCompactJson(value, false)}\n` : toYaml(value));
}

const widthOf = (text: string): number => [...text.replaceAll(/[\n\x1b]/g, '')].length;

/** Pads a cell to the given width, or truncates it with an ellipsis. Newlines do not count toward the width. */
function fitToWidth(text: string, width: number): string {
  if (width === 0 || widthOf(text) === width) return text;
  if (widthOf(text) < width) return text + ' '.repeat(width - widthOf(text));
  let end = width - 3;
  while (widthOf(text.slice(0, end)) < width - 3) end += 1;
  return `${text.slice(0, end)}...`;
}

/**
 * Formats tab-separated columns like gosuri/uitable. A cell may span several lines. `widest` is the maximum width of
 * every column.
 */
export function formatUiTable(rows: readonly (readonly string[])[], widest = Number.POSITIVE_INFINITY): string {
  const widths = (rows[0] ?? []).map((_, i) =>
    Math.min(widest, Math.max(...rows.map((row) => Math.max(...(row[i] as string).split('\n').map(widthOf))))),
  );
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell, i) => fitToWidth(cell, widths[i] as number).split('\n'));
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) =>
      cells
        .map((cell, i) =>
          cell[line] === undefined
            ? ' '.repeat(Math.max(1, widths[i] as number))
            : fitToWidth(cell[line], widths[i] as number),
        )
        .join('\t'),
    );
  });
  return `${lines.join('\n')}\n`;
}

const ansiCodes = { green: [32, 0], red: [31, 0], yellow: [33, 0], cyan: [36, 0], bold: [1, 22] } as const;

export type HelmColorizer = (text: string, color: keyof typeof ansiCodes | undefined) => string;

/** Creates a function that colors strings if --color, the terminal and the environment allow it. */
export function createColorizer({
  flags,
  environment: { env, terminal },
}: Pick<HelmCall, 'flags' | 'environment'>): HelmColorizer {
  const mode = flags.changed('colour') ? flags.string('colour') : flags.string('color');
  const supportsColor = terminal && env.NO_COLOR === undefined && env.TERM !== 'dumb';
  if (mode === 'never' || (mode !== 'always' && !supportsColor)) return (text) => text;
  return (text, color) => (color ? `\x1b[${ansiCodes[color][0]}m${text}\x1b[${ansiCodes[color][1]}m` : text);
}

// biome-ignore format: a table with one group on each line
const statusColors: Readonly<Record<string, keyof typeof ansiCodes>> = {
  deployed: 'green', failed: 'red', unknown: 'red', uninstalling: 'yellow',
  'pending-install': 'yellow', 'pending-upgrade': 'yellow', 'pending-rollback': 'yellow',
};

export const colorizeStatus = (colorize: HelmColorizer, status: string): string =>
  colorize(status, statusColors[status]);
