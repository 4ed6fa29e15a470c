// Creates the strategic merge patches that kubectl apply and kubectl edit send.
import { byCodePoint, goValue } from '#lib/go/goFormat.ts';
import { deepCopy, deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import { patchDirectives, type SchemaLookup } from './strategicMerge.ts';
import { indexOfElement, sameElement, sortByOrder } from './strategicOrder.ts';

/** The three versions of a value: previously desired, now desired, and live. */
interface States<T> {
  original: T | undefined;
  modified: T;
  current: T;
}

interface ListPatch {
  changes: Json[];
  deleted: Json[];
  order: Json[];
}

const sameKind = (a: Json, b: Json): boolean =>
  (a === null) === (b === null) && typeof a === typeof b && Array.isArray(a) === Array.isArray(b);

/** Whether two lists have the same merge keys in the same order. */
function sameOrder(current: readonly Json[], modified: readonly Json[], mergeKey: string): boolean {
  if (current.length !== modified.length) return false;
  return modified.every((element, i) => sameElement(current[i], element, mergeKey));
}

const keyText = (element: Json, mergeKey: string): string => goValue(element[mergeKey]);

/**
 * Finds the element of `list` that corresponds to an element of `own`. Elements with the same key, such as a Service's
 * TCP and UDP ports, pair up from last to first, because upstream's sort reverses them.
 */
function counterpart(element: Json, own: readonly Json[], list: readonly Json[] | undefined, mergeKey: string): Json {
  const alike = (all: readonly Json[]): Json[] =>
    all.filter((other) => sameElement(other, element, mergeKey)).reverse();
  return alike(list ?? [])[alike(own).indexOf(element)];
}

/** Merges elements that have the same key, as upstream does when it applies changes on top of deletions. */
function mergeByKey(elements: readonly Json[], mergeKey: string): Json[] {
  const out: Json[] = [];
  for (const element of elements) {
    const at = indexOfElement(out, element, mergeKey);
    if (at < 0) out.push(element);
    else out[at] = { ...out[at], ...element };
  }
  return out;
}

function diffObjects(
  { original, modified, current }: States<Json[]>,
  mergeKey: string,
  schema: SchemaLookup | undefined,
): ListPatch {
  const changes: Json[] = [];
  for (const element of modified.toReversed()) {
    const live = counterpart(element, modified, current, mergeKey);
    const change =
      live === undefined
        ? deepCopy(element)
        : diffMaps(
            { original: counterpart(element, modified, original, mergeKey), modified: element, current: live },
            schema,
            false,
          );
    if (live === undefined) changes.push(change);
    else if (Object.keys(change).length > 0) changes.push({ ...change, [mergeKey]: element[mergeKey] });
  }

  const removed = (original ?? [])
    .filter((element) => counterpart(element, original ?? [], modified, mergeKey) === undefined)
    .sort((a, b) => byCodePoint(keyText(a, mergeKey), keyText(b, mergeKey)));
  const deleted = removed.map((element) => ({ [patchDirectives.patch]: 'delete', [mergeKey]: element[mergeKey] }));

  // In a three-way diff, changes and deletions are two patches that are merged into one.
  const isMerged = original !== current && deleted.length > 0;
  const all = sortByOrder(
    isMerged ? mergeByKey([...deleted, ...changes], mergeKey) : [...changes, ...deleted],
    modified,
    mergeKey,
  );
  const ordered = all.length > 0 || !sameOrder(current, modified, mergeKey);
  return {
    changes: all,
    deleted: [],
    order: ordered ? modified.map((element) => ({ [mergeKey]: element[mergeKey] })) : [],
  };
}

function diffScalars({ original, modified, current }: States<Json[]>): ListPatch {
  const unique = [...new Set(modified)];
  const changes = unique.filter((item) => !current.includes(item));
  const deleted = [...new Set(original ?? [])]
    .filter((item) => !modified.includes(item))
    .sort((a, b) => byCodePoint(goValue(a), goValue(b)));
  return { changes, deleted, order: deleted.length > 0 || !deepEqual(current, modified) ? modified : [] };
}

function diffLists(states: States<Json[]>, schema: SchemaLookup): ListPatch {
  const { original, modified, current } = states;
  if (current.length === 0 && (original ?? []).length === 0)
    return { changes: deepCopy(modified), deleted: [], order: [] };
  if (![...current, ...modified].some(isObject)) return diffScalars(states);
  if (!schema.mergeKey) throw new Error('cannot merge lists without merge key');
  const lacking = [...current, ...modified, ...(original ?? [])].find(
    (element) => !isObject(element) || element[schema.mergeKey as string] === undefined,
  );
  if (lacking !== undefined)
    throw new Error(`map: ${goValue(lacking)} does not contain declared merge key: ${schema.mergeKey}`);
  return diffObjects(states, schema.mergeKey, schema.items());
}

function diffField(
  patch: Record<string, Json>,
  key: string,
  states: States<Json>,
  schema: SchemaLookup | undefined,
): void {
  const { original, modified, current } = states;
  if (isObject(modified) && schema?.strategy.includes('replace')) {
    // A map with the replace strategy is always sent, even if unchanged (upstream: handleMapDiff).
    patch[key] = deepCopy(modified);
  } else if (isObject(modified)) {
    const change = diffMaps(
      { original: isObject(original) ? original : undefined, modified, current },
      schema,
      schema?.strategy.includes('retainKeys') ?? false,
    );
    if (Object.keys(change).length > 0) patch[key] = change;
  } else if (Array.isArray(modified) && schema?.strategy.includes('merge')) {
    const { changes, deleted, order } = diffLists(
      { original: Array.isArray(original) ? original : undefined, modified, current },
      schema,
    );
    if (changes.length > 0) patch[key] = changes;
    if (deleted.length > 0) patch[patchDirectives.deleteFromList + key] = deleted;
    if (order.length > 0) patch[patchDirectives.elementOrder + key] = deepCopy(order);
  } else if (!deepEqual(current, modified)) {
    patch[key] = deepCopy(modified);
  }
}

function diffMaps(
  { original, modified, current }: States<Record<string, Json>>,
  schema: SchemaLookup | undefined,
  retainKeys: boolean,
): Record<string, Json> {
  const patch: Record<string, Json> = {};
  for (const [key, value] of Object.entries(modified)) {
    if (value === undefined) continue;
    const live = getOwn(current, key);
    if (live === undefined || !sameKind(live, value)) patch[key] = deepCopy(value);
    else diffField(patch, key, { original: getOwn(original, key), modified: value, current: live }, schema?.child(key));
  }
  for (const key of Object.keys(original ?? {})) if (!Object.hasOwn(modified, key)) patch[key] = null;
  if (retainKeys) {
    const kept = Object.keys(modified).filter((key) => modified[key] !== null);
    const extra = [current, original ?? {}].some((map) =>
      Object.keys(map).some((key) => !Object.hasOwn(modified, key)),
    );
    if (kept.length > 0 && (Object.keys(patch).length > 0 || extra))
      patch[patchDirectives.retainKeys] = kept.sort(byCodePoint);
  }
  return patch;
}

/** Creates the patch that turns `original` into `modified`. */
export const createTwoWayMergePatch = (original: Json, modified: Json, schema: SchemaLookup | undefined): Json =>
  diffMaps({ original, modified, current: original }, schema, false);

/**
 * Creates the patch for kubectl apply: additions and changes against the live object, and deletions against the
 * last-applied configuration.
 */
export const createThreeWayMergePatch = (
  original: Json,
  modified: Json,
  current: Json,
  schema: SchemaLookup | undefined,
): Json => diffMaps({ original: original ?? {}, modified, current }, schema, false);
