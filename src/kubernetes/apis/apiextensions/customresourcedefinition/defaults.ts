// Validates the defaults in a CRD schema against that schema.

import { deepEqual, isObject, type Json } from '#lib/json.ts';
import { type FieldError, type FieldPath, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import { embeddedErrors } from '../customresource/embedded.ts';
import { evaluateSchemaRules } from '../customresource/rules.ts';
import { pruneUnknownFields } from '../customresource/structural.ts';
import { schemaErrors } from '../customresource/validation.ts';

/** Prefixes the field paths of errors with the path of the default value. */
const prefixErrorPaths = (at: FieldPath, errors: readonly FieldError[]): FieldError[] =>
  errors.map((error) => {
    if (error.field === '<nil>' || error.field === '') return { ...error, field: String(at) };
    return { ...error, field: error.field.startsWith('[') ? `${at}${error.field}` : `${at}.${error.field}` };
  });

function valueErrors(at: FieldPath, schema: Json): FieldError[] {
  const value = schema.default;
  const errors = deepEqual(pruneUnknownFields(value, schema), value)
    ? []
    : [invalidValue(at, value, 'must not have unknown fields')];
  const embedded = prefixErrorPaths(at, embeddedErrors('', value, schema));
  if (embedded.length > 0) return [...errors, ...embedded];
  const wrong = prefixErrorPaths(at, schemaErrors('', value, schema, undefined));
  return [
    ...errors,
    ...(wrong.length > 0 ? wrong : prefixErrorPaths(at, evaluateSchemaRules('', value, schema, undefined).errors)),
  ];
}

/** Validates all defaults in a schema. Defaults are not allowed under additionalProperties, so it is skipped. */
export function defaultErrors(at: FieldPath, schema: Json): FieldError[] {
  if (!isObject(schema)) return [];
  const own = schema.default === undefined || schema.default === null ? [] : valueErrors(at.child('default'), schema);
  const properties = Object.keys(schema.properties ?? {}).sort();
  return [
    ...own,
    ...defaultErrors(at.child('items'), schema.items),
    ...properties.flatMap((name) => defaultErrors(at.child('properties').key(name), schema.properties[name])),
  ];
}
