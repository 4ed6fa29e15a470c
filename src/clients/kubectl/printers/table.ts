// Prints the server's metav1.Table as human-readable rows of tab-separated cells. Mirrors printers/tableprinter.go.

import { formatLabels } from '#kubernetes/apimachinery/labels.ts';
import { humanDuration } from '#lib/go/duration.ts';
import { deepEqual, getOwn, type Json, parseTime } from '#lib/json.ts';
import { itemsOf, type PrinterWrite, type ResourcePrinter } from './printer.ts';

interface TableColumn {
  name: string;
  type?: string;
  format?: string;
  priority?: number;
}

interface PrintableRow {
  cells: Json[];
  object?: Json;
}

export interface PrintableTable {
  kind: 'Table';
  columnDefinitions: TableColumn[];
  rows: PrintableRow[];
}

const isTable = (object: Json): object is PrintableTable =>
  object?.kind === 'Table' && Array.isArray(object.columnDefinitions ?? object.rows ?? []);

export interface TablePrinterOptions {
  noHeaders: boolean;
  wide: boolean;
  showLabels: boolean;
  labelColumns: readonly string[];
  withNamespace: boolean;
  /** A prefix for every name, such as `deployment.apps`. */
  kind?: string;
  /** The current time, used to compute ages when the server returns objects instead of a Table. */
  now: number;
}

/** Escapes ESC so that printed data cannot send control sequences to the terminal. */
export const escapeTerminal = (text: string): string => text.replaceAll('\u001b', '^[');

function cellText(cell: Json): string {
  if (cell === null || cell === undefined) return '';
  if (typeof cell !== 'string') return String(cell);
  const end = cell.search(/[\f\n\r]/);
  return escapeTerminal(end < 0 ? cell : `${cell.slice(0, end)}...`);
}

const labelHeader = (label: string): string => label.slice(label.lastIndexOf('/') + 1).toUpperCase();

/** The server's columns plus the namespace and label columns that the user requested. */
function decoratedColumns(columns: readonly TableColumn[], options: TablePrinterOptions): TableColumn[] {
  return [
    ...(options.withNamespace ? [{ name: 'Namespace' }] : []),
    ...columns,
    ...options.labelColumns.map((label) => ({ name: labelHeader(label) })),
    ...(options.showLabels ? [{ name: 'Labels' }] : []),
  ];
}

function decoratedCells(row: PrintableRow, columns: readonly TableColumn[], options: TablePrinterOptions): Json[] {
  const cells = [...row.cells];
  const nameColumn = options.kind ? columns.findIndex((column) => column.format === 'name') : -1;
  if (nameColumn >= 0) cells[nameColumn] = `${options.kind}/${cells[nameColumn]}`;
  const metadata = row.object?.metadata;
  const labels = metadata?.labels;
  return [
    ...(options.withNamespace ? [metadata?.namespace ?? ''] : []),
    ...cells,
    ...options.labelColumns.map((label) => getOwn(labels, label) ?? ''),
    ...(options.showLabels ? [metadata ? formatLabels(labels) : ''] : []),
  ];
}

function printRows(
  table: PrintableTable,
  headers: boolean,
  event: string | undefined,
  options: TablePrinterOptions,
  write: PrinterWrite,
): void {
  const columns = decoratedColumns(table.columnDefinitions, options);
  const displayed = columns.map((column) => options.wide || !column.priority);
  const line = (cells: readonly string[]): void => write(`${cells.filter((_, i) => displayed[i]).join('\t')}\n`);
  if (headers && table.rows.length > 0) {
    if (event !== undefined) write('EVENT\t');
    line(columns.map((column) => column.name.toUpperCase()));
  }
  for (const row of table.rows) {
    if (event !== undefined) write(`${event.padEnd(8)}\t`);
    line(decoratedCells(row, table.columnDefinitions, options).slice(0, columns.length).map(cellText));
  }
}

/** --output-watch-events wraps each object in an event, which has no `kind`. */
const isWatchEvent = (object: Json): object is { type: string; object: Json } =>
  object?.kind === undefined && object?.type !== undefined && object.object !== undefined;

/** Builds a table of names and ages for an object that is not a Table. */
function tableOf(object: Json, now: number): PrintableTable {
  const rows = itemsOf(object).map((item): PrintableRow => {
    const created = parseTime(item.metadata?.creationTimestamp);
    return {
      cells: [item.metadata?.name ?? '', Number.isNaN(created) ? '<unknown>' : humanDuration(now - created)],
      object: item,
    };
  });
  return {
    kind: 'Table',
    columnDefinitions: [
      { name: 'Name', type: 'string', format: 'name' },
      { name: 'Age', type: 'string' },
    ],
    rows,
  };
}

/**
 * Prints tables as tab-separated cells; pass the output through `alignColumns` for display. Headers are printed again
 * only when the columns change.
 */
export function tablePrinter(options: TablePrinterOptions): ResourcePrinter {
  let lastColumns: TableColumn[] = [];
  let printedHeaders = false;
  return {
    print(object, write) {
      const event = isWatchEvent(object) ? object.type : undefined;
      const displayed = isWatchEvent(object) ? object.object : object;
      const table: PrintableTable = isTable(displayed)
        ? { ...displayed, columnDefinitions: displayed.columnDefinitions ?? [], rows: displayed.rows ?? [] }
        : tableOf(displayed, options.now);
      if (table.columnDefinitions.length === 0) table.columnDefinitions = lastColumns;

      const known = printedHeaders && deepEqual(table.columnDefinitions, lastColumns);
      lastColumns = table.columnDefinitions;
      printedHeaders = known || table.rows.length > 0;
      printRows(table, !options.noHeaders && !known, event, options, write);
    },
  };
}
