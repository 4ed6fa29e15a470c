// Field sets in the fieldsV1 format of structured-merge-diff: building them from values, set operations and formatting.

import { deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { nullFields } from '../apis/emptyFields.ts';
import { type OpenApiSchema, resolveSchemaRef } from '../apis/schema.ts';
import { emptyFieldSet, type FieldSet, FieldSetBuilder, sortFieldSet } from './fieldSetBuilder.ts';

export { type FieldSet, sortFieldSet };

// A cached string is also hashed only once, which makes it a much faster key than a new one.
const fieldElement = memoizeByText((field: string) => `f:${field}`);
const fieldOfElement = memoizeByText((name: string) => (name.startsWith('f:') ? name.slice(2) : undefined));
const itemElementsBy = memoizeByText((key: string) =>
  memoizeByText((value: string) => `k:${JSON.stringify({ [key]: value })}`),
);

/**
 * Returns the path element for a list item: by its keys (map list) or its value (set list), or undefined for an atomic
 * list.
 */
export function listItemPathElement(item: Json, schema: OpenApiSchema): string | undefined {
  const type = schema['x-kubernetes-list-type'];
  if (type === 'set') return `v:${JSON.stringify(item)}`;
  if (type !== 'map') return undefined;

  const names = schema['x-kubernetes-list-map-keys'] ?? [];
  const only = names.length === 1 ? names[0] : undefined;
  if (only !== undefined && typeof item[only] === 'string') return itemElementsBy(only)(item[only]);

  const { properties } = resolveSchemaRef(schema.items ?? anySchema).schema;
  const keys: Json = {};

  // A key that the item omits takes the schema's default, such as a port's protocol.
  for (const key of names.toSorted()) keys[key] = item[key] ?? getOwn(properties, key)?.default;
  return `k:${JSON.stringify(keys)}`;
}

/** Whether the value is owned as a whole instead of field by field. */
export function isAtomic(value: Json, schema: OpenApiSchema): boolean {
  if (value === null || typeof value !== 'object') return true;
  if (Array.isArray(value))
    return schema['x-kubernetes-list-type'] !== 'map' && schema['x-kubernetes-list-type'] !== 'set';
  return (schema['x-kubernetes-map-type'] ?? resolveSchemaRef(schema).schema['x-kubernetes-map-type']) === 'atomic';
}

/** Returns the individually owned children of a value as [path element, value, schema]. */
export function ownedChildren(value: Json, schema: OpenApiSchema): [string, Json, OpenApiSchema][] {
  if (isAtomic(value, schema)) return [];
  const type = resolveSchemaRef(schema).schema;
  if (!Array.isArray(value)) return Object.keys(value).map((key) => [`f:${key}`, value[key], fieldSchema(type, key)]);
  const itemSchema = itemSchemaOf(schema);
  return value.map((item) => [listItemPathElement(item, schema) as string, item, itemSchema]);
}

const anySchema: OpenApiSchema = {};

const itemSchemaOf = (list: OpenApiSchema): OpenApiSchema =>
  list['x-kubernetes-list-type'] === 'set' ? anySchema : (resolveSchemaRef(list).schema.items ?? anySchema);

const fieldSchema = (type: OpenApiSchema, field: string): OpenApiSchema =>
  getOwn(type.properties, field) ?? type.additionalProperties ?? anySchema;

/** Returns the individually owned items of a list by path element, or undefined for any other value. */
function indexOwnedItems(value: Json, schema: OpenApiSchema): Map<string | undefined, Json> | undefined {
  if (!Array.isArray(value) || isAtomic(value, schema)) return undefined;
  const items = new Map<string | undefined, Json>();
  for (const item of value) items.set(listItemPathElement(item, schema), item);
  return items;
}

/** Returns the set of all fields in a value. List items are members themselves (`.`); maps and structs are not. */
export function toFieldSet(value: Json, schema: OpenApiSchema, isItem = false): FieldSet {
  const set: FieldSet = {};
  for (const [name, child, childSchema] of ownedChildren(value, schema))
    set[name] = toFieldSet(child, childSchema, Array.isArray(value));
  if (isItem && isObject(value)) set['.'] = {};
  return sortFieldSet(set);
}

/**
 * Returns the value that Go serializes for an unset struct field, or undefined if it is omitted. A field that still has
 * this value is not attributed to a manager.
 */
function unsetFieldValue(struct: OpenApiSchema, field: string): Json {
  const { name, schema } = resolveSchemaRef(struct);
  const { properties, required } = schema;
  const value = getOwn(properties, field)?.default;
  const isZero = isObject(value) ? Object.keys(value).length === 0 : value !== undefined && !value;
  return isZero ? value : required?.includes(field) || nullFields(name).includes(field) ? null : undefined;
}

const hasOwnedChildren = (value: Json, schema: OpenApiSchema): boolean =>
  !isAtomic(value, schema) && (Array.isArray(value) ? value.length > 0 : hasKeys(value));

function hasKeys(value: object): boolean {
  for (const _ in value) return true;
  return false;
}

/** Returns the fields of `value` that were added or changed relative to `old`. The result is frozen. */
export function changedFields(value: Json, old: Json, schema: OpenApiSchema): FieldSet | undefined {
  if (deepEqual(value, old)) return undefined;
  // Emptying a value does not take ownership of it: fields were removed and none were added.
  if (!hasOwnedChildren(value, schema)) return hasOwnedChildren(old, schema) ? undefined : emptyFieldSet;
  const set = Array.isArray(value) ? findChangedItems(value, old, schema) : findChangedKeys(value, old, schema);
  return (old === undefined ? set.with('.', emptyFieldSet) : set).build();
}

function findChangedItems(list: readonly Json[], old: Json, schema: OpenApiSchema): FieldSetBuilder {
  const oldItems = indexOwnedItems(old, schema);
  const itemSchema = itemSchemaOf(schema);
  let set = FieldSetBuilder.empty();
  for (const item of list) {
    const name = listItemPathElement(item, schema) as string;
    const changed = changedFields(item, oldItems?.get(name), itemSchema);
    if (changed) set = set.with(name, changed);
  }
  return set;
}

function findChangedKeys(value: Record<string, Json>, old: Json, schema: OpenApiSchema): FieldSetBuilder {
  const type = resolveSchemaRef(schema).schema;
  const existed = isObject(old);
  let set = FieldSetBuilder.empty();
  for (const field in value) {
    let was = existed ? getOwn(old, field) : undefined;
    if (was === undefined && existed) was = unsetFieldValue(schema, field);
    const changed = value[field] === was ? undefined : changedFields(value[field], was, fieldSchema(type, field));
    if (changed) set = set.with(fieldElement(field), changed);
  }
  return set;
}

/** Whether the element itself is a member of the set, not only its descendants. */
const isMember = (set: FieldSet): boolean => '.' in set || Object.keys(set).length === 0;

/** Returns the set without the fields in `taken`. */
export function subtractFieldSet(set: FieldSet, removed: FieldSet | undefined): FieldSet | undefined {
  if (!removed) return set;
  const names = Object.keys(set);
  if (names.length === 0) return isMember(removed) ? undefined : set;
  const out: FieldSet = {};
  for (const name of names) {
    const rest = name in removed ? subtractFieldSet(set[name] as FieldSet, removed[name]) : set[name];
    if (rest) out[name] = rest;
  }
  return Object.keys(out).length > 0 ? out : undefined;
}

/** Returns the fields that are in both sets. */
export function intersectFieldSets(a: FieldSet, b: FieldSet): FieldSet | undefined {
  const names = Object.keys(a);
  if (names.length === 0 || Object.keys(b).length === 0) return isMember(a) && isMember(b) ? {} : undefined;
  const out: FieldSet = {};
  for (const name of names) {
    const both = name in b ? intersectFieldSets(a[name] as FieldSet, b[name] as FieldSet) : undefined;
    if (both) out[name] = both;
  }
  return Object.keys(out).length > 0 ? out : undefined;
}

/** Returns the schema of a path element. */
function elementSchema(name: string, schema: OpenApiSchema): OpenApiSchema {
  const type = resolveSchemaRef(schema).schema;
  const field = fieldOfElement(name);
  if (field !== undefined) return fieldSchema(type, field);
  return name.startsWith('v:') ? anySchema : (type.items ?? anySchema);
}

/**
 * Whether an element is a member of the set. Owning anything inside a struct field also counts as owning that field.
 */
function hasElement(set: FieldSet | undefined, name: string, schema: OpenApiSchema): boolean {
  const part = set?.[name];
  return (
    part !== undefined &&
    (isMember(part) ||
      (name.startsWith('f:') && getOwn(resolveSchemaRef(schema).schema.properties, name.slice(2)) !== undefined))
  );
}

/**
 * Returns the elements that are in `set` but not in `kept`. Each is returned as a leaf, because removing it removes
 * everything below it.
 */
export function findExclusiveFields(set: FieldSet, kept: FieldSet, schema: OpenApiSchema): FieldSet | undefined {
  const out: FieldSet = {};
  for (const name of Object.keys(set)) {
    if (name === '.') continue;
    if (hasElement(set, name, schema) && !hasElement(kept, name, schema)) out[name] = {};
    else {
      const rest = findExclusiveFields(set[name] as FieldSet, kept[name] ?? {}, elementSchema(name, schema));
      if (rest) out[name] = rest;
    }
  }
  return Object.keys(out).length > 0 ? out : undefined;
}

/**
 * Returns the part of the set that still exists in the value. `old` is the value that the set described, if known.
 * Unchanged parts of it are skipped.
 */
export function filterExistingFields(
  set: FieldSet,
  value: Json,
  schema: OpenApiSchema,
  old?: Json,
): FieldSet | undefined {
  if (value === undefined) return undefined;
  if (value === old || !hasKeys(set)) return set;

  const items = indexOwnedItems(value, schema);
  const fields = isObject(value) && !isAtomic(value, schema) ? value : undefined;
  const oldFields = fields && isObject(old) ? old : undefined;
  let filtered = set;
  for (const name in set) {
    if (name === '.') continue;
    const part = set[name] as FieldSet;
    const field = fieldOfElement(name);
    const child = items ? items.get(name) : field === undefined ? undefined : getOwn(fields, field);
    if (child !== undefined && !hasKeys(part)) continue;
    const oldChild = field === undefined ? undefined : getOwn(oldFields, field);
    const rest = filterExistingFields(part, child, elementSchema(name, schema), oldChild);
    if (rest === part) continue;
    if (filtered === set) filtered = { ...set };
    if (rest) filtered[name] = rest;
    else delete filtered[name];
  }

  return hasKeys(filtered) ? filtered : undefined;
}

export function unionFieldSets(a: FieldSet, b: FieldSet): FieldSet {
  if (b === emptyFieldSet) return sortFieldSet(a);
  const out = { ...a };
  for (const [name, part] of Object.entries(b)) out[name] = out[name] ? unionFieldSets(out[name], part) : part;
  return sortFieldSet(out);
}

/** Formats a path element for error messages: `[name="c"]`, `.spec`. */
export function formatPathElement(name: string): string {
  if (name.startsWith('f:')) return `.${name.slice(2)}`;
  if (name.startsWith('v:')) return `[=${name.slice(2)}]`;
  const keys = Object.entries(JSON.parse(name.slice(2)) as Record<string, unknown>);
  return `[${keys.map(([key, value]) => `${key}=${JSON.stringify(value)}`).join(',')}]`;
}

/**
 * Returns the paths of all fields in the set, such as `.spec.containers[name="c"].image`. At each level, members come
 * before descendants.
 */
export function formatFieldSetPaths(set: FieldSet, prefix = ''): string[] {
  const names = Object.keys(set).filter((name) => name !== '.');
  const members = names
    .filter((name) => isMember(set[name] as FieldSet))
    .map((name) => prefix + formatPathElement(name));
  return [
    ...members,
    ...names.flatMap((name) => formatFieldSetPaths(set[name] as FieldSet, prefix + formatPathElement(name))),
  ];
}
