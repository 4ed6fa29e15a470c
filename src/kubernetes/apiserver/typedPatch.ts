// Validates a server-side apply patch against its schema before it is merged, like typed values in
// structured-merge-diff.

import { goSyntax } from '#lib/go/goFormat.ts';
import { goText } from '#lib/go/goPrintf.ts';
import { getOwn, isObject, type Json } from '#lib/json.ts';
import { type OpenApiSchema, resolveSchemaRef, specialTypeNames } from '../apis/schema.ts';
import { formatPathElement, listItemPathElement } from './fieldSets.ts';

const goTypes: Readonly<Record<string, string>> = { string: 'string', boolean: 'bool' };
const typeOf = (value: Json): string =>
  goTypes[typeof value] ?? (Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}');
const isNumber = (value: Json): boolean => typeof value === 'number' || typeof value === 'bigint';

function validateScalar(value: Json, type: string | undefined): string | undefined {
  if (type === 'string' && typeof value !== 'string')
    return `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}`;
  if ((type === 'integer' || type === 'number') && !isNumber(value))
    return `expected numeric (int or float), got ${typeOf(value)}`;
  return type === 'boolean' && typeof value !== 'boolean' ? `expected boolean, got &{${goText(value)}}` : undefined;
}

/** Types that accept more than one JSON type. */
const multiTypeSchemas = new Set<string | undefined>([specialTypeNames.quantity, specialTypeNames.intOrString]);

const isOpen = (type: OpenApiSchema): boolean =>
  Boolean(type['x-kubernetes-preserve-unknown-fields'] || type['x-kubernetes-int-or-string'] || !type.type);

/** Formats a list item's element in the field path of an error. */
function formatItemPath(item: Json, i: number, schema: OpenApiSchema): string {
  const name = isObject(item) ? listItemPathElement(item, schema) : undefined;
  return name ? formatPathElement(name) : `[${i}]`;
}

/** Yields each schema violation, prefixed with its field path. */
function* validateValue(value: Json, schema: OpenApiSchema): Generator<string> {
  const { name, schema: type } = resolveSchemaRef(schema);
  if (value === null || value === undefined || multiTypeSchemas.has(name) || (isOpen(type) && !type.properties)) return;
  if (type.type === 'array') {
    if (!Array.isArray(value)) return yield `: expected list, got &{${goText(value)}}`;
    const seen = new Set<string>();
    for (const [i, item] of value.entries()) {
      const key = formatItemPath(item, i, schema);
      if (seen.has(key)) yield `: duplicate entries for key ${key}`;
      seen.add(key);
      for (const error of validateValue(item, type.items ?? {})) yield key + error;
    }
  } else if (type.type === 'object' || type.properties) {
    if (!isObject(value)) return yield `: expected map, got &{${goText(value)}}`;
    yield* validateFields(value, type);
  } else {
    const error = validateScalar(value, type.type);
    if (error) yield `: ${error}`;
  }
}

function* validateFields(value: Json, type: OpenApiSchema): Generator<string> {
  const isKnown = type.properties !== undefined && !type.additionalProperties && !isOpen(type);
  for (const key of Object.keys(value)) {
    const child =
      getOwn(type.properties, key) ?? (isObject(type.additionalProperties) ? type.additionalProperties : undefined);
    if (child) for (const error of validateValue(value[key], child)) yield `.${key}${error}`;
    else if (isKnown) yield `.${key}: field not declared in schema`;
  }
}

/** Returns all schema violations as one message, or undefined if the object is valid. */
export function validateTypedPatch(
  { apiVersion: _, kind: __, metadata: ___, ...body }: Json,
  schema: OpenApiSchema,
): string | undefined {
  const errors = [...validateValue(body, schema)];
  return errors.length > 1 ? `errors:\n${errors.map((error) => `  ${error}`).join('\n')}` : errors[0];
}
