// Table columns for custom resources. Each cell is the result of a JSONPath, formatted according to the column type.
import { tryOr } from '#lib/errors.ts';
import { humanDuration } from '#lib/go/duration.ts';
import { type Json, parseTime } from '#lib/json.ts';
import { type JsonPath, parseJsonPath } from '../../apimachinery/jsonpath.ts';
import type { TableRowCell } from '../../apis/kind.ts';
import type { ColumnDefinition } from '../../apis/resources.ts';

export interface PrinterColumn extends ColumnDefinition {
  jsonPath: string;
}

const age: PrinterColumn = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' };

export const printerColumnsOrDefault = (own: readonly PrinterColumn[] | undefined): PrinterColumn[] =>
  own?.length ? [...own] : [age];

export const columnDefinitions = (columns: readonly PrinterColumn[]): ColumnDefinition[] => [
  { name: 'Name', type: 'string', format: 'name' },
  ...columns,
];

const paths = new Map<string, JsonPath>();

function pathOf(text: string): JsonPath {
  return paths.getOrInsertComputed(text, () => parseJsonPath(`{${text}}`, { allowMissingKeys: true }));
}

function dateCell(value: Json, now: number): TableRowCell {
  if (value === '') return '<unknown>';
  const at = parseTime(value);
  return Number.isNaN(at) ? '<invalid>' : humanDuration(now - at);
}

function cellOf(column: PrinterColumn, object: Json, now: number): TableRowCell {
  const value = tryOr(() => pathOf(column.jsonPath).findResults(object)[0]?.[0], undefined);
  if (value === undefined) return null;
  if (value === null) return column.type === 'string' ? '<no value>' : null;
  if (column.type === 'string') return typeof value === 'object' ? JSON.stringify(value) : String(value);
  if (column.type === 'date') return typeof value === 'string' ? dateCell(value, now) : null;
  if (column.type === 'boolean') return typeof value === 'boolean' ? value : null;
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'number') return null;

  return column.type === 'integer' ? Math.trunc(value) : value;
}

/** As upstream, an object with an `items` field is treated as a list, and its items may lack metadata. */
export const buildCustomResourceRow = (
  columns: readonly PrinterColumn[],
  object: Json,
  now: number,
): TableRowCell[] => [object.metadata?.name ?? '', ...columns.map((column) => cellOf(column, object, now))];
