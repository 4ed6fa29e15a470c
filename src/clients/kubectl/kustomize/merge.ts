// Strategic merge as kustomize implements it: uses the kind's schema if known, and puts a list's patched items before
// its other items.

import type { SchemaLookup } from '#kubernetes/apimachinery/strategicMerge.ts';
import { deepCopy, deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import { toStyledYaml } from '#lib/yaml/yamlPrint.ts';
import { CommandError } from '../errors.ts';
import { scalarText } from './resource.ts';

/**
 * Undefined for a kind without a known schema. kustomize does not merge the lists of such kinds by name, not even lists
 * of containers.
 */
type Lookup = SchemaLookup | undefined;

function withoutDirectives(value: Json): Json {
  if (Array.isArray(value))
    return value
      .filter(
        (item) =>
          item?.$patch !== 'delete' && !(isObject(item) && item.$patch === 'replace' && Object.keys(item).length === 1),
      )
      .map(withoutDirectives);
  if (!isObject(value)) return value;
  const out: Record<string, Json> = {};
  for (const [field, child] of Object.entries(value))
    if (field !== '$patch' && child !== null) out[field] = withoutDirectives(child);
  return out;
}

const keyValuesOf = (item: Json, keys: readonly string[]): string[] => keys.map((key) => scalarText(item?.[key]));

/**
 * Items match if all their keys are equal. Of several keys, such as a port and its protocol, one that only one side sets
 * makes kustomize drop the patch's item. An item without any key deletes the items that have one.
 */
function mergeItems(live: Json[] | undefined, patch: Json[], keys: readonly string[], items: Lookup): Json {
  if (patch.some((item) => item?.$patch === 'replace')) return withoutDirectives(patch);
  const hasKey = (item: Json): boolean => keyValuesOf(item, keys).some(Boolean);
  if (!live) {
    const keyless = patch.findIndex((item) => !hasKey(item));
    return withoutDirectives(keyless < 0 ? patch : patch.filter((item, i) => i <= keyless || !hasKey(item)));
  }

  let rest = live;
  const merged: Json[] = [];
  const seen: string[][] = [];
  for (const item of patch) {
    const values = keyValuesOf(item, keys);
    if (seen.some((other) => deepEqual(other, values))) continue;
    seen.push(values);
    const old = hasKey(item) ? rest.find((each) => deepEqual(keyValuesOf(each, keys), values)) : undefined;
    const overlaps = (other: string[]): boolean =>
      other.some((value, i) => value === values[i]) &&
      other.every((value, i) => value === values[i] || !value || !values[i]);
    if (old === undefined && keys.length > 1 && rest.some((each) => overlaps(keyValuesOf(each, keys)))) continue;
    rest = rest.filter((each) => (hasKey(item) ? each !== old : !hasKey(each)));
    const value = hasKey(item) ? mergeValue(old, item, items) : undefined;
    if (value !== undefined) merged.push(value);
  }

  return [...merged, ...rest.map(deepCopy)];
}

/** Returns the first list item of a strategic merge patch that lacks the key by which its list is merged. */
export function findKeylessItem(patch: Json, schema: Lookup, path = ''): { path: string; key: string } | undefined {
  if (!schema || typeof patch !== 'object' || patch === null || patch.$patch !== undefined) return undefined;
  if (!Array.isArray(patch))
    return Object.keys(patch)
      .map((field) => findKeylessItem(patch[field], schema.child(field), path ? `${path}.${field}` : field))
      .find(Boolean);

  const key = schema.mergeKey;
  if (!key || !schema.strategy?.includes('merge') || patch.some((item) => item?.$patch === 'replace')) return undefined;
  return patch
    .map((item, i) =>
      isObject(item) && item[key] === undefined
        ? { path: `${path}[${i}]`, key }
        : findKeylessItem(item, schema.items(), `${path}[${i}]`),
    )
    .find(Boolean);
}

const nodeKindOf = (value: Json): string =>
  Array.isArray(value) ? 'SequenceNode' : isObject(value) ? 'MappingNode' : 'ScalarNode';

function checkPatch(live: Json, patch: Json): void {
  const expected = nodeKindOf(live);
  const found = nodeKindOf(patch);
  if (live !== undefined && live !== null && expected !== found) {
    const contents = toStyledYaml(patch, {
      listIndent: 0,
      width: Number.POSITIVE_INFINITY,
      keepsOrder: true,
    }).trimEnd();
    throw new CommandError(`wrong node kind: expected ${expected} but got ${found}: node contents:\n${contents}`);
  }
  const strategy = isObject(patch) ? patch.$patch : undefined;
  if (strategy !== undefined && !['delete', 'merge', 'replace'].includes(strategy))
    throw new CommandError(`unknown patch strategy '${scalarText(strategy)}'`);
}

/** Returns the patched value, or undefined if the patch deletes it. */
export function mergeValue(live: Json, patch: Json, schema: Lookup): Json {
  checkPatch(live, patch);
  if (isObject(patch)) {
    if (patch.$patch === 'delete') return undefined;
    if (patch.$patch === 'replace' || !isObject(live)) return withoutDirectives(patch);
    const out: Record<string, Json> = { ...live };
    for (const [field, value] of Object.entries(patch)) {
      if (field === '$patch') continue;
      const merged = value === null ? undefined : mergeValue(getOwn(live, field), value, schema?.child(field));
      if (merged === undefined) delete out[field];
      else out[field] = merged;
    }
    return out;
  }
  if (Array.isArray(patch) && schema?.mergeKey && schema.strategy?.includes('merge'))
    return mergeItems(live ?? undefined, patch, schema.listKeys ?? [schema.mergeKey], schema.items());
  return Array.isArray(patch) ? withoutDirectives(patch) : patch;
}
