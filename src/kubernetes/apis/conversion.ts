// Simulates the errors of the API server's conversion from maps to Go structs for strategic merge patches. Field paths
// are not tracked because upstream's messages omit them.
import { findErrorMessage } from '#lib/errors.ts';
import { isIntegerValue } from '#lib/go/int64.ts';
import type { Json } from '#lib/json.ts';
import { parseQuantity } from '../apimachinery/quantity.ts';
import { declaredGoType, goElementType, type OpenApiSchema, resolveSchemaRef, specialTypeNames } from './schema.ts';

/** Returns the Go reflection kind of a decoded JSON value. */
function goKind(value: Json): string {
  if (Array.isArray(value)) return 'slice';
  if (typeof value === 'object') return 'map';
  if (typeof value === 'number' || typeof value === 'bigint') return isIntegerValue(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

const jsonNames: Readonly<Record<string, string>> = {
  slice: 'array',
  map: 'object',
  int64: 'number',
  float64: 'number',
};
const cannotUnmarshal = (value: Json, type: string): string =>
  `json: cannot unmarshal ${jsonNames[goKind(value)] ?? goKind(value)} into Go value of type ${type}`;

/**
 * Checks types with a custom unmarshaler. Returns undefined for other types; otherwise `fault` holds the error, if any.
 */
function checkCustomUnmarshal(name: string | undefined, value: Json): { fault: string | undefined } | undefined {
  const kind = goKind(value);
  if (name === specialTypeNames.quantity) return { fault: findErrorMessage(() => parseQuantity(value)) };
  if (name === specialTypeNames.intOrString)
    return { fault: kind === 'string' || kind === 'int64' ? undefined : cannotUnmarshal(value, 'int32') };
  if (name === specialTypeNames.time || name === specialTypeNames.microTime)
    return { fault: kind === 'string' ? undefined : cannotUnmarshal(value, 'string') };
  return undefined;
}

function scalarError(value: Json, type: OpenApiSchema, declared: string | undefined): string | undefined {
  const kind = goKind(value);
  const isNumber = kind === 'int64' || kind === 'float64';
  if (type.type === 'integer') {
    const expected = type.format ?? 'int64';
    if (!isNumber) return `unrecognized type: ${expected}`;
    return kind === 'int64' ? undefined : `cannot convert float64 to ${expected}`;
  }

  if (type.type === 'number') return isNumber ? undefined : 'unrecognized type: float64';
  if (type.type === 'boolean') return kind === 'bool' ? undefined : 'unrecognized type: bool';
  if (type.type !== 'string' || kind === 'string') return undefined;
  if (type.format === 'byte') return kind === 'slice' ? undefined : `cannot restore slice from ${kind}`;

  // Go can convert an integer to a string, but the JSON conversion rejects it.
  return kind === 'int64' ? `cannot convert int64 to ${declared ?? 'string'}` : 'unrecognized type: string';
}

/** Returns the error from converting a value to the schema's Go type, or undefined if it converts. */
export function findConversionError(value: Json, schema: OpenApiSchema, declared?: string): string | undefined {
  if (value === null || value === undefined) return undefined;
  const { name, schema: type } = resolveSchemaRef(schema);
  const own = checkCustomUnmarshal(name, value);
  if (own) return own.fault;

  const kind = goKind(value);
  if (type.type === 'array')
    return kind === 'slice'
      ? firstError(value.map((item: Json) => [item, type.items, goElementType(declared)]))
      : `cannot restore slice from ${kind}`;

  if (type.type !== 'object') return scalarError(value, type, declared);
  const { additionalProperties, properties } = type;
  if (additionalProperties)
    return kind === 'map'
      ? firstError(Object.keys(value).map((key) => [value[key], additionalProperties]))
      : `cannot restore map from ${kind}`;

  if (!properties) return undefined;
  return kind === 'map'
    ? firstError(Object.keys(properties).map((field) => [value[field], properties[field], declaredGoType(name, field)]))
    : `cannot restore struct from: ${kind}`;
}

function firstError(
  parts: readonly (readonly [value: Json, schema: OpenApiSchema | undefined, declared?: string | undefined])[],
): string | undefined {
  for (const [value, schema, declared] of parts) {
    const fault = schema && findConversionError(value, schema, declared);
    if (fault) return fault;
  }
  return undefined;
}
