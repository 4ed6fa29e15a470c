// Decodes a request body into an API object: checks types with Go's error messages, reports and drops unknown fields,
// applies Go's omitempty, and fills in schema defaults.
import { fromBase64 } from '#lib/go/goBase64.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { isIntegerValue } from '#lib/go/int64.ts';
import { validateRfc3339 } from '#lib/go/rfc3339.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { parseQuantity } from '../apimachinery/quantity.ts';
import {
  goElementType,
  goTypeName,
  type OpenApiSchema,
  type ResolvedSchema,
  resolveSchemaForValue,
  resolveSchemaRef,
  shortTypeName,
  specialTypeNames,
} from './schema.ts';
import { type StructField, structTypeOf } from './structFields.ts';

/** Thrown with Go's error message when a value does not match its field's type. */
export class DecodeError extends Error {}

export interface DecodeResult {
  value: Json;
  /** Strict decoding errors such as `unknown field "spec.replica"`, sorted by field name. */
  strict: string[];
}

interface DecodePosition {
  parent: DecodePosition | undefined;
  /** The field name, map key or list index within the parent. At the root, the Go path of the decoded value. */
  step: string | number;
  isMapKey: boolean;
  /** The struct that the field belongs to, for example `Container`. */
  struct: string;
  /** The field's Go type name, if it cannot be derived from the schema. */
  declared: string | undefined;
}

const joinPath = (path: string, field: string): string => (path ? `${path}.${field}` : field);

/** Returns the path used in strict decoding errors, for example `spec.containers[0]`. */
function pathOf({ parent, step }: DecodePosition): string {
  if (!parent) return '';
  return typeof step === 'number' ? `${pathOf(parent)}[${step}]` : joinPath(pathOf(parent), step);
}

/** Returns the path used in Go's errors, which has no indexes or map keys, for example `spec.containers`. */
function goPathOf({ parent, step, isMapKey }: DecodePosition): string {
  if (!parent) return String(step);
  return typeof step === 'number' || isMapKey ? goPathOf(parent) : joinPath(goPathOf(parent), step);
}

function goType(schema: OpenApiSchema): string {
  const { name, schema: type } = resolveSchemaRef(schema);
  if (
    name === specialTypeNames.quantity ||
    name === specialTypeNames.intOrString ||
    name === specialTypeNames.time ||
    name === specialTypeNames.microTime
  )
    return goTypeName(name);

  if (type.type === 'array') return `[]${type.items ? goType(type.items) : 'interface {}'}`;
  if (type.additionalProperties) return `map[string]${goType(type.additionalProperties)}`;
  if (type.type === 'integer') return type.format ?? 'int64';
  if (type.type === 'boolean') return 'bool';
  if (type.type === 'number') return 'float64';
  if (type.type === 'string') return type.format === 'byte' ? '[]uint8' : 'string';

  return name ? goTypeName(name) : 'interface {}';
}

const mismatch = (value: Json, schema: OpenApiSchema, at: DecodePosition, subject = jsonKind(value)): DecodeError =>
  new DecodeError(
    `json: cannot unmarshal ${subject} into Go struct field ${at.struct}.${goPathOf(at)} of type ${at.declared ?? goType(schema)}`,
  );

