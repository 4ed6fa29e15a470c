// Sprig's dictionary functions. Some of them mutate their arguments.
import { goFunction } from '#lib/go/goFunctions.ts';
import { type GoFunction, goStringSlice, goTypeOf, isMap, isNil } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { isEmpty } from './reflection.ts';
import { toGoString } from './strings.ts';

type Mapping = Record<string, Json>;

function requireWritableMap(mapping: Mapping | undefined): Mapping {
  if (!mapping) throw new Error('assignment to entry in nil map');
  return mapping;
}

function dict(...parts: Json[]): Mapping {
  const result: Mapping = {};
  for (let i = 0; i < parts.length; i += 2)
    result[toGoString(parts[i])] = i + 1 < parts.length ? (parts[i + 1] ?? null) : '';
  return result;
}

/** Recursively merges `from` into `into`. Unless `overwrites` is set, only missing or empty values are replaced. */
function merge(into: Mapping, from: Mapping, overwrites: boolean): void {
  for (const [key, value] of Object.entries(from)) {
    const own = into[key];
    if (isNil(value)) {
      if (overwrites) into[key] = value;
    } else if (isMap(value) && isMap(own)) {
      merge(own, value, overwrites);
      if (isEmpty(own)) into[key] = value;
    } else if (overwrites || isEmpty(own)) into[key] = value;
  }
}

const createMergeFunction = (overwrites: boolean): GoFunction =>
  goFunction('map ...map', (into, ...others) => {
    for (const each of others) merge(requireWritableMap(into), each ?? {}, overwrites);
    return into;
  });

function dig(...parts: Json[]): Json {
  if (parts.length < 3) throw new Error('dig needs at least three arguments');
  const start = parts[parts.length - 1];
  const defaultValue = parts[parts.length - 2];
  let value = start;
  for (const key of parts.slice(0, -2)) {
    if (!isMap(value))
      throw new Error(
        `interface conversion: interface {} is ${isNil(value) ? 'nil' : goTypeOf(value)}, not map[string]interface {}`,
      );
    if (typeof key !== 'string')
      throw new Error(`interface conversion: interface {} is ${isNil(key) ? 'nil' : goTypeOf(key)}, not string`);
    if (!Object.hasOwn(value, key)) return defaultValue;
    value = value[key];
  }
  return value;
}

const filterKeys = (mapping: Mapping | undefined, isWanted: (key: string) => boolean): Mapping =>
  Object.fromEntries(Object.entries(mapping ?? {}).filter(([key]) => isWanted(key)));
const hasKey = (mapping: Mapping | undefined, key: string): boolean =>
  mapping !== undefined && Object.hasOwn(mapping, key);

export const dictFunctions: Readonly<Record<string, GoFunction>> = {
  dict: goFunction('...any', dict),
  dig: goFunction('...any', dig),
  get: goFunction('map string', (mapping, key) => (hasKey(mapping, key) ? mapping[key] : '')),
  hasKey: goFunction('map string', hasKey),
  keys: goFunction('...map', (...all) => goStringSlice(all.flatMap((mapping) => Object.keys(mapping ?? {})))),
  merge: createMergeFunction(false),
  mergeOverwrite: createMergeFunction(true),
  mustMerge: createMergeFunction(false),
  mustMergeOverwrite: createMergeFunction(true),
  omit: goFunction('map ...string', (mapping, ...keys) => filterKeys(mapping, (key) => !keys.includes(key))),
  pick: goFunction('map ...string', (mapping, ...keys) => filterKeys(mapping, (key) => keys.includes(key))),
  pluck: goFunction('string ...map', (key, ...all) =>
    all.flatMap((mapping) => (hasKey(mapping, key) ? [mapping[key]] : [])),
  ),
  set: goFunction('map string any', (mapping, key, value) => {
    requireWritableMap(mapping)[key] = value ?? null;
    return mapping;
  }),
  unset: goFunction('map string', (mapping, key) => {
    delete mapping?.[key];
    return mapping;
  }),
  values: goFunction('map', (mapping) => Object.values(mapping ?? {})),
};
