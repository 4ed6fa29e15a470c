// Encodes a JSON value as its difference from a similar value, the base. The difference has the shape of the value,
// with `"="` in place of each part that equals the same part of the base.
import { getOwn, type Json } from '#lib/json.ts';

const same = '=';

const isContainer = (value: Json): boolean => value !== null && typeof value === 'object';

/** Returns the base's part for a key, if the base is the same kind of container as the value. */
const partsOf = (value: Json, base: Json): Json =>
  isContainer(base) && Array.isArray(base) === Array.isArray(value) ? base : undefined;

const keysOf = (value: Json): string[] => Object.keys(value).filter((key) => value[key] !== undefined);

/** The result depends only on the JSON text of both values, and decoding restores the order of keys. */
export function encodeDelta(value: Json, base: Json): Json {
  if (value === base) return same;
  if (!isContainer(value)) return typeof value === 'string' && value.startsWith(same) ? same + value : value;

  const parts = partsOf(value, base);
  const keys = keysOf(value);
  const baseKeys = parts ? keysOf(parts) : undefined;
  const delta: Json = Array.isArray(value) ? [] : {};
  let isSame = baseKeys?.length === keys.length;
  keys.forEach((key, i) => {
    delta[key] = encodeDelta(value[key], getOwn(parts, key));
    isSame &&= delta[key] === same && baseKeys?.[i] === key;
  });

  return isSame ? same : delta;
}

/** The result shares its unchanged parts with the base. */
export function decodeDelta(delta: Json, base: Json): Json {
  if (delta === same) return base;
  if (!isContainer(delta)) return typeof delta === 'string' && delta.startsWith(same) ? delta.slice(1) : delta;
  const parts = partsOf(delta, base);
  const value: Json = Array.isArray(delta) ? [] : {};
  for (const key of Object.keys(delta)) value[key] = decodeDelta(delta[key], getOwn(parts, key));
  return value;
}
