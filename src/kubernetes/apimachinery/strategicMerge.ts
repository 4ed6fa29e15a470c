// Applies strategic merge patches: merges lists by key and honors directives such as $patch and $setElementOrder.
import { goValue } from '#lib/go/goFormat.ts';
import { deepCopy, deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import { indexOfElement, orderMerged, sameElement } from './strategicOrder.ts';

/** The patch metadata of a type. */
export interface SchemaLookup {
  /** For lists of objects, the field that identifies an element. */
  readonly mergeKey?: string | undefined;
  /** x-kubernetes-list-map-keys, by which kustomize merges. */
  readonly listKeys?: readonly string[] | undefined;
  /** x-kubernetes-patch-strategy: 'merge', 'replace', 'retainKeys'. */
  readonly strategy: readonly string[];
  child(field: string): SchemaLookup | undefined;
  items(): SchemaLookup | undefined;
}

export const patchDirectives = {
  patch: '$patch',
  retainKeys: '$retainKeys',
  deleteFromList: '$deleteFromPrimitiveList/',
  elementOrder: '$setElementOrder/',
} as const;

const isDirective = (key: string): boolean =>
  key === patchDirectives.patch ||
  key === patchDirectives.retainKeys ||
  key.startsWith(patchDirectives.deleteFromList) ||
  key.startsWith(patchDirectives.elementOrder);

/**
 * Converts a patch value for storage where there is no existing value. Returns undefined if it has a $patch directive.
 */
function asStored(value: Json): Json {
  if (Array.isArray(value)) return value.map(asStored).filter((item) => item !== undefined && item !== null);
  if (!isObject(value)) return value;
  if (value[patchDirectives.patch] !== undefined) return undefined;
  const out: Record<string, Json> = {};
  for (const [key, item] of Object.entries(value)) {
    const stored = item === null ? undefined : asStored(item);
    if (stored !== undefined) out[key] = stored;
  }
  return out;
}

const noMergeKey = (element: Json, mergeKey: string): Error =>
  new Error(`map: ${goValue(element)} does not contain declared merge key: ${mergeKey}`);
const badPatchType = (type: Json, patch: Json): Error =>
  new Error(`unknown patch type: ${goValue(type)} in map: ${goValue(patch)}`);

function retainKeys(original: Record<string, Json>, patch: Record<string, Json>): void {
  const keys = patch[patchDirectives.retainKeys];
  if (keys === undefined) return;
  const isKept = (key: string): boolean => Array.isArray(keys) && keys.includes(key);
  const unlisted = Object.keys(patch).some((key) => patch[key] !== null && !isDirective(key) && !isKept(key));
  if (!Array.isArray(keys) || unlisted) throw new Error('invalid patch format of retainKeys');
  for (const key of Object.keys(original)) if (!isKept(key)) delete original[key];
}

interface Elements {
  /** The live elements that remain. */
  kept: Json[];
  /** The elements that the patch adds or changes. */
  changes: Json[];
}

/** Applies the $patch directives among a list's elements. */
function applyListDirectives(original: readonly Json[], patch: readonly Json[], mergeKey: string): Elements {
  let kept = [...original];
  let replace = false;
  const changes: Json[] = [];
  for (const element of patch) {
    const directive = element[patchDirectives.patch];
    if (directive === undefined) {
      changes.push(element);
    } else if (directive === 'delete') {
      if (element[mergeKey] === undefined) throw noMergeKey(element, mergeKey);
      kept = kept.filter((item) => !sameElement(item, element, mergeKey));
    } else if (directive === 'replace') {
      replace = true;
    } else {
      throw directive === 'merge'
        ? new Error('merging lists cannot yet be specified in the patch')
        : badPatchType(directive, element);
    }
  }
  return replace ? { kept: changes, changes: [] } : { kept, changes };
}

function mergeObjects(original: readonly Json[], patch: readonly Json[], schema: SchemaLookup): Json[] {
  const { mergeKey } = schema;
  if (!mergeKey) throw new Error('cannot merge lists without merge key');
  const { kept, changes } = applyListDirectives(original, patch, mergeKey);
  const merged = [...kept];
  for (const change of changes) {
    if (change[mergeKey] === undefined) throw noMergeKey(change, mergeKey);
    const at = indexOfElement(merged, change, mergeKey);
    if (at < 0) merged.push(change);
    else merged[at] = mergeMaps(merged[at], change, schema.items());
  }
  return orderMerged(merged, changes, kept, mergeKey);
}

function mergeScalars(original: readonly Json[], patch: readonly Json[]): Json[] {
  const merged = [...original, ...patch].filter((item, i, all) => all.indexOf(item) === i);
  return orderMerged(merged, patch, original, undefined);
}

const isMerged = (schema: SchemaLookup | undefined): schema is SchemaLookup =>
  schema?.strategy.includes('merge') ?? false;

function kindOf(list: readonly Json[]): string {
  const kinds = new Set(list.map((item) => (isObject(item) ? 'map' : Array.isArray(item) ? 'list' : typeof item)));
  if (kinds.has('list')) throw new Error('lists of lists are not supported');
  if (kinds.size > 1) throw new Error(`list element types are not identical: ${goValue(list)}`);
  return [...kinds][0] ?? 'none';
}

function mergeLists(original: readonly Json[], patch: readonly Json[], schema: SchemaLookup | undefined): Json[] {
  if (!isMerged(schema)) return [...patch];
  if (original.length === 0 && patch.length === 0) return [];
  return kindOf([...original, ...patch]) === 'map'
    ? mergeObjects(original, patch, schema)
    : mergeScalars(original, patch);
}

/** Checks that the patch's elements follow its $setElementOrder list. */
function checkOrder(patch: readonly Json[], order: readonly Json[], mergeKey: string | undefined): void {
  const ordered = patch.filter((element) => !isObject(element) || element[patchDirectives.patch] !== 'delete');
  // Several elements can have the same key, and each needs a separate position in the order.
  let next = 0;
  for (const entry of order) if (next < ordered.length && sameElement(ordered[next], entry, mergeKey)) next++;
  if (next === ordered.length || order.length === 0) return;
  throw new Error(
    `The order in patch list:\n${goValue(patch)}\n doesn't match $setElementOrder list:\n${goValue(order)}\n`,
  );
}

/** Merges the lists that have a $setElementOrder directive. Returns the patch keys that were handled. */
function mergeOrdered(
  original: Record<string, Json>,
  patch: Record<string, Json>,
  schema: SchemaLookup | undefined,
): Set<string> {
  const done = new Set<string>();
  for (const [key, order] of Object.entries(patch)) {
    if (!key.startsWith(patchDirectives.elementOrder)) continue;
    const field = key.slice(patchDirectives.elementOrder.length);
    const child = schema?.child(field);
    const live = original[field];
    const change = patch[field];
    if (!Array.isArray(order) || (live === undefined && change === undefined)) continue;
    if (Array.isArray(change)) checkOrder(change, order, child?.mergeKey);
    const removed = patch[patchDirectives.deleteFromList + field];
    const mergeItems = (): Json[] => {
      if (!Array.isArray(change)) return live ?? [];
      return Array.isArray(live) ? mergeLists(live, change, child) : asStored(change);
    };
    const merged = mergeItems().filter((item) => !Array.isArray(removed) || !removed.includes(item));
    original[field] = orderMerged(merged, order, live ?? [], child?.mergeKey);
    done.add(field).add(patchDirectives.deleteFromList + field);
  }
  return done;
}

function mergeField(original: Record<string, Json>, key: string, value: Json, schema: SchemaLookup | undefined): void {
  const live = getOwn(original, key);
  if (value === null) delete original[key];
  else if (isObject(live) && isObject(value))
    original[key] = schema?.strategy.includes('replace') ? value : mergeMaps(live, value, schema);
  else if (Array.isArray(live) && Array.isArray(value)) original[key] = mergeLists(live, value, schema);
  else {
    const stored = asStored(value);
    if (stored !== undefined) original[key] = stored;
    else if (!Object.hasOwn(original, key)) delete original[key];
  }
}

function withoutDirective(patch: Record<string, Json>): Record<string, Json> {
  const { [patchDirectives.patch]: _, ...rest } = patch;
  return rest;
}

function mergeMaps(
  original: Record<string, Json>,
  patch: Record<string, Json>,
  schema: SchemaLookup | undefined,
): Record<string, Json> {
  const directive = patch[patchDirectives.patch];
  if (directive === 'replace') return withoutDirective(patch);
  if (directive === 'delete') return {};
  if (directive !== undefined) throw badPatchType(directive, patch);

  const merged = { ...original };
  retainKeys(merged, patch);

  const done = mergeOrdered(merged, patch, schema);
  for (const [key, value] of Object.entries(patch)) {
    if (done.has(key)) continue;
    if (key.startsWith(patchDirectives.deleteFromList)) {
      const field = key.slice(patchDirectives.deleteFromList.length);
      if (Array.isArray(merged[field]) && Array.isArray(value))
        merged[field] = merged[field].filter((item: Json) => !value.some((removed: Json) => deepEqual(removed, item)));
    } else if (!isDirective(key)) {
      mergeField(merged, key, value, schema?.child(key));
    }
  }

  return merged;
}

/**
 * Returns the patched object without modifying either argument. Throws with upstream's message for an invalid patch.
 */
export const strategicMergePatch = (original: Json, patch: Json, schema: SchemaLookup | undefined): Json =>
  mergeMaps(deepCopy(original), deepCopy(patch), schema);

/** Returns what is left of a patch after upstream has merged it, which removes the directives and the lists they order. */
export function consumePatch(patch: Json): Json {
  if (Array.isArray(patch)) return patch.map(consumePatch);
  if (!isObject(patch)) return patch;
  const isConsumed = (key: string): boolean =>
    key === patchDirectives.retainKeys ||
    key.startsWith(patchDirectives.elementOrder) ||
    Object.hasOwn(patch, patchDirectives.elementOrder + key);
  return Object.fromEntries(
    Object.entries(patch).flatMap(([key, value]) => (isConsumed(key) ? [] : [[key, consumePatch(value)]])),
  );
}
