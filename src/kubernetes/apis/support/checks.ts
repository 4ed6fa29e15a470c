// Field validators shared by several kinds. Each returns a list of FieldErrors.

import { deepEqual, type Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  required,
} from '../../apimachinery/fieldErrors.ts';
import {
  isDNS1035Label,
  isDNS1123Label,
  isDNS1123Subdomain,
  isPathSegmentName,
  isQualifiedName,
  isValidPortName,
  isValidPortNum,
  type NameRule,
} from '../../apimachinery/names.ts';

/** Applies a name rule and returns one Invalid error per message. */
export const validateWithNameRule = (rule: NameRule, at: FieldPath | string, value: string): FieldError[] =>
  rule(value).map((detail) => invalidValue(at, value, detail));

export const validateDns1123Subdomain = (at: FieldPath, value: string): FieldError[] =>
  validateWithNameRule(isDNS1123Subdomain, at, value);
export const validateDns1123Label = (at: FieldPath, value: string): FieldError[] =>
  validateWithNameRule(isDNS1123Label, at, value);
export const validateDns1035Label = (at: FieldPath, value: string): FieldError[] =>
  validateWithNameRule(isDNS1035Label, at, value);
export const validateQualifiedName = (at: FieldPath, value: string): FieldError[] =>
  validateWithNameRule(isQualifiedName, at, value);
export const validatePortName = (at: FieldPath, value: string): FieldError[] =>
  validateWithNameRule(isValidPortName, at, value);
export const validatePathSegment = (at: FieldPath, value: string): FieldError[] =>
  validateWithNameRule(isPathSegmentName, at, value);

export function validatePortNumber(at: FieldPath, value: number): FieldError[] {
  return isValidPortNum(value).map((detail) => invalidValue(at, value, detail));
}

export const validateNonNegative = (at: FieldPath, value: number | undefined): FieldError[] =>
  (value ?? 0) < 0 ? [invalidValue(at, value, 'must be greater than or equal to 0')] : [];

/** Validates a required enum field. */
export function validateOneOf(
  at: FieldPath,
  value: string | undefined,
  supported: readonly string[],
  missing = '',
): FieldError[] {
  if (value === undefined || value === '') return [required(at, missing)];
  return supported.includes(value) ? [] : [notSupported(at, value, supported)];
}

/** Validates an optional enum field. */
export const validateOptionalOneOf = (
  at: FieldPath,
  value: string | undefined,
  supported: readonly string[],
): FieldError[] => (value === undefined || supported.includes(value) ? [] : [notSupported(at, value, supported)]);

export const validateRequiredString = (at: FieldPath, value: string | undefined, detail = ''): FieldError[] =>
  value ? [] : [required(at, detail)];

/**
 * Approximates upstream's semantic equality: unset, "", an empty list and an empty map are equal. Nested values are
 * compared exactly.
 */
export function isSemanticallyEqual(a: Json, b: Json): boolean {
  const normalizeEmpty = (value: Json): Json =>
    value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)
      ? undefined
      : value;
  return deepEqual(normalizeEmpty(a), normalizeEmpty(b));
}

/** Reports a change to an immutable field. The error shows the new value. */
export function validateImmutableField(
  at: FieldPath,
  value: Json,
  old: Json,
  detail = 'field is immutable',
): FieldError[] {
  return isSemanticallyEqual(value, old) ? [] : [invalidValue(at, value ?? null, detail)];
}

/** Returns a Duplicate error at the index of each repeated value. */
export function validateNoDuplicates(at: FieldPath, values: readonly string[]): FieldError[] {
  const seen = new Set<string>();
  return values.flatMap((value, i) => {
    if (seen.has(value)) return [duplicate(at.index(i), value)];
    seen.add(value);
    return [];
  });
}
