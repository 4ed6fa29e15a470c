// Validates and formats resource quantities.

import type { Json } from '#lib/json.ts';
import { type FieldError, type FieldPath, invalidValue } from '../../apimachinery/fieldErrors.ts';
import { canonicalizeQuantity, parseQuantity } from '../../apimachinery/quantity.ts';

export const validateNonNegativeQuantity = (at: FieldPath, amount: Json): FieldError[] =>
  parseQuantity(amount).sign < 0
    ? [invalidValue(at, canonicalizeQuantity(amount), 'must be greater than or equal to 0')]
    : [];

export const validatePositiveQuantity = (at: FieldPath, amount: Json): FieldError[] =>
  parseQuantity(amount).sign <= 0 ? [invalidValue(at, canonicalizeQuantity(amount), 'must be greater than zero')] : [];

/** Upstream's check for quantities in a status or capacity. The value in the error is rounded up to whole units. */
export function validateBasicResource(at: FieldPath, amount: Json): FieldError[] {
  const value = Math.ceil(parseQuantity(amount).milliValue() / 1000);
  return value < 0 ? [invalidValue(at, value, 'must be a valid resource quantity')] : [];
}

/** Formats a quantity for a table. An unset quantity is `0`. */
export const formatQuantityCell = (amount: Json): string => (amount === undefined ? '0' : canonicalizeQuantity(amount));

/** Returns a warning if the quantity is not a whole number of bytes. */
export function fractionalByteWarnings(at: string, amount: Json): string[] {
  if (amount === undefined || parseQuantity(amount).milliValue() % 1000 === 0) return [];
  return [
    `${at}: fractional byte value ${JSON.stringify(canonicalizeQuantity(amount))} is invalid, must be an integer`,
  ];
}
