// Finds what the user wrote instead of a value that is not set. It observes which fields an expression reads, so it works
// for any spelling of a lookup, and for functions.
import { isSimilarName } from '#lib/formats/editDistance.ts';
import type { Json } from '#lib/json.ts';
import { evaluateCel } from '../cel.ts';
import { appendPath } from './differences.ts';

type Variables = Readonly<Record<string, unknown>>;

/** A map or a list that an expression has reached. */
interface Visit {
  value: Json;
  /** The keys that the expression asked for, including those that do not exist. */
  keys: Set<string>;
}

const isContainer = (value: unknown): value is object =>
  Array.isArray(value) ||
  (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype);

const childPath = (parent: object, path: string, key: string): string =>
  appendPath(path, Array.isArray(parent) ? Number(key) : key);

/** Evaluates an expression, and returns what it has reached, by path. */
function traceReads(expression: string, variables: Variables, names = Object.keys(variables)): Map<string, Visit> {
  const visits = new Map<string, Visit>();
  const observe = (value: unknown, path: string): unknown => {
    if (!isContainer(value)) return value;
    const visit = visits.getOrInsertComputed(path, () => ({ value, keys: new Set<string>() }));
    const isField = (key: string | symbol): key is string =>
      typeof key === 'string' && (Array.isArray(value) ? /^\d+$/.test(key) : !(key in Object.prototype));
    // A proxy must return the original properties of a frozen target.
    const target = Object.isFrozen(value) ? Object.assign(Array.isArray(value) ? [] : {}, value) : value;
    return new Proxy(target, {
      get(_, key) {
        const inner: unknown = Reflect.get(target, key);
        if (!isField(key)) return inner;
        visit.keys.add(key);
        return observe(inner, childPath(value, path, key));
      },
      getOwnPropertyDescriptor(_, key) {
        if (isField(key) && !Object.hasOwn(target, key)) visit.keys.add(key);
        return Reflect.getOwnPropertyDescriptor(target, key);
      },
    });
  };
  evaluateCel(expression, {
    ...variables,
    ...Object.fromEntries(names.map((name) => [name, observe(variables[name], name)])),
  });
  return visits;
}

/** Removes the name of the variable, which means nothing to the user. */
const displayPath = (path: string): string => path.replace(/^\w+(\[\d+\])?\.?/, '');

const isSimilarKey = (found: string, wanted: string): boolean =>
  isSimilarName(found, wanted) || found.endsWith(`/${wanted}`) || wanted.endsWith(`/${found}`);

/** The API server rejects a misspelled field, so only the keys of these maps can be misspelled. */
const freeFormMap =
  /^value|\.(labels|annotations|data|hard|limits|requests|matchLabels|nodeSelector|selector|parameters|flags)$/;

function* findSimilarKeys(visits: ReadonlyMap<string, Visit>): Generator<string> {
  for (const [path, { value, keys }] of visits) {
    if (Array.isArray(value) || !freeFormMap.test(path)) continue;
    for (const wanted of keys) {
      const similar =
        !Object.hasOwn(value, wanted) && Object.keys(value).find((key) => !keys.has(key) && isSimilarKey(key, wanted));
      if (similar) yield `${displayPath(path) || 'the file'} has the key ${similar} instead of ${wanted}`;
    }
  }
}

/** A search in a list has failed if it read the same field of every item, and nothing else. */
function* findFailedSearches(visits: ReadonlyMap<string, Visit>): Generator<string> {
  for (const [path, { value }] of visits) {
    if (!Array.isArray(value) || displayPath(path) === '' || /\.status\b/.test(path)) continue;
    const [key, ...others] = new Set(value.flatMap((_, i) => [...(visits.get(appendPath(path, i))?.keys ?? [])]));
    if (key === undefined || others.length > 0 || !value.every((item) => typeof item?.[key] === 'string')) continue;
    yield `${displayPath(path)} has only the ${key}${value.length > 1 ? 's' : ''} ${value.map((item) => item[key]).join(', ')}`;
  }
}

/** Returns a clause such as `spec.hard has the key count/deployments instead of count/deployments.apps`. */
export function describeNearMiss(expression: string, variables: Variables): string | undefined {
  const visits = traceReads(expression, variables);
  const [first] = [...findSimilarKeys(visits), ...findFailedSearches(visits)];
  return first;
}

/** Returns the fields of API objects that an expression reads, such as `Deployment spec.replicas`. */
export function listReadFields(expression: string, variables: Readonly<Record<string, Json>>): string[] {
  const kindOf = (name: string): unknown => (variables[name]?.[0] ?? variables[name])?.kind;
  const names = Object.keys(variables).filter(kindOf);
  return [...(names.length > 0 ? traceReads(expression, variables, names) : [])].flatMap(([path, { value, keys }]) =>
    [...keys].map((key) => `${kindOf(path.replace(/\W.*/s, ''))} ${displayPath(childPath(value, path, key))}`),
  );
}
