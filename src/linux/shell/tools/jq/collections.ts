// The native jq builtins for arrays and objects: length, keys, sorting, grouping and searching.

import { characterCount } from '../../bytes.ts';
import { JqDraft } from './draft.ts';
import { iterateItem } from './items.ts';
import { formatJqJson } from './json.ts';
import { defineStringFunction, defineValueFunction, describeJqValue, type JqNativeFunction } from './native.ts';
import { applyJqOperator } from './operators.ts';
import { findSubarrayIndexes, getIn } from './paths.ts';
import { compare, isArray, isNumber, isObject, JqError, type JqValue, numberOf, sortedKeys, typeOf } from './values.ts';

const requireArray = (value: JqValue, what: string): readonly JqValue[] => {
  if (!isArray(value)) throw new JqError(`${describeJqValue(value)} ${what}`);
  return value;
};

function length(value: JqValue): number {
  if (value === null) return 0;
  if (typeof value === 'boolean') throw new JqError(`${describeJqValue(value)} has no length`);
  if (isNumber(value)) return Math.abs(numberOf(value));
  return typeof value === 'string' ? characterCount(value) : isArray(value) ? value.length : value.size;
}

function keys(value: JqValue, isSorted: boolean): JqValue {
  if (isArray(value)) return value.map((_, i) => i);
  if (!isObject(value)) throw new JqError(`${describeJqValue(value)} has no keys`);
  return isSorted ? sortedKeys(value) : [...value.keys()];
}

function has(value: JqValue, key: JqValue): boolean {
  if (isObject(value) && typeof key === 'string') return value.has(key);
  if (isArray(value) && isNumber(key)) return numberOf(key) >= 0 && numberOf(key) < value.length;
  throw new JqError(`Cannot check whether ${typeOf(value)} has a ${typeOf(key)} key`);
}

function contains(a: JqValue, b: JqValue): boolean {
  if (isObject(a) && isObject(b))
    return [...b].every(([key, value]) => {
      const member = a.get(key);
      return member !== undefined && contains(member, value);
    });
  if (isArray(a) && isArray(b))
    return b.every((one) => a.some((other) => typeOf(other) === typeOf(one) && contains(other, one)));
  if (typeof a === 'string' && typeof b === 'string') return a.includes(b);
  if (typeOf(a) === typeOf(b)) return compare(a, b) === 0;
  throw new JqError(`${describeJqValue(a)} and ${describeJqValue(b)} cannot have their containment checked`);
}

function flat(value: JqValue, depth: number): JqValue[] {
  return valuesOf(value).flatMap((one) => (isArray(one) && depth > 0 ? flat(one, depth - 1) : [one]));
}

/** Pairs each array element with its sort key. */
function byKeys(value: JqValue, keysOf: JqValue, what: string): { one: JqValue; key: JqValue }[] {
  const list = requireArray(value, what);
  return list.map((one, i) => ({ one, key: (keysOf as readonly JqValue[])[i] as JqValue }));
}

const sortByKeys = (
  value: JqValue,
  keysOf: JqValue,
  what = 'cannot be sorted, as it is not an array',
): { one: JqValue; key: JqValue }[] => byKeys(value, keysOf, what).sort((a, b) => compare(a.key, b.key));

function groupByKeys(value: JqValue, keysOf: JqValue): [JqValue, ...JqValue[]][] {
  const groups: { key: JqValue; all: [JqValue, ...JqValue[]] }[] = [];
  for (const { one, key } of sortByKeys(value, keysOf, 'cannot be grouped, as it is not an array')) {
    const last = groups.at(-1);
    if (last && compare(last.key, key) === 0) last.all.push(one);
    else groups.push({ key, all: [one] });
  }
  return groups.map(({ all }) => all);
}

function extreme(value: JqValue, keysOf: JqValue, side: 1 | -1): JqValue {
  if (!isArray(value) || !isArray(keysOf))
    throw new JqError(`${describeJqValue(value)} and ${describeJqValue(keysOf)} cannot be iterated over`);
  return (
    byKeys(value, keysOf, '').reduce<{ one: JqValue; key: JqValue } | undefined>(
      (best, next) =>
        !best || compare(next.key, best.key) * side > 0 || (side === 1 && compare(next.key, best.key) === 0)
          ? next
          : best,
      undefined,
    )?.one ?? null
  );
}

