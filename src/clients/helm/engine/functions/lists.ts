// Sprig's list functions. None of them mutates its input.
import { goFunction } from '#lib/go/goFunctions.ts';
import { type GoFunction, goKindOf, isList, isNil, taggedGoTypeOf, withGoType } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { toInt64 } from './numbers.ts';
import { isEmpty, isGoDeepEqual } from './reflection.ts';

/**
 * Returns a copy of a list's items. For a non-list, throws an error with the value's Go kind between the prefix and
 * `end`.
 */
function itemsOf(value: Json, errorPrefix: string, end = ''): Json[] {
  if (isNil(value)) throw new Error('runtime error: invalid memory address or nil pointer dereference');
  if (!isList(value)) throw new Error(`${errorPrefix} ${goKindOf(value)}${end}`);
  return Array.from(value as Json[]);
}

const isAmong = (items: readonly Json[], value: Json): boolean => items.some((item) => isGoDeepEqual(item, value));

function chunkList(size: number, value: Json): Json[][] {
  const items = itemsOf(value, 'Cannot chunk type');
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));
}

function sliceList(value: Json, ...bounds: Json[]): Json {
  const items = itemsOf(value, 'list should be type of slice or array but');
  if (items.length === 0) return null;
  const from = Number(toInt64(bounds[0]));
  const to = bounds.length < 2 ? items.length : Number(toInt64(bounds[1]));
  if (from < 0 || from > to || to > items.length) throw new Error('reflect.Value.Slice: slice index out of bounds');
  const type = taggedGoTypeOf(value);
  return type ? withGoType(items.slice(from, to), type) : items.slice(from, to);
}

const onItems = (errorPrefix: string, of: (items: Json[]) => Json): GoFunction =>
  goFunction('any', (value) => of(itemsOf(value, errorPrefix)));

const baseFunctions: Readonly<Record<string, GoFunction>> = {
  append: goFunction('any any', (value, item) => [...itemsOf(value, 'Cannot push on type'), item]),
  prepend: goFunction('any any', (value, item) => [item, ...itemsOf(value, 'Cannot prepend on type')]),
  chunk: goFunction('int any', chunkList),
  compact: onItems('Cannot compact on type', (items) => items.filter((item) => !isEmpty(item))),
  first: onItems('Cannot find first on type', ([item]) => item),
  has: goFunction(
    'any any',
    (item, value) => !isNil(value) && isAmong(itemsOf(value, 'Cannot find has on type'), item),
  ),
  initial: onItems('Cannot find initial on type', (items) => items.slice(0, -1)),
  last: onItems('Cannot find last on type', (items) => items.at(-1)),
  rest: onItems('Cannot find rest on type', (items) => items.slice(1)),
  reverse: onItems('Cannot find reverse on type', (items) => items.reverse()),
  slice: goFunction('any ...any', sliceList),
  uniq: onItems('Cannot find uniq on type', (items) => items.filter((item, i) => !isAmong(items.slice(0, i), item))),
  without: goFunction('any ...any', (value, ...others) =>
    itemsOf(value, 'Cannot find without on type').filter((item) => !isAmong(others, item)),
  ),
};

/**
 * Registers each function under its plain and `must` names, such as `first` and `mustFirst`. Both fail the template on
 * a non-list.
 */
const withMustVariants = Object.entries(baseFunctions).flatMap(([name, fn]) => [
  [name, fn] as const,
  [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, fn] as const,
]);

const listFunction = goFunction('...any', (...items) => items);

export const listFunctions: Readonly<Record<string, GoFunction>> = {
  ...Object.fromEntries(withMustVariants),
  push: baseFunctions.append as GoFunction,
  mustPush: baseFunctions.append as GoFunction,
  concat: goFunction('...any', (...values) =>
    values.flatMap((value) => itemsOf(value, 'Cannot concat type', ' as list')),
  ),
  list: listFunction,
  tuple: listFunction,
};
