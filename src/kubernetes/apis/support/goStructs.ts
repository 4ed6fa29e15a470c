// Formats values as upstream prints its internal structs in errors: Go field names in declaration order, with unset
// values as null.
import { type Json, sortKeys } from '#lib/json.ts';
import { unifiedDiff } from './unifiedDiff.ts';

/** A struct's fields in order, each with its Go name, JSON name, zero value and optional nested shape. */
export type GoStruct = readonly GoField[];
export type GoField = readonly [goName: string, jsonName: string, zero: Json, shape?: GoShape];
export type GoShape = GoStruct | { items: GoShape } | ((value: Json) => Json);

const isStruct = (shape: GoShape): shape is GoStruct => Array.isArray(shape);

function applyShape(value: Json, shape: GoShape): Json {
  if (typeof shape === 'function') return shape(value);
  if (isStruct(shape)) return toGoStruct(value, shape);
  return (value as Json[]).map((item) => applyShape(item, shape.items));
}

/** Converts a JSON value to the form in which upstream's internal struct would be marshaled. */
export function toGoStruct(value: Json, fields: GoStruct): Json {
  const out: Record<string, Json> = {};
  for (const [goName, jsonName, zero, shape] of fields) {
    const member = value?.[jsonName];
    out[goName] = member === undefined || member === null ? zero : shape ? applyShape(member, shape) : member;
  }
  return out;
}

/** Diffs two structs as k8s.io/apimachinery/pkg/util/diff does. */
export const goDiff = (before: Json, after: Json): string => unifiedDiff(goJson(before), goJson(after));

/** Go's JSON encoder writes the HTML characters <, > and & as Unicode escapes. */
const goJson = (value: Json): string =>
  JSON.stringify(value, null, 1).replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);

/** Sorts the keys, as Go does when it marshals a map. */
export function sortedMap(value: Json): Json {
  return sortKeys(value);
}

/** Approximates a Go struct without a field list by capitalizing the value's keys. Unset fields are omitted. */
export function capitalizeKeys(value: Json): Json {
  if (Array.isArray(value)) return value.map(capitalizeKeys);
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [key.charAt(0).toUpperCase() + key.slice(1), capitalizeKeys(member)]),
  );
}
