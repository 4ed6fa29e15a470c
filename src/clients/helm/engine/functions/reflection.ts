// Sprig's functions for reflection, emptiness checks and defaults.
import { goFunction } from '#lib/go/goFunctions.ts';
import {
  type GoFunction,
  GoInt,
  goKindOf,
  goTypeOf,
  isList,
  isMap,
  isNil,
  isTrue,
  taggedGoTypeOf,
  withGoType,
} from '#lib/go/goValues.ts';
import { type Json, mapValues } from '#lib/json.ts';

/** Whether two values have the same Go type and equal contents, like reflect.DeepEqual. */
export function isGoDeepEqual(a: Json, b: Json): boolean {
  if (a === b || (isNil(a) && isNil(b))) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || isNil(a) || isNil(b) || goTypeOf(a) !== goTypeOf(b))
    return false;
  if (a instanceof GoInt) return a.value === b.value;
  if (isList(a)) return a.length === b.length && Array.from(a).every((item, i) => isGoDeepEqual(item, b[i]));
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && isGoDeepEqual(a[key], b[key]))
  );
}

/** Deep-copies maps and lists, preserving their Go types. */
function deepCopyGoValue(value: Json): Json {
  if (!isMap(value) && !Array.isArray(value)) return value;
  const copy = Array.isArray(value) ? value.map(deepCopyGoValue) : mapValues(value, (each) => deepCopyGoValue(each));
  const type = taggedGoTypeOf(value);
  return type ? withGoType(copy, type) : copy;
}

export const isEmpty = (value: Json): boolean => !isTrue(value);
const isGiven = isTrue;

export const reflectionFunctions: Readonly<Record<string, GoFunction>> = {
  all: goFunction('...any', (...values) => values.every(isGiven)),
  any: goFunction('...any', (...values) => values.some(isGiven)),
  coalesce: goFunction('...any', (...values) => values.find(isGiven)),
  deepCopy: goFunction('any', deepCopyGoValue),
  deepEqual: goFunction('any any', isGoDeepEqual),
  default: goFunction('any ...any', (fallback, given) => (isGiven(given) ? given : fallback)),
  empty: goFunction('any', isEmpty),
  kindIs: goFunction('string any', (kind, value) => goKindOf(value) === kind),
  kindOf: goFunction('any', goKindOf),
  mustDeepCopy: goFunction('any', deepCopyGoValue),
  ternary: goFunction('any any bool', (yes, no, isYes) => (isYes ? yes : no)),
  typeIs: goFunction('string any', (type, value) => goTypeOf(value) === type),
  typeIsLike: goFunction('string any', (type, value) => [type, `*${type}`].includes(goTypeOf(value))),
  typeOf: goFunction('any', goTypeOf),
};
