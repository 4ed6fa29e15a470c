// Validates a value against its schema, with the messages of the API server's OpenAPI validator (kube-openapi's
// validate).

import { goRegexp } from '#lib/go/goRegexp.ts';
import { isIntegerValue } from '#lib/go/int64.ts';
import { deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  invalidValue,
  notSupported,
  required,
  tooFew,
  tooLong,
  tooMany,
  tooShort,
  typeInvalid,
} from '../../../apimachinery/fieldErrors.ts';
import { hasFormat, inRange } from './formats.ts';
import { fieldSchema, findOldItem, itemKey, type StructuralSchema, validateChildren } from './structural.ts';

/**
 * The errors and the number of passed checks. Among failing alternatives, the one with the most matches is reported.
 */
interface Result {
  errors: FieldError[];
  matches: number;
}

/** An error about a minimum. A release with `crdReportsTooFew` reports `specific` instead. */
export type SchemaError = FieldError & { specific?: FieldError };

const belowMinimum = (specific: FieldError, text: string): SchemaError => ({
  ...invalidValue(specific.field, specific.value, formatBodyMessage(specific.field, text)),
  specific,
});

const result = (errors: FieldError[] = [], matches = 1): Result => ({ errors, matches });

function merge(into: Result, ...others: readonly Result[]): Result {
  for (const { errors, matches } of others) {
    into.errors.push(...errors);
    into.matches += matches;
  }
  return into;
}

function typeOf(value: Json): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (isIntegerValue(value)) return 'integer';
  return typeof value;
}

const typesOf = (schema: StructuralSchema): string[] =>
  schema['x-kubernetes-int-or-string'] ? ['integer', 'string'] : schema.type ? [schema.type] : [];

const formatBodyMessage = (path: string, detail: string): string => `${path} in body ${detail}`;

function wrongType(path: string, expected: string, actual: string): Result {
  return result(
    [typeInvalid(path, actual, formatBodyMessage(path, `must be of type ${expected}: ${JSON.stringify(actual)}`))],
    0,
  );
}

function typeResult(path: string, value: Json, schema: StructuralSchema): Result {
  const types = typesOf(schema);
  const actual = typeOf(value);
  if (value === null)
    return types.length === 0 || schema.nullable ? result() : wrongType(path, types.join(','), actual);
  const isNumber = actual === 'integer' || actual === 'number';
  const fits = types.includes(actual) || (actual === 'integer' && types.includes('number'));
  if (schema.format && typeof value === 'string' && !types.includes('number') && !types.includes('integer'))
    return result();
  return types.length === 0 || fits || (isNumber && actual === 'integer' && types.includes('number'))
    ? result()
    : wrongType(path, types.join(','), actual);
}

/** Follows go-openapi: inverts factors below 1 and tolerates floating-point rounding errors. */
function isMultiple(value: number, factor: number): boolean {
  const times = factor < 1 ? (1 / factor) * value : value / factor;
  const whole = Math.trunc(times);
  return times === whole || Math.abs(times - whole) / (Math.abs(times) + Math.abs(whole)) < 1e-9;
}

function numberResult(path: string, value: number | bigint, schema: StructuralSchema): Result {
  const errors: FieldError[] = [];
  const wrong = (detail: string): number => errors.push(invalidValue(path, value, formatBodyMessage(path, detail)));
  const { multipleOf, maximum, minimum, type, format = '' } = schema;
  if ((type === 'integer' || type === 'number') && !inRange(value, format)) {
    errors.push(invalidValue('<nil>', '', `Checked value must be of type ${type} with format ${format} in ${path}`));
  }

  if (multipleOf !== undefined && !isMultiple(Number(value), multipleOf))
    wrong(`should be a multiple of ${multipleOf}`);
  if (minimum !== undefined && (schema.exclusiveMinimum ? value <= minimum : value < minimum))
    wrong(`should be greater than ${schema.exclusiveMinimum ? '' : 'or equal to '}${minimum}`);
  if (maximum !== undefined && (schema.exclusiveMaximum ? value >= maximum : value > maximum))
    wrong(`should be less than ${schema.exclusiveMaximum ? '' : 'or equal to '}${maximum}`);
  return result(errors);
}

const length = (text: string): number => [...text].length;

function textError(
  path: string,
  value: string,
  { maxLength, minLength, pattern }: StructuralSchema,
): FieldError | undefined {
  if (maxLength !== undefined && length(value) > maxLength) return tooLong(path, maxLength);
  if (minLength !== undefined && length(value) < minLength)
    return belowMinimum(tooShort(path, value, minLength), `should be at least ${minLength} chars long`);
  if (pattern && !goRegexp(pattern).test(value))
    return invalidValue(path, value, formatBodyMessage(path, `should match '${pattern}'`));
  return undefined;
}

function textResult(path: string, value: string, schema: StructuralSchema): Result {
  const error = textError(path, value, schema);
  const all = result(error ? [error] : [], 1);
  const { format } = schema;
  if (!format) return all;
  const wrong = hasFormat(value, format)
    ? []
    : [typeInvalid(path, value, formatBodyMessage(path, `must be of type ${format}: ${JSON.stringify(value)}`))];
  return merge(all, result(wrong));
}

function listResult(path: string, value: Json[], schema: StructuralSchema, old: Json): Result {
  const all = result();
  const { maxItems, minItems, items } = schema;
  if (items)
    value.forEach((item, i) => merge(all, valueResult(`${path}[${i}]`, item, items, findOldItem(schema, item, old))));
  if (minItems !== undefined && value.length < minItems)
    all.errors.push(belowMinimum(tooFew(path, value.length, minItems), `should have at least ${minItems} items`));
  if (maxItems !== undefined && value.length > maxItems) all.errors.push(tooMany(path, value.length, maxItems));
  return merge(all, result());
}