const ranges: Record<string, [bigint, bigint]> = {
  int32: [-(2n ** 31n), 2n ** 31n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
};

function decodeScalar(value: Json, schema: OpenApiSchema, type: OpenApiSchema, at: DecodePosition): Json {
  const kind = jsonKind(value);
  if (type.type === 'string') {
    if (kind !== 'string') throw mismatch(value, schema, at);
    return type.format === 'byte' ? fromBase64(value).toString('base64') : value;
  }
  if (type.type === 'boolean') {
    if (kind !== 'bool') throw mismatch(value, schema, at);
    return value;
  }
  if (type.type === 'integer' || type.type === 'number') {
    if (kind !== 'number') throw mismatch(value, schema, at);
    if (type.type === 'integer') checkInteger(value, schema, type.format ?? 'int64', at);
  }
  return value;
}

function checkInteger(value: number | bigint, schema: OpenApiSchema, format: string, at: DecodePosition): void {
  if (typeof value === 'number' && (value | 0) === value) return;
  const [low, high] = ranges[format] ?? (ranges.int64 as [bigint, bigint]);
  if (!isIntegerValue(value) || BigInt(value) < low || BigInt(value) > high)
    throw mismatch(value, schema, at, `number ${value}`);
}

function decodeSpecial(
  name: string | undefined,
  value: Json,
  _schema: OpenApiSchema,
  at: DecodePosition,
): { value: Json } | undefined {
  if (name === specialTypeNames.quantity) {
    if (jsonKind(value) !== 'string' && jsonKind(value) !== 'number')
      throw new DecodeError(
        "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
      );
    return { value: parseQuantity(value).toString() };
  }
  if (name === specialTypeNames.intOrString) {
    if (jsonKind(value) === 'number') checkInteger(value, { type: 'integer', format: 'int32' }, 'int32', at);
    else if (jsonKind(value) !== 'string') throw mismatch(value, { type: 'integer', format: 'int32' }, at);
    return { value };
  }
  if (name === specialTypeNames.time || name === specialTypeNames.microTime) {
    if (jsonKind(value) !== 'string') throw mismatch(value, { type: 'string' }, at);
    const problem = validateRfc3339(value);
    if (problem) throw new DecodeError(problem);
    return { value };
  }
  return undefined;
}

/** Whether Go omits the value when it serializes the object. */
function isOmitted(value: Json, field: StructField): boolean {
  if (value === null) return true;
  if (field.isAlwaysSerialized) return false;
  if (Array.isArray(value)) return value.length === 0;
  if (typeof value === 'object') return field.isMap && Object.keys(value).length === 0;
  return (value === '' || value === 0 || value === false) && field.omitsZero;
}

function decodeStruct(value: Json, node: ResolvedSchema, at: DecodePosition, strict: string[]): Json {
  const type = structTypeOf(node);
  const struct = type.shortName ?? at.struct;
  const out: Record<string, Json> = {};
  for (const { name, field } of type.layoutOf(value)) {
    const given = value[name];
    if (!field) {
      if (type.isOpen) out[name] = deepCopy(given);
      else strict.push(`unknown field ${JSON.stringify(joinPath(pathOf(at), name))}`);
      continue;
    }
    const decoded =
      field.isPlainString && typeof given === 'string'
        ? given
        : decodeValue(
            given,
            field.schema,
            { parent: at, step: name, isMapKey: false, struct, declared: field.goType },
            strict,
          );
    if (!isOmitted(decoded, field)) out[name] = decoded;
  }
  return out;
}

/** Returns the Go zero value that replaces a null list item or map value. */
function zeroOf(schema: OpenApiSchema): Json {
  const { name, schema: type } = resolveSchemaRef(schema);
  if (name === specialTypeNames.quantity) return '0';
  if (name === specialTypeNames.time || name === specialTypeNames.microTime) return null;
  if (name === specialTypeNames.intOrString) return 0;
  if (type.type === 'object') return type.additionalProperties ? null : {};
  const zeros: Readonly<Record<string, Json>> = { string: '', integer: 0, number: 0, boolean: false };
  return zeros[type.type ?? ''] ?? null;
}

function decodeMap(value: Json, schema: OpenApiSchema, at: DecodePosition, strict: string[]): Json {
  const out: Record<string, Json> = {};
  for (const key of Object.keys(value).sort()) {
    const decoded = decodeValue(
      value[key] ?? zeroOf(schema),
      schema,
      { parent: at, step: key, isMapKey: true, struct: at.struct, declared: undefined },
      strict,
    );
    // Quantities in a ResourceList are rounded to thousandths, unlike those in other maps (upstream:
    // SetDefaults_ResourceList).
    out[key] = at.declared === 'v1.ResourceList' ? parseQuantity(decoded).inMillis().toString() : decoded;
  }
  return out;
}

function decodeValue(value: Json, schema: OpenApiSchema, at: DecodePosition, strict: string[]): Json {
  if (value === null || value === undefined) return null;
  const node = resolveSchemaForValue(value, schema);
  const done = node.name && decodeSpecial(node.name, value, schema, at);
  if (done) return done.value;

  const { type, items, additionalProperties } = node.schema;
  if (type === 'array') {
    if (!Array.isArray(value)) throw mismatch(value, schema, at);
    return items
      ? value.map((item, i) =>
          decodeValue(
            item ?? zeroOf(items),
            items,
            { parent: at, step: i, isMapKey: false, struct: at.struct, declared: goElementType(at.declared) },
            strict,
          ),
        )
      : deepCopy(value);
  }

  if (type === 'object') {
    if (jsonKind(value) !== 'object') throw mismatch(value, schema, at);
    // A schema nested in a schema has a custom decoder, which does not report unknown fields.
    const strictErrors = node.schema === resolveSchemaRef(schema).schema ? strict : [];
    return additionalProperties
      ? decodeMap(value, additionalProperties, at, strictErrors)
      : decodeStruct(value, node, at, strictErrors);
  }

  return type ? decodeScalar(value, schema, node.schema, at) : deepCopy(value);
}

/** Decodes a JSON value as the named type, located at `goPath` within an object, into a copy. Throws DecodeError. */
export function decode(value: Json, typeName: string, schema: OpenApiSchema, goPath = ''): DecodeResult {
  const strict: string[] = [];
  const decoded = decodeStruct(
    value,
    { name: typeName, schema },
    { parent: undefined, step: goPath, isMapKey: false, struct: shortTypeName(typeName), declared: undefined },
    strict,
  );
  return { value: decoded, strict };
}

/** Applies the schema's defaults in place, including the zero values that Go always serializes. */
export function applySchemaDefaults(value: Json, schema: OpenApiSchema, typeName?: string): void {
  if (value === null || typeof value !== 'object') return;
  const { name = typeName, schema: type } = resolveSchemaRef(schema);
  if (Array.isArray(value)) {
    if (type.items) for (const item of value) applySchemaDefaults(item, type.items);
    return;
  }

  if (type.additionalProperties) {
    for (const key in value) applySchemaDefaults(value[key], type.additionalProperties);
    return;
  }

  const struct = structTypeOf({ name, schema: type });
  for (const field of struct.nullFields) value[field] ??= null;
  for (const { field, fallback } of struct.defaults) if (value[field] === undefined) value[field] = deepCopy(fallback);
  for (const field in value) {
    const child = typeof value[field] === 'object' ? struct.field(field) : undefined;
    if (child) applySchemaDefaults(value[field], child.schema);
  }
}
