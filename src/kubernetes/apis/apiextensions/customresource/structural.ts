// The structural schema of a custom resource, with pruning of unknown fields and defaulting.

import { deepCopy, deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import type { FieldError } from '../../../apimachinery/fieldErrors.ts';
import { decode } from '../../decode.ts';
import { type OpenApiSchema, specialTypeNames } from '../../schema.ts';

/** The parts of a version's openAPIV3Schema that the API server reads. */
export interface StructuralSchema
  extends Omit<OpenApiSchema, 'properties' | 'items' | 'additionalProperties' | 'oneOf' | 'enum'> {
  properties?: Record<string, StructuralSchema>;
  items?: StructuralSchema;
  additionalProperties?: StructuralSchema | boolean;
  enum?: Json[];
  nullable?: boolean;
  maximum?: number;
  minimum?: number;
  exclusiveMaximum?: boolean;
  exclusiveMinimum?: boolean;
  maxLength?: number;
  minLength?: number;
  pattern?: string;
  maxItems?: number;
  minItems?: number;
  uniqueItems?: boolean;
  multipleOf?: number;
  maxProperties?: number;
  minProperties?: number;
  allOf?: StructuralSchema[];
  anyOf?: StructuralSchema[];
  oneOf?: StructuralSchema[];
  not?: StructuralSchema;
  'x-kubernetes-validations'?: CelValidationRule[];
}

/** A CEL rule on the value at its position in the schema. */
export interface CelValidationRule {
  rule: string;
  message?: string;
  messageExpression?: string;
  reason?: string;
  fieldPath?: string;
  optionalOldSelf?: boolean;
}

/** Returns the schema of a named property or a map value, or undefined for an unknown field. */
export function fieldSchema(schema: StructuralSchema, name: string): StructuralSchema | undefined {
  const own = getOwn(schema.properties, name);
  if (own) return own;
  const { additionalProperties } = schema;
  return additionalProperties === true
    ? { 'x-kubernetes-preserve-unknown-fields': true }
    : additionalProperties || undefined;
}

const metadataSchema: OpenApiSchema = {
  type: 'object',
  properties: { metadata: { $ref: `#/components/schemas/${specialTypeNames.objectMeta}` } },
};

/** Decodes apiVersion, kind and metadata in the same way as for built-in kinds. */
function readIdentity(value: Record<string, Json>, unknown: string[], path: string): Record<string, Json> {
  const out: Record<string, Json> = {};
  for (const field of ['apiVersion', 'kind']) if (value[field] !== undefined) out[field] = value[field];
  if (value.metadata !== undefined && value.metadata !== null) {
    const { value: read, strict } = decode({ metadata: value.metadata }, specialTypeNames.objectMeta, metadataSchema);
    out.metadata = read.metadata ?? {};
    unknown.push(...strict.map((text) => /"(.*)"/.exec(text)?.[1] ?? '').map((at) => (path ? `${path}.${at}` : at)));
  }
  return out;
}

function pruneObject(
  value: Record<string, Json>,
  schema: StructuralSchema,
  path: string,
  unknown: string[],
  isRoot: boolean,
): Json {
  const whole = isRoot || schema['x-kubernetes-embedded-resource'] === true;
  const out: Record<string, Json> = whole ? readIdentity(value, unknown, path) : {};
  for (const field of Object.keys(value).sort()) {
    if (whole && ['apiVersion', 'kind', 'metadata'].includes(field)) continue;
    const at = path ? `${path}.${field}` : field;
    const child = fieldSchema(schema, field);
    if (child) out[field] = prune(value[field], child, at, unknown);
    else if (schema['x-kubernetes-preserve-unknown-fields']) out[field] = value[field];
    else unknown.push(at);
  }
  return out;
}

/** Returns the value without unknown fields, and appends their paths to `unknown`. */
function prune(value: Json, schema: StructuralSchema, path: string, unknown: string[], isRoot = false): Json {
  if (Array.isArray(value)) {
    const { items } = schema;
    return items ? value.map((item, i) => prune(item, items, `${path}[${i}]`, unknown)) : value;
  }
  return isObject(value) ? pruneObject(value, schema, path, unknown, isRoot) : value;
}

/** Returns a value without the fields that its schema does not define. */
export const pruneUnknownFields = (value: Json, schema: StructuralSchema): Json => prune(value, schema, '', []);

/** Decodes and prunes a custom resource sent by a client. Throws DecodeError for malformed metadata. */
export function decodeCustomResource(value: Json, schema: StructuralSchema): { value: Json; strict: string[] } {
  const unknown: string[] = [];
  const read = prune(value, schema, '', unknown, true);
  return { value: read, strict: unknown.sort().map((path) => `unknown field ${JSON.stringify(path)}`) };
}

/** Applies the schema's defaults in place. A null in a non-nullable field counts as unset. */
export function applyCustomDefaults(value: Json, schema: StructuralSchema): void {
  if (Array.isArray(value)) {
    const { items } = schema;
    if (items) for (const item of value) applyCustomDefaults(item, items);
    return;
  }
  if (!isObject(value)) return;
  for (const [field, child] of Object.entries(schema.properties ?? {})) {
    if (child.default === undefined) continue;
    if (!Object.hasOwn(value, field) || (value[field] === null && !child.nullable))
      value[field] = deepCopy(child.default as Json);
  }
  for (const field of Object.keys(value)) {
    const child = fieldSchema(schema, field);
    if (!child) continue;
    if (value[field] === null && !child.nullable && schema.additionalProperties !== true) delete value[field];
    else applyCustomDefaults(value[field], child);
  }
}

/** Returns the key that identifies an item in a list of type set or map. */
export function itemKey(schema: StructuralSchema, item: Json): Json {
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  return schema['x-kubernetes-list-type'] === 'map' ? Object.fromEntries(keys.map((key) => [key, item?.[key]])) : item;
}

/** Returns the item with the same key in the old list. Only for lists of type map. */
export function findOldItem(schema: StructuralSchema, item: Json, old: Json): Json {
  if (schema['x-kubernetes-list-type'] !== 'map' || !Array.isArray(old)) return undefined;
  const key = itemKey(schema, item);
  return old.find((before) => deepEqual(itemKey(schema, before), key));
}

/** Calls `validate` for each item of a list or field of an object that has a schema, and joins the errors. */
export function validateChildren(
  path: string,
  value: Json,
  schema: StructuralSchema,
  validate: (path: string, value: Json, schema: StructuralSchema) => FieldError[],
): FieldError[] {
  if (Array.isArray(value)) {
    const { items } = schema;
    return items ? value.flatMap((item, i) => validate(`${path}[${i}]`, item, items)) : [];
  }
  if (!isObject(value)) return [];
  return Object.keys(value)
    .sort()
    .flatMap((field) => {
      const child = fieldSchema(schema, field);
      const propertyPath = path ? `${path}.${field}` : field;
      const at = getOwn(schema.properties, field) ? propertyPath : `${path}[${field}]`;
      return child ? validate(at, value[field], child) : [];
    });
}
