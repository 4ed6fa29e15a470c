// Helpers that apply a validator to each item of a list or to an optional value.

import type { Json } from '#lib/json.ts';
import type { FieldError, FieldPath } from '../../apimachinery/fieldErrors.ts';

export type FieldValidator = (at: FieldPath, value: Json) => FieldError[];

export const validateEach = (
  at: FieldPath,
  list: readonly Json[] | undefined,
  check: (at: FieldPath, item: Json, i: number) => FieldError[],
): FieldError[] => (list ?? []).flatMap((item, i) => check(at.index(i), item, i));

/** Runs the validator only if the value is set. */
export const validateIfSet = (at: FieldPath, value: Json, check: FieldValidator): FieldError[] =>
  value === undefined || value === null ? [] : check(at, value);
