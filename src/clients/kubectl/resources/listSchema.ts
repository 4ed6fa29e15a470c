// Client-side validation of a List. It can hold any kinds and the server never validates it as a whole, so kubectl
// checks its items against the OpenAPI schema before sending any. Mirrors kubectl/pkg/validation.
import { splitGroupVersion } from '#kubernetes/apis/resources.ts';
import {
  getSchemaByName,
  type OpenApiSchema,
  resolveSchemaRef,
  specialTypeNames,
  typeOfKind,
} from '#kubernetes/apis/schema.ts';
import { isIntegerValue } from '#lib/go/int64.ts';
import { isObject, type Json } from '#lib/json.ts';
import { kindErrors } from './checks.ts';

interface ValidationPath {
  /** The path in the object, such as `Pod.spec.containers[0]`. */
  at: string;
  /** The path in the OpenAPI document, such as `io.k8s.api.core.v1.PodSpec.containers`. */
  type: string;
}

function typeOfValue(value: Json): string {
  if (Array.isArray(value)) return 'array';
  if (isIntegerValue(value)) return 'integer';
  return typeof value === 'object' ? 'map' : typeof value;
}

/** String fields accept any scalar, and integer fields accept any number. */
const isCompatibleType = (given: string, expected: string): boolean =>
  given === expected ||
  (expected === 'string' && given !== 'map' && given !== 'array') ||
  (expected === 'integer' && given === 'number') ||
  (expected === 'number' && given === 'integer');

const formatError = ({ at }: ValidationPath, reason: string): string => `ValidationError(${at}): ${reason}`;

const stringTypes: readonly string[] = [
  specialTypeNames.quantity,
  specialTypeNames.intOrString,
  specialTypeNames.time,
  specialTypeNames.microTime,
];

function valueErrors(value: Json, schema: OpenApiSchema, location: ValidationPath): string[] {
  const { name, schema: type } = resolveSchemaRef(schema);
  const where = name ? { ...location, type: name } : location;
  const expected = name && stringTypes.includes(name) ? 'string' : type.type === 'object' ? 'map' : type.type;
  if (expected === undefined) return [];

  const given = typeOfValue(value);
  if (!isCompatibleType(given, expected))
    return [formatError(where, `invalid type for ${where.type}: got "${given}", expected "${expected}"`)];
  if (Array.isArray(value))
    return value.flatMap((item, i) => itemErrors(item, type.items ?? {}, { ...where, at: `${where.at}[${i}]` }));
  if (!isObject(value)) return [];
  if (type.properties) return structErrors(value, type, where);

  return Object.keys(value)
    .sort()
    .flatMap((key) =>
      value[key] === null
        ? [`unknown object type "nil" in ${where.at}.${key}`]
        : valueErrors(value[key], type.additionalProperties ?? {}, { ...where, at: `${where.at}.${key}` }),
    );
}

const itemErrors = (item: Json, schema: OpenApiSchema, location: ValidationPath): string[] =>
  item === null
    ? [formatError(location, `unknown object type "nil" in ${location.at}`)]
    : valueErrors(item, schema, location);

function structErrors(
  value: Json,
  { properties = {}, required = [] }: OpenApiSchema,
  location: ValidationPath,
): string[] {
  const ofFields = Object.keys(value)
    .sort()
    .filter((field) => value[field] !== null)
    .flatMap((field) => {
      const schema = properties[field];
      if (!schema) return [formatError(location, `unknown field "${field}" in ${location.type}`)];
      return valueErrors(value[field], schema, { at: `${location.at}.${field}`, type: `${location.type}.${field}` });
    });
  const missing = required.filter((field) => value[field] === undefined || value[field] === null);
  return [
    ...ofFields,
    ...missing.map((field) => formatError(location, `missing required field "${field}" in ${location.type}`)),
  ];
}

/** Returns the validation errors of one item. Only built-in kinds are checked against a schema. */
function objectErrors(item: Json): string[] {
  const problems = kindErrors(item);
  if (problems.length > 0) return problems;
  const { group, version } = splitGroupVersion(item.apiVersion);
  const name = typeOfKind(group, version, item.kind);
  return name === undefined || !getSchemaByName(name)
    ? []
    : valueErrors(item, { $ref: name }, { at: item.kind, type: name });
}

export const isGenericList = (document: Json): boolean => document?.apiVersion === 'v1' && document.kind === 'List';

export const listErrors = ({ items }: Json): string[] =>
  Array.isArray(items) ? items.flatMap(objectErrors) : ['invalid object to validate'];