function objectResult(path: string, value: Record<string, Json>, schema: StructuralSchema, old: Json): Result {
  const all = result();
  const { maxProperties, minProperties } = schema;
  const count = Object.keys(value).length;
  const below = (name: string): string => (path ? `${path}.${name}` : name);
  if (minProperties !== undefined && count < minProperties)
    all.errors.push(
      belowMinimum(tooFew(path, count, minProperties), `should have at least ${minProperties} properties`),
    );

  if (maxProperties !== undefined && count > maxProperties) all.errors.push(tooMany(path, count, maxProperties));
  for (const field of Object.keys(value).sort()) {
    const child = fieldSchema(schema, field);
    if (child)
      merge(all, valueResult(below(field), value[field], child, isObject(old) ? getOwn(old, field) : undefined));
  }

  for (const field of schema.required ?? [])
    if (getOwn(value, field) === undefined) all.errors.push(required(below(field)));
  return all;
}

/** Counts the valid alternatives, and picks the only valid one or, if none is valid, the closest match. */
function best(results: readonly Result[]): { valid: number; nearest: Result | undefined } {
  const valid = results.filter(({ errors }) => errors.length === 0);
  if (valid.length > 0) return { valid: valid.length, nearest: valid.length === 1 ? valid[0] : undefined };
  return {
    valid: 0,
    nearest: results.reduce<Result | undefined>((a, b) => (a && a.matches >= b.matches ? a : b), undefined),
  };
}

/** Validates allOf, anyOf, oneOf and not. Their summary errors have no field path. */
function junctorResult(
  path: string,
  value: Json,
  { allOf = [], anyOf = [], oneOf = [], not }: StructuralSchema,
): Result {
  const all = result();
  const of = (schemas: readonly StructuralSchema[]): Result[] =>
    schemas.map((schema) => valueResult(path, value, schema, undefined));
  const wrong = (detail: string): number =>
    all.errors.push(invalidValue('<nil>', '', `${JSON.stringify(path)} ${detail}`));
  if (anyOf.length > 0) {
    const { valid, nearest } = best(of(anyOf));
    if (valid === 0) wrong('must validate at least one schema (anyOf)');
    if (nearest) merge(all, nearest);
  }

  if (oneOf.length > 0) {
    const { valid, nearest } = best(of(oneOf));
    if (valid !== 1)
      wrong(
        `must validate one and only one schema (oneOf). ${valid === 0 ? 'Found none valid' : `Found ${valid} valid alternatives`}`,
      );
    if (nearest) merge(all, nearest);
  }

  if (allOf.length > 0) {
    const results = of(allOf);
    merge(all, ...results);
    const valid = results.filter(({ errors }) => errors.length === 0).length;
    if (valid < allOf.length) wrong(`must validate all the schemas (allOf)${valid === 0 ? '. None validated' : ''}`);
  }

  if (not && valueResult(path, value, not, undefined).errors.length === 0) wrong('must not validate the schema (not)');
  return all;
}

const shownChoices = (schema: StructuralSchema): string[] =>
  (schema.enum ?? []).map((one) => (typeof one === 'string' ? one : JSON.stringify(one)));

function enumResult(path: string, value: Json, schema: StructuralSchema): Result {
  return schema.enum && !schema.enum.some((one) => deepEqual(one, value))
    ? result([notSupported(path, value, shownChoices(schema))], 0)
    : result();
}

function valueResult(path: string, value: Json, schema: StructuralSchema, old: Json): Result {
  if (old !== undefined && deepEqual(value, old)) return result();
  if (value === null) return merge(typeResult(path, value, schema), enumResult(path, value, schema));

  const all = merge(typeResult(path, value, schema), junctorResult(path, value, schema));
  if (typeof value === 'string') merge(all, textResult(path, value, schema));
  if (typeof value === 'number' || typeof value === 'bigint') merge(all, numberResult(path, value, schema));
  if (Array.isArray(value)) merge(all, listResult(path, value, schema, old));
  merge(all, enumResult(path, value, schema));
  if (isObject(value)) merge(all, objectResult(path, value, schema, old));
  return all;
}

/** Returns the schema violations of a value. Values that an update leaves unchanged are not checked (ratcheting). */
export const schemaErrors = (path: string, value: Json, schema: StructuralSchema, old: Json): FieldError[] =>
  valueResult(path, value, schema, old).errors;

/** Returns the index of the second occurrence of each duplicated key. */
function findDuplicateIndexes(keys: readonly Json[]): number[] {
  const seen: { key: Json; times: number }[] = [];
  return keys.flatMap((key, i) => {
    const known = seen.find((one) => deepEqual(one.key, key));
    if (!known) {
      seen.push({ key, times: 1 });
      return [];
    }
    known.times++;
    return known.times === 2 ? [i] : [];
  });
}

/** Reports duplicate items in lists of type set or map. */
export function duplicateErrors(path: string, value: Json, schema: StructuralSchema): FieldError[] {
  const isUnique = Array.isArray(value) && ['set', 'map'].includes(schema['x-kubernetes-list-type'] ?? '');
  const keys = isUnique ? value.map((item) => itemKey(schema, item)) : [];
  const twice = findDuplicateIndexes(keys).map((i) => duplicate(`${path}[${i}]`, keys[i]));
  return [...twice, ...validateChildren(path, value, schema, duplicateErrors)];
}
