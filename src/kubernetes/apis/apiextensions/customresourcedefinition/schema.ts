// Validates the schema of a CRD version: its structure, its defaults and its other OpenAPI fields.

import type { Json } from '#lib/json.ts';
import { type FieldError, type FieldPath, forbiddenField, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import { defaultErrors } from './defaults.ts';
import { openApiErrors } from './openapi.ts';
import { structuralErrors } from './structure.ts';

/** The fields allowed at the schema root when the status subresource is enabled, by their Go names. */
const allowedRootFields = [
  'Description',
  'Type',
  'Format',
  'Title',
  'Maximum',
  'ExclusiveMaximum',
  'Minimum',
  'ExclusiveMinimum',
  'MaxLength',
  'MinLength',
  'Pattern',
  'MaxItems',
  'MinItems',
  'UniqueItems',
  'MultipleOf',
  'Required',
  'Items',
  'Properties',
  'ExternalDocs',
  'Example',
  'XPreserveUnknownFields',
  'XValidations',
];
const goNames: Readonly<Record<string, string>> = {
  'x-kubernetes-preserve-unknown-fields': 'XPreserveUnknownFields',
  'x-kubernetes-validations': 'XValidations',
};
const goName = (field: string): string => goNames[field] ?? field.charAt(0).toUpperCase() + field.slice(1);

function statusErrors(at: FieldPath, schema: Json): FieldError[] {
  if (schema.type && schema.type !== 'object')
    return [
      invalidValue(
        at.child('type'),
        schema.type,
        'only "object" is allowed as the type at the root of the schema if the status subresource is enabled',
      ),
    ];
  const hasInvalidField = Object.keys(schema).some(
    (field) => schema[field] !== undefined && schema[field] !== false && !allowedRootFields.includes(goName(field)),
  );
  return hasInvalidField
    ? [
        invalidValue(
          at,
          schema,
          `only [${allowedRootFields.join(' ')}] fields are allowed at the root of the schema if the status subresource is enabled`,
        ),
      ]
    : [];
}

export function schemaErrors(at: FieldPath, schema: Json, status: boolean): FieldError[] {
  if (!schema) return [];
  const errors = status ? statusErrors(at, schema) : [];
  if (schema.nullable) errors.push(forbiddenField(at.child('nullable'), 'nullable cannot be true at the root'));
  const structure = structuralErrors(at, schema);
  const own = structure.length > 0 ? structure : defaultErrors(at, schema);
  return [...errors, ...own, ...openApiErrors(at, schema, own.length === 0)];
}
