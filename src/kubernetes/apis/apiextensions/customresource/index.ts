// Validates a custom resource in the API server's order: schema, scale, embedded objects, lists, CEL rules.

import { isIntegerValue } from '#lib/go/int64.ts';
import type { Json } from '#lib/json.ts';
import { getAtPath } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { type FieldError, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import { embeddedErrors } from './embedded.ts';
import { evaluateSchemaRules, hasRules, type RuleValidationResult } from './rules.ts';
import type { StructuralSchema } from './structural.ts';
import { duplicateErrors, type SchemaError, schemaErrors } from './validation.ts';

/** Error types that skip the CEL rules, which would otherwise run on missing or malformed data. */
const blocking = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);
const unchecked =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';
const maxReplicas = 2 ** 31 - 1;

interface CustomResourceScalePaths {
  specReplicasPath?: string;
  statusReplicasPath?: string;
  labelSelectorPath?: string;
}

const goTypes: Readonly<Record<string, string>> = {
  string: 'string',
  boolean: 'bool',
  number: 'float64',
  object: 'map[string]interface {}',
};
const goType = (value: Json): string =>
  value === null ? '<nil>' : Array.isArray(value) ? '[]interface {}' : (goTypes[typeof value] ?? typeof value);

function replicasErrors(object: Json, path: string | undefined): FieldError[] {
  if (!path) return [];
  const plain = path.replace(/^\./, '');
  const value = getAtPath(object, plain.split('.'));
  if (value === undefined) return [];
  if (!isIntegerValue(value)) {
    return [
      invalidValue(
        path,
        0,
        `.${plain} accessor error: ${typeof value === 'object' ? JSON.stringify(value) : value} is of the type ${goType(value)}, expected int64`,
      ),
    ];
  }
  if (value < 0) return [invalidValue(path, value, 'should be a non-negative integer')];
  return value > maxReplicas ? [invalidValue(path, value, `should be less than or equal to ${maxReplicas}`)] : [];
}

export interface CustomSchema {
  schema: StructuralSchema;
  scale?: CustomResourceScalePaths | undefined;
  release: Release;
}

const wordErrors = (errors: readonly SchemaError[], { release }: CustomSchema): FieldError[] =>
  errors.map(({ specific, ...error }) => (specific && release.features.crdReportsTooFew ? specific : error));

/** Runs the checks that follow every schema validation: embedded objects, list duplicates and CEL rules. */
function validateAfterSchema(
  object: Json,
  { schema }: CustomSchema,
  old: Json,
  errors: FieldError[],
): RuleValidationResult {
  errors.push(...embeddedErrors('', object, schema));
  if (old === undefined || duplicateErrors('', old, schema).length === 0)
    errors.push(...duplicateErrors('', object, schema));
  if (!hasRules(schema)) return { errors, warnings: [] };
  if (errors.some(({ type }) => blocking.has(type)))
    return { errors: [...errors, invalidValue('<nil>', null, unchecked)], warnings: [] };
  const found = evaluateSchemaRules('', object, schema, old);
  return { errors: [...errors, ...found.errors], warnings: found.warnings };
}

export function validateCustomResource(object: Json, custom: CustomSchema, old: Json): RuleValidationResult {
  const { schema, scale } = custom;
  const errors = [
    ...wordErrors(schemaErrors('', object, schema, old), custom),
    ...replicasErrors(object, scale?.specReplicasPath),
    ...replicasErrors(object, scale?.statusReplicasPath),
  ];
  return validateAfterSchema(object, custom, old, errors);
}

/** Validates a status update against the status subschema, whose field paths are relative to `status`. */
export function validateCustomResourceStatus(object: Json, custom: CustomSchema, old: Json): RuleValidationResult {
  const status = custom.schema.properties?.status;
  const inner = status && object.status !== undefined ? schemaErrors('', object.status, status, old?.status) : [];
  const errors = wordErrors(inner, custom).map((error) =>
    error.field === '<nil>'
      ? { ...error, field: 'status' }
      : { ...error, field: error.field ? `status.${error.field}` : 'status' },
  );
  return validateAfterSchema(object, custom, old, [
    ...errors,
    ...replicasErrors(object, custom.scale?.statusReplicasPath),
  ]);
}
