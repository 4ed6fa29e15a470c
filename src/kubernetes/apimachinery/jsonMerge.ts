// Applies JSON merge patches (RFC 7386), and creates them as kubectl apply does for kinds without a schema.
import { deepCopy, deepEqual, getOwn, isObject, type Json, withoutNulls } from '#lib/json.ts';

/** Returns the patched target without modifying either argument. */
export function mergePatch(target: Json, patch: Json): Json {
  // The API server also removes nulls from objects inside lists, although the RFC keeps them.
  if (!isObject(patch)) return withoutNulls(patch);
  const merged: Record<string, Json> = isObject(target) ? { ...target } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete merged[key];
    else merged[key] = mergePatch(getOwn(merged, key), value);
  }
  return merged;
}

/**
 * Builds the patch that turns `current` into `modified` and deletes the keys that are in `original` but not in
 * `modified`.
 */
function diff(original: Json, modified: Record<string, Json>, current: Record<string, Json>): Record<string, Json> {
  const patch: Record<string, Json> = {};
  const before = isObject(original) ? original : {};
  for (const [key, value] of Object.entries(modified)) {
    const live = getOwn(current, key);
    if (isObject(value) && isObject(live)) {
      const change = diff(getOwn(before, key), value, live);
      if (Object.keys(change).length > 0) patch[key] = change;
    } else if (value !== undefined && !deepEqual(live, value)) {
      patch[key] = deepCopy(value);
    }
  }
  for (const key of Object.keys(before)) if (!Object.hasOwn(modified, key)) patch[key] = null;
  return patch;
}

export const createMergePatch = (original: Json, modified: Json): Json => diff(original, modified, original);

/** Computes additions and changes against the live object, and deletions against the last-applied configuration. */
export const createThreeWayJSONMergePatch = (original: Json, modified: Json, current: Json): Json =>
  diff(original ?? {}, modified, current);
