// The schema-aware merge used by server-side apply.

import { deepCopy, getOwn, type Json } from '#lib/json.ts';
import { type OpenApiSchema, resolveSchemaRef } from '../apis/schema.ts';
import { isAtomic, listItemPathElement } from './fieldSets.ts';

/** Merges the applied value into the live value according to the schema's list and map types. */
export function mergeTyped(live: Json, applied: Json, schema: OpenApiSchema): Json {
  if (live === undefined || isAtomic(applied, schema) || Array.isArray(live) !== Array.isArray(applied))
    return deepCopy(applied);
  const type = resolveSchemaRef(schema).schema;
  if (!Array.isArray(applied)) {
    const out = { ...live };
    for (const key of Object.keys(applied))
      out[key] = mergeTyped(live[key], applied[key], getOwn(type.properties, key) ?? type.additionalProperties ?? {});
    return out;
  }
  const items = new Map<string, Json>(live.map((item: Json) => [listItemPathElement(item, schema) as string, item]));
  for (const item of applied) {
    const name = listItemPathElement(item, schema) as string;
    items.set(
      name,
      schema['x-kubernetes-list-type'] === 'set' ? item : mergeTyped(items.get(name), item, type.items ?? {}),
    );
  }
  return [...items.values()];
}
