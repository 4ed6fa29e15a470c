// Validates fields that hold a count or a percentage: `maxSurge: 1`, `minAvailable: 50%`.

import type { Json } from '#lib/json.ts';
import { type FieldError, type FieldPath, invalidValue } from '../../apimachinery/fieldErrors.ts';
import { isValidPercent } from '../../apimachinery/names.ts';
import { validateNonNegative } from '../support/checks.ts';

/** Accepts a percentage or a non-negative count. */
export function validatePositiveIntOrPercent(at: FieldPath, value: Json): FieldError[] {
  if (typeof value === 'string') return isValidPercent(value).map((text) => invalidValue(at, value, text));
  return validateNonNegative(at, value);
}

/** Returns the number in a percentage such as `25%`, or undefined for a count. */
const percentOf = (value: Json): number | undefined =>
  typeof value === 'string' && isValidPercent(value).length === 0 ? Number.parseInt(value, 10) : undefined;

export const validateAtMost100Percent = (at: FieldPath, value: Json): FieldError[] =>
  (percentOf(value) ?? 0) > 100 ? [invalidValue(at, value, 'must not be greater than 100%')] : [];

/** Returns the count or the number of the percentage, for comparing with zero. */
export const getIntOrPercentValue = (value: Json): number =>
  percentOf(value) ?? (typeof value === 'number' ? value : 0);
