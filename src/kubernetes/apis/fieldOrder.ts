// Orders object keys as Go serializes them: struct fields in declaration order, map keys sorted. Objects without a
// known type, such as custom resources, are treated as maps.
import { byCodePoint } from '#lib/go/goFormat.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { newestRelease } from '#releases/index.ts';
import { isObjectList } from '../apimachinery/object.ts';
import orders from './facts/fieldOrder.json' with { type: 'json' };
import {
  getSchemaByName,
  type OpenApiSchema,
  referenceTo,
  resolveSchemaForValue,
  specialTypeNames,
  typeOfKind,
} from './schema.ts';
import { withTypeChanges } from './typeChanges.ts';

const fieldOrderCache = new Map<string, readonly string[] | undefined>();

/** Cached because it is called for every object in every list. */
function fieldsOf(type: string): readonly string[] | undefined {
  return fieldOrderCache.getOrInsertComputed(type, () =>
    withTypeChanges((orders as unknown as Record<string, string>)[type], type, 'fieldOrder')?.split(' '),
  );
}

/** API groups with kinds that are Go structs but are missing from the OpenAPI document. */
const groupsWithoutSchema = new Set(['', 'meta.k8s.io', 'apidiscovery.k8s.io', 'metrics.k8s.io']);

/** Returns the value's keys in the field order of the named type, with unknown keys last. */
function namesOf(value: Json, name: string | undefined): string[] {
  const sorted = Object.keys(value).sort(byCodePoint);
  const fields = name === undefined ? undefined : fieldsOf(name);
  return fields
    ? [...fields.filter((field) => field in value), ...sorted.filter((field) => !fields.includes(field))]
    : sorted;
}

function orderFields(value: Json, schema: OpenApiSchema): Json {
  if (value === null || typeof value !== 'object') return value;
  const { name, schema: type } = resolveSchemaForValue(value, schema);
  if (name === specialTypeNames.fields) return value;
  if (Array.isArray(value)) return value.map((item) => orderFields(item, type.items ?? {}));
  return Object.fromEntries(
    namesOf(value, name).map((field) => [
      field,
      orderFields(value[field], getOwn(type.properties, field) ?? type.additionalProperties ?? {}),
    ]),
  );
}

function typeOf({ apiVersion, kind = '' }: Json): { group: string; type: string | undefined } {
  const [group = '', version = ''] = String(apiVersion).includes('/')
    ? String(apiVersion).split('/')
    : ['', String(apiVersion)];
  const type = typeOfKind(group, version, kind, newestRelease);
  return { group, type: type !== undefined && getSchemaByName(type, newestRelease) ? type : undefined };
}

/**
 * Orders a struct that has no schema: kind, apiVersion and metadata first, then the other fields in insertion order.
 */
function orderSchemalessStruct({ kind, apiVersion, metadata, ...rest }: Json): Json {
  const head = { ...(kind === undefined ? {} : { kind }), ...(apiVersion === undefined ? {} : { apiVersion }) };
  return {
    ...head,
    ...(metadata === undefined ? {} : { metadata: orderFields(metadata, { $ref: specialTypeNames.objectMeta }) }),
    ...rest,
  };
}

/** Returns a copy of the object with its fields in Go serialization order. */
export function inFieldOrder(object: Json): Json {
  if (object === null || typeof object !== 'object' || object.apiVersion === undefined) return object;
  const { group, type } = typeOf(object);
  if (type !== undefined) return orderFields(object, referenceTo(type, newestRelease));
  return groupsWithoutSchema.has(group) ? orderSchemalessStruct(object) : orderFields(object, {});
}

const withoutKind = ({ kind: _, apiVersion: __, ...item }: Json): Json => item;

/** Returns the object as the API server serializes it. The items of a typed list omit kind and apiVersion. */
export function toWireFormat(object: Json): Json {
  if (!isObjectList(object) || object.apiVersion === undefined) return inFieldOrder(object);
  const { group, type } = typeOf(object);
  if (type !== undefined)
    return orderFields({ ...object, items: object.items.map(withoutKind) }, referenceTo(type, newestRelease));
  if (!groupsWithoutSchema.has(group))
    return orderFields({ ...object, metadata: { continue: '', ...object.metadata } }, {});
  const isOfMetadata = object.kind === 'PartialObjectMetadataList';
  return orderSchemalessStruct({
    ...object,
    items: object.items.map((item: Json) => orderSchemalessStruct(isOfMetadata ? item : withoutKind(item))),
  });
}
