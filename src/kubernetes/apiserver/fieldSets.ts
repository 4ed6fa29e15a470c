// Field sets in the fieldsV1 format of structured-merge-diff: building them from values, set operations and formatting.
import { nullFields } from '../apis/emptyFields.ts';
import { resolveSchemaRef, type OpenApiSchema } from '../apis/schema.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { deepEqual, getOwn, type Json, isObject } from '#lib/json.ts';

/** A set of fields, such as `{"f:spec": {"f:replicas": {}}}`. The key `.` denotes the containing element itself. */
export interface FieldSet {
  [element: string]: FieldSet;
}

/**
 * Returns the path element for a list item: by its keys (map list) or its value (set list), or undefined for an atomic
 * list.
 */
export function listItemPathElement(item: Json, schema: OpenApiSchema): string | undefined {
  const type = schema['x-kubernetes-list-type'];
  if (type === 'set') return `v:${JSON.stringify(item)}`;
  if (type !== 'map') return undefined;
  const { properties } = resolveSchemaRef(schema.items ?? anySchema).schema;
  const keys: Json = {};
  // A key that the item omits takes the schema's default, such as a port's protocol.
  for (const key of [...(schema['x-kubernetes-list-map-keys'] ?? [])].sort())
    keys[key] = item[key] ?? getOwn(properties, key)?.default;
  return `k:${JSON.stringify(keys)}`;
}

/** Whether the value is owned as a whole instead of field by field. */
export function isAtomic(value: Json, schema: OpenApiSchema): boolean {
  if (value === null || typeof value !== 'object') return true;
  if (Array.isArray(value)) return !['map', 'set'].includes(schema['x-kubernetes-list-type'] ?? '');
  return (schema['x-kubernetes-map-type'] ?? resolveSchemaRef(schema).schema['x-kubernetes-map-type']) === 'atomic';
}

/** Returns the individually owned children of a value as [path element, value, schema]. */
export function ownedChildren(value: Json, schema: OpenApiSchema): [string, Json, OpenApiSchema][] {
  if (isAtomic(value, schema)) return [];
  const type = resolveSchemaRef(schema).schema;
  if (!Array.isArray(value)) return Object.keys(value).map((key) => [`f:${key}`, value[key], fieldSchema(type, key)]);
  const itemSchema = schema['x-kubernetes-list-type'] === 'set' ? anySchema : (type.items ?? anySchema);
  return value.map((item) => [listItemPathElement(item, schema) as string, item, itemSchema]);
}

const anySchema: OpenApiSchema = {};

const fieldSchema = (type: OpenApiSchema, field: string): OpenApiSchema =>
  getOwn(type.properties, field) ?? type.additionalProperties ?? anySchema;

/** Returns a function that finds an individually owned child of a value by its path element. */
function childFinder(value: Json, schema: OpenApiSchema): (name: string) => Json {
  if (isAtomic(value, schema)) return () => undefined;
  if (!Array.isArray(value)) return (name) => (name.startsWith('f:') ? getOwn(value, name.slice(2)) : undefined);
  const items = new Map<string | undefined, Json>();
  for (const item of value) items.set(listItemPathElement(item, schema), item);
  return (name) => items.get(name);
}

interface Element {
  name: string;
  /** The values of a list item's keys. */
  values: readonly Json[] | undefined;
}

const elementOf = (name: string): Element => ({
  name,
  values: name.startsWith('k:') ? Object.values(JSON.parse(name.slice(2)) as object) : undefined,
});

/** List items are sorted by their key values, with numbers compared numerically. */
function byElement(a: Element, b: Element): number {
  const others = b.values;
  if (!a.values || !others) return byCodePoint(a.name, b.name);
  const differing = a.values.map((value, i) =>
    typeof value === 'number' && typeof others[i] === 'number'
      ? value - others[i]
      : byCodePoint(String(value), String(others[i])),
  );
  return differing.find((difference) => difference !== 0) ?? 0;
}

/** Sorts the top-level elements in the order in which the API server serializes them. */
export function sortFieldSet(set: FieldSet): FieldSet {
  const names = Object.keys(set);
  if (names.length < 2) return set;
  const sorted: FieldSet = {};
  for (const { name } of names.map(elementOf).sort(byElement)) sorted[name] = set[name] as FieldSet;
  return sorted;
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
function unsetFieldValue(struct: OpenApiSchema, element: string): Json {
  const field = element.slice(2);
  const { name, schema } = resolveSchemaRef(struct);
  const { properties, required } = schema;
  const value = getOwn(properties, field)?.default;
  const isZero = isObject(value) ? Object.keys(value).length === 0 : value !== undefined && !value;
  return isZero ? value : required?.includes(field) || nullFields(name).includes(field) ? null : undefined;
}

/** Returns the fields of `value` that were added or changed relative to `old`. */
export function changedFields(value: Json, old: Json, schema: OpenApiSchema): FieldSet | undefined {
  if (deepEqual(value, old)) return undefined;
  const children = ownedChildren(value, schema);
  // Emptying a value does not take ownership of it: fields were removed and none were added.
  if (children.length === 0) return ownedChildren(old, schema).length > 0 ? undefined : {};
  const findOld = childFinder(old, schema);
  const set: FieldSet = {};
  for (const child of children) {
    const name = child[0];
    const was = findOld(name);
    const changed = changedFields(
      child[1],
      was === undefined && isObject(old) ? unsetFieldValue(schema, name) : was,
      child[2],
    );
    if (changed) set[name] = changed;
  }
  if (old === undefined) set['.'] = {};
  return Object.keys(set).length > 0 ? sortFieldSet(set) : undefined;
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
  if (name.startsWith('f:')) return fieldSchema(type, name.slice(2));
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
  if (value === old) return set;
  const names = Object.keys(set);
  if (names.length === 0) return set;
  const find = childFinder(value, schema);
  const findOld = childFinder(Array.isArray(old) ? undefined : old, schema);
  const out: FieldSet = {};
  let isSame = true;
  for (const name of names) {
    const part = set[name] as FieldSet;
    const rest =
      name === '.' ? part : filterExistingFields(part, find(name), elementSchema(name, schema), findOld(name));
    if (rest) out[name] = rest;
    isSame &&= rest === part;
  }
  if (isSame) return set;
  return Object.keys(out).length > 0 ? out : undefined;
}

export function unionFieldSets(a: FieldSet, b: FieldSet): FieldSet {
  const out: FieldSet = { ...a };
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
