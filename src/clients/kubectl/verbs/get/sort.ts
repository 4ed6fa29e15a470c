// --sort-by: sorts table rows and list items by a field, comparing values as kubectl does. Mirrors cmd/get/sorter.go.

import { type JsonPath, parseJsonPath, relaxedJsonPath } from '#kubernetes/apimachinery/jsonpath.ts';
import { parseQuantity } from '#kubernetes/apimachinery/quantity.ts';
import { tryOr } from '#lib/errors.ts';
import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import { goSort } from '#lib/go/goSort.ts';
import { isIntegerValue } from '#lib/go/int64.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, FatalLog } from '../../errors.ts';
import { isList, type PrintableTable, type ResourcePrinter } from '../../printers/index.ts';

/** Compares two strings as quantities if both parse as such, and otherwise by code point. */
function textLess(a: string, b: string): boolean {
  const left = tryOr(() => parseQuantity(a), undefined);
  const right = left && tryOr(() => parseQuantity(b), undefined);
  return left && right ? left.compare(right) < 0 : byCodePoint(a, b) < 0;
}

/** The Go type name of an unsortable value. */
const typeText = (value: Json): string =>
  typeof value === 'boolean' ? 'bool' : Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';

function valueLess(a: Json, b: Json): boolean {
  if (a === null || b === null) return a === null && b !== null;
  if (typeof a === 'boolean' || typeof a === 'object') throw new UnsortableError(`unsortable type: ${typeText(a)}`);
  if (typeof a === 'string' && typeof b === 'string') return textLess(a, b);
  if (
    (isIntegerValue(a) && isIntegerValue(b)) ||
    (typeof a === 'number' && typeof b === 'number' && !isIntegerValue(a) && !isIntegerValue(b))
  )
    return a < b;
  throw new UnsortableError('unsortable interface: interface');
}

/** Thrown when two values cannot be compared. */
class UnsortableError extends Error {}

/** The container type and source location shown in the fatal log message. */
interface SortLogContext {
  type: string;
  where: string;
}

const inTables: SortLogContext = { type: '[][][]reflect.Value', where: 'sorter.go:375' };
const inLists: SortLogContext = { type: '*unstructured.Unstructured', where: 'sorter.go:329' };

/**
 * Returns the objects' indices in sorted order. A missing value is less than everything, including another missing
 * value. Throws if no object has the field.
 */
function orderByField(
  objects: readonly Json[],
  path: JsonPath,
  field: string,
  { type, where }: SortLogContext,
): number[] {
  if (objects.length === 0) return [];
  const values = objects.map((object) => path.findResults(object)[0]?.[0]);
  if (values.every((value) => value === undefined))
    throw new CommandError(`couldn't find any field with path ${goQuote(field)} in the list of objects`);
  const less = (a: number, b: number): boolean =>
    values[a] === undefined || (values[b] !== undefined && valueLess(values[a], values[b]));
  try {
    return goSort([...values.keys()], less);
  } catch (error) {
    if (!(error instanceof UnsortableError)) throw error;
    throw new FatalLog(where, `Field ${field} in ${type} is an unsortable type: interface, err: ${error.message}`);
  }
}

function relaxedOr(expression: string): string {
  try {
    return relaxedJsonPath(expression);
  } catch {
    return expression;
  }
}

/** Returns the indices of the objects in --sort-by order. */
export function sortedIndices(objects: readonly Json[], sortBy: string): number[] {
  const field = relaxedJsonPath(sortBy);
  return orderByField(objects, parseJsonPath(field, { allowMissingKeys: true }), field, inLists);
}

/** Sorts a table's rows by their objects. An unparsable path is an error, as is an unknown field. */
function sortedTable(table: PrintableTable, sortBy: string): PrintableTable {
  if ((table.rows ?? []).length < 2) return table;
  const field = relaxedOr(sortBy);
  const indices = orderByField(
    (table.rows ?? []).map((row) => row.object),
    parseJsonPath(field, { allowMissingKeys: true }),
    field,
    inTables,
  );
  return { ...table, rows: indices.map((index) => table.rows[index] as PrintableTable['rows'][number]) };
}

/** Wraps a printer so that it sorts tables and lists before printing. */
export function sortingPrinter(printer: ResourcePrinter, sortBy: string): ResourcePrinter {
  return {
    print(object, write) {
      if (object?.kind === 'Table') printer.print(sortedTable(object, sortBy), write);
      else if (isList(object))
        printer.print(
          { ...object, items: sortedIndices(object.items, sortBy).map((index) => object.items[index]) },
          write,
        );
      else printer.print(object, write);
    },
  };
}
