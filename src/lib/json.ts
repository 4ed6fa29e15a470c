// JSON values: copying, comparing, freezing and safe property access.

/**
 * JSON keys come from user input. Removing this accessor makes `__proto__` an ordinary key wherever values are copied
 * by key.
 */
Reflect.deleteProperty(Object.prototype, '__proto__');

/** A JSON value in the API. API objects are never mutated after they are stored or returned. */
// biome-ignore lint/suspicious/noExplicitAny: unvalidated API values are described by schema.json
export type Json = any;

/** Whether a value is a JSON object, as opposed to an array, a scalar or null. */
export const isObject = (value: unknown): value is Record<string, Json> =>
  value !== null && typeof value === 'object' && !Array.isArray(value);

export function deepCopy<T>(value: T): T {
  if (Array.isArray(value)) return value.map(deepCopy) as T;
  if (value === null || typeof value !== 'object') return value;
  const out: Record<string, unknown> = {};
  for (const key in value) {
    const field = value[key];
    out[key] = typeof field === 'object' ? deepCopy(field) : field;
  }
  return out as T;
}

/** Returns a shallow copy without one field, several times faster than `delete` or a rest pattern. */
export function withoutField<T extends object, Name extends keyof T>(object: T, name: Name): Omit<T, Name> {
  const copy: Json = {};
  for (const key in object) if (key !== String(name)) copy[key] = object[key];
  return copy;
}

/** Compares JSON values, ignoring key order and treating undefined as absent. */
export function deepEqual(a: Json, b: Json): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  if (Array.isArray(a)) return a.length === b.length && a.every((item, i) => deepEqual(item, b[i]));

  let more = 0;
  for (const key in a) {
    if (a[key] === undefined) continue;
    if (!deepEqual(a[key], b[key])) return false;
    more += 1;
  }

  for (const key in b) if (b[key] !== undefined) more -= 1;
  return more === 0;
}

/** Recursively freezes a JSON value and returns it. */
export function deepFreeze<T>(value: T): T {
  if (value === null || typeof value !== 'object' || Object.isFrozen(value)) return value;
  Object.freeze(value);
  // A for-in loop over an array would convert each index to a string.
  if (Array.isArray(value)) for (const item of value) deepFreeze(item);
  else for (const key in value) if (typeof value[key] === 'object') deepFreeze(value[key]);
  return value;
}

/** Caches a function's result for each frozen argument, such as a part of a stored API object. */
export function memoizeFrozen<Argument extends object, Result extends object>(
  compute: (argument: Argument) => Result,
): (argument: Argument) => Result {
  const results = new WeakMap<Argument, Result>();
  return (argument) => {
    let result = results.get(argument);
    if (result === undefined) {
      result = compute(argument);
      if (typeof argument === 'object' && Object.isFrozen(argument)) results.set(argument, result);
    }
    return result;
  };
}

/** Parses a metav1.Time or MicroTime to epoch milliseconds. Returns NaN if it is missing or invalid. */
export const parseTime = (text: string | null | undefined): number => (text ? Date.parse(text) : Number.NaN);

/** Own-property lookup, safe for user-supplied keys such as `constructor`. */
export const getOwn = <Value>(table: Readonly<Record<string, Value>> | undefined, name: string): Value | undefined =>
  table && Object.hasOwn(table, name) ? table[name] : undefined;

/** Returns a copy without null fields, at any depth. */
export function withoutNulls<Value extends Json>(value: Value): Value {
  if (Array.isArray(value)) return value.map(withoutNulls) as Value;
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, field]) => (field === null ? [] : [[name, withoutNulls(field)]])),
  ) as Value;
}

/** Whether lists and objects are nested more than `levels` deep. Safe for any depth, and for cycles. */
export const isNestedDeeperThan = (value: unknown, levels: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (levels === 0 || Object.values(value).some((item) => isNestedDeeperThan(item, levels - 1)));

export const mapValues = <Value = Json, Result = Json>(
  record: Readonly<Record<string, Value>>,
  convert: (value: Value, key: string) => Result,
): Record<string, Result> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, convert(value, key)]));

/** Returns a shallow copy with sorted keys. */
export const sortKeys = <Value>(record: Readonly<Record<string, Value>> = {}): Record<string, Value> =>
  Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));

/** Follows a list of field names. Returns undefined if a field is missing. */
export const getAtPath = (value: Json, path: readonly string[]): Json =>
  path.reduce((inner, name) => inner?.[name], value);
