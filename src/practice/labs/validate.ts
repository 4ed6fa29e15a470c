// Validates a value against a JSON Schema and reports every error with its path.
import { getOwn, isObject, type Json } from '#lib/json.ts';
import type { JsonSchema } from './checks/kind.ts';

export type SchemaValuePath = readonly (string | number)[];

export interface SchemaViolation {
  path: SchemaValuePath;
  message: string;
  /** The error refers to the key at the end of the path, not to its value. */
  key?: true;
}

const isOfType: Readonly<Record<NonNullable<JsonSchema['type']>, (value: Json) => boolean>> = {
  object: isObject,
  array: Array.isArray,
  string: (value) => typeof value === 'string',
  integer: Number.isInteger,
  number: Number.isFinite,
  boolean: (value) => typeof value === 'boolean',
};

const article = (type: string): string => `${/^[aio]/.test(type) ? 'an' : 'a'} ${type}`;

export function validateAgainstSchema(schema: JsonSchema, value: Json, path: SchemaValuePath = []): SchemaViolation[] {
  const { type, anyOf } = schema;
  if (anyOf) {
    const match = anyOf.find((option) => option.type !== undefined && isOfType[option.type](value));
    return match
      ? validateAgainstSchema(match, value, path)
      : [{ path, message: `must be ${anyOf.map((option) => article(String(option.type))).join(' or ')}` }];
  }
  if (type !== undefined && !isOfType[type](value)) return [{ path, message: `must be ${article(type)}` }];
  const own = validateConstraints(schema, value);
  if (own !== undefined) return [{ path, message: own }];
  if (Array.isArray(value))
    return value.flatMap((item, i) => (schema.items ? validateAgainstSchema(schema.items, item, [...path, i]) : []));
  return isObject(value) ? validateProperties(schema, value, path) : [];
}

function validateConstraints(schema: JsonSchema, value: Json): string | undefined {
  if (schema.enum && !schema.enum.includes(value)) return `must be one of ${schema.enum.join(', ')}`;
  if (typeof value === 'number') {
    if (schema.minimum !== undefined && value < schema.minimum) return `must be at least ${schema.minimum}`;
    if (schema.maximum !== undefined && value > schema.maximum) return `must be at most ${schema.maximum}`;
  }
  if (typeof value === 'string') {
    if (value.trim().length < (schema.minLength ?? 0)) return 'must not be empty';
    if (schema.pattern !== undefined && !new RegExp(schema.pattern).test(value))
      return `must match ${schema.pattern}${schema.description ? ` (${schema.description})` : ''}`;
  }
  const { minItems = 0 } = schema;
  if (!Array.isArray(value) || value.length >= minItems) return undefined;
  return minItems === 1 ? 'must not be empty' : `must have at least ${minItems} entries`;
}

function validateProperties(
  { properties = {}, required = [], additionalProperties = true }: JsonSchema,
  value: Json,
  path: SchemaValuePath,
): SchemaViolation[] {
  const missing: SchemaViolation[] = required
    .filter((key) => value[key] === undefined)
    .map((key) => ({ path, message: `${key} is missing` }));
  const inside = Object.keys(value).flatMap((key): SchemaViolation[] => {
    const schema = getOwn(properties, key) ?? additionalProperties;
    if (schema === false) return [{ path: [...path, key], message: `unknown field ${key}`, key: true }];
    if (schema === true) return [];
    return validateAgainstSchema(schema, value[key], [...path, key]);
  });
  return [...missing, ...inside];
}