function indices(value: JqValue, part: JqValue): number[] | null {
  if (value === null) return null;
  if (typeof value === 'string' && typeof part === 'string') {
    const out: number[] = [];
    for (let at = part === '' ? -1 : value.indexOf(part); at >= 0; at = value.indexOf(part, at + 1))
      out.push([...value.slice(0, at)].length);
    return out;
  }
  const list = requireArray(value, 'cannot be searched');
  return isArray(part)
    ? findSubarrayIndexes(list, part)
    : list.flatMap((one, i) => (compare(one, part) === 0 ? [i] : []));
}

/** Returns the values of an array or object. */
const valuesOf = (value: JqValue): JqValue[] => [...iterateItem({ value, path: undefined })].map((one) => one.value);

function join(value: JqValue, separator: JqValue): JqValue {
  const list = valuesOf(value);
  if (list.length === 0) return '';
  return list.reduce<JqValue>(
    (text, one, i) =>
      applyJqOperator(
        '+',
        applyJqOperator('+', text, i === 0 ? '' : separator),
        one === null ? '' : typeof one === 'boolean' || isNumber(one) ? formatJqJson(one) : one,
      ),
    '',
  );
}

export const collectionFunctions: Readonly<Record<string, JqNativeFunction>> = {
  'length/0': defineValueFunction((value) => length(value)),
  'utf8bytelength/0': defineStringFunction('only strings have UTF-8 byte length', (text) => Buffer.byteLength(text)),
  'keys/0': defineValueFunction((value) => keys(value, true)),
  'keys_unsorted/0': defineValueFunction((value) => keys(value, false)),
  'has/1': defineValueFunction((value, key) => has(value, key)),
  'contains/1': defineValueFunction((value, other) => contains(value, other)),
  'add/0': defineValueFunction((value) => {
    const draft = new JqDraft();
    return valuesOf(value).reduce<JqValue>((sum, one) => draft.merge(sum, one) ?? applyJqOperator('+', sum, one), null);
  }),
  'sort/0': defineValueFunction((value) => sortByKeys(value, value).map(({ one }) => one)),
  'unique/0': defineValueFunction((value) => groupByKeys(value, value).map(([first]) => first)),
  '_sort_by/1': defineValueFunction((value, by) => sortByKeys(value, by).map(({ one }) => one)),
  '_group_by/1': defineValueFunction((value, by) => groupByKeys(value, by)),
  '_min_by/1': defineValueFunction((value, by) => extreme(value, by, -1)),
  '_max_by/1': defineValueFunction((value, by) => extreme(value, by, 1)),
  'min/0': defineValueFunction((value) => extreme(value, value, -1)),
  'max/0': defineValueFunction((value) => extreme(value, value, 1)),
  'reverse/0': defineValueFunction((value) =>
    Array.from({ length: length(value) }, (_, i) => getIn(value, length(value) - 1 - i)),
  ),
  'flatten/0': defineValueFunction((value) => flat(value, 1e9)),
  'flatten/1': defineValueFunction((value, depth) => {
    const levels = numberOf(depth as number);
    if (levels < 0) throw new JqError('flatten depth must not be negative');
    return flat(value, levels);
  }),
  'join/1': defineValueFunction((value, separator) => join(value, separator)),
  'indices/1': defineValueFunction((value, part) => indices(value, part)),
  'index/1': defineValueFunction((value, part) => indices(value, part)?.[0] ?? null),
  'rindex/1': defineValueFunction((value, part) => indices(value, part)?.at(-1) ?? null),
  'transpose/0': defineValueFunction((value) => {
    const rows = valuesOf(value).map(valuesOf);
    return Array.from({ length: Math.max(0, ...rows.map((row) => row.length)) }, (_, i) =>
      rows.map((row) => row[i] ?? null),
    );
  }),
  'bsearch/1': defineValueFunction((value, wanted) => {
    const list = requireArray(value, 'cannot be searched from');
    const at = list.findIndex((one) => compare(one, wanted) >= 0);
    const found = list[at];
    return found !== undefined && compare(found, wanted) === 0 ? at : -1 - (at < 0 ? list.length : at);
  }),
};
