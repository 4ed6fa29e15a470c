// Validates labels, annotations and label selectors. Mirrors apimachinery's metav1 validation.

import type { Json } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { compareText } from '#lib/strings.ts';
import type { FieldError } from '../../apimachinery/fieldErrors.ts';
import { type FieldPath, forbiddenField, invalidValue, required, tooLong } from '../../apimachinery/fieldErrors.ts';
import { isQualifiedName, isValidLabelValue } from '../../apimachinery/names.ts';
import { validateImmutableField, validateQualifiedName, validateWithNameRule } from '../support/checks.ts';

const annotationsLimit = 256 * 1024;

/** Go maps are unordered, so the API server sorts keys before it reports errors for them. */
export function sortedEntries<T>(map: Record<string, T> | undefined | null): [string, T][] {
  return Object.entries(map ?? {}).sort(([a], [b]) => compareText(a, b));
}

export const validateLabelValue = (at: FieldPath, value: string): FieldError[] =>
  validateWithNameRule(isValidLabelValue, at, value);

const isLabelKey = memoizeByText((key: string) => isQualifiedName(key).length === 0);
const isLabelValue = memoizeByText((value: string) => isValidLabelValue(value).length === 0);

/** Every write validates all labels, and few of them are new. */
function areLabelsValid(labels: Record<string, string> | undefined): boolean {
  for (const key in labels) {
    const value = labels[key];
    if (typeof value !== 'string' || !isLabelKey(key) || !isLabelValue(value)) return false;
  }
  return true;
}

export function validateLabels(at: FieldPath, labels: Record<string, string> | undefined): FieldError[] {
  if (areLabelsValid(labels)) return [];
  return sortedEntries(labels).flatMap(([key, value]) => [
    ...validateQualifiedName(at, key),
    ...validateLabelValue(at, value),
  ]);
}

export function validateAnnotations(at: FieldPath, annotations: Record<string, string> | undefined): FieldError[] {
  if (!annotations) return [];
  const entries = sortedEntries(annotations);
  const errors = entries.flatMap(([key]) =>
    isQualifiedName(key.toLowerCase()).map((text) => invalidValue(at, key, text)),
  );
  const size = entries.reduce((sum, [key, value]) => sum + Buffer.byteLength(key) + Buffer.byteLength(value), 0);
  if (size > annotationsLimit) errors.push(tooLong(at, annotationsLimit));
  return errors;
}

function validateRequirement(at: FieldPath, requirement: Json): FieldError[] {
  const values: string[] = requirement.values ?? [];
  const errors: FieldError[] = [];
  if (requirement.operator === 'In' || requirement.operator === 'NotIn') {
    if (values.length === 0)
      errors.push(required(at.child('values'), "must be specified when `operator` is 'In' or 'NotIn'"));
  } else if (requirement.operator === 'Exists' || requirement.operator === 'DoesNotExist') {
    if (values.length > 0)
      errors.push(
        forbiddenField(at.child('values'), "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"),
      );
  } else errors.push(invalidValue(at.child('operator'), requirement.operator ?? '', 'not a valid selector operator'));
  errors.push(...validateQualifiedName(at.child('key'), requirement.key ?? ''));
  values.forEach((value, i) => errors.push(...validateLabelValue(at.child('values').index(i), value)));
  return errors;
}

/** Validates a metav1.LabelSelector. */
export function validateLabelSelector(at: FieldPath, selector: Json): FieldError[] {
  const expressions: Json[] = selector?.matchExpressions ?? [];
  return [
    ...validateLabels(at.child('matchLabels'), selector?.matchLabels),
    ...expressions.flatMap((e, i) => validateRequirement(at.child('matchExpressions').index(i), e)),
  ];
}

/** Returns the selector with its fields in Go's order (matchLabels first), for error messages. */
export function toGoSelector(selector: Json): Json {
  if (!selector) return null;
  const { matchLabels, matchExpressions } = selector;
  return { ...(matchLabels ? { matchLabels } : {}), ...(matchExpressions ? { matchExpressions } : {}) };
}

/** Reports a change to an immutable selector. */
export const validateImmutableSelector = (at: FieldPath, selector: Json, old: Json): FieldError[] =>
  validateImmutableField(at, toGoSelector(selector), toGoSelector(old));

/** Whether the selector has neither labels nor expressions. */
export const isEmptySelector = (selector: Json): boolean =>
  Object.keys(selector?.matchLabels ?? {}).length + (selector?.matchExpressions ?? []).length === 0;
