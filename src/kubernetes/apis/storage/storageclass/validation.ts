// Validates a StorageClass. Most of its fields are immutable.

import { deepEqual, getOwn, type Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  FieldPath,
  invalidValue,
  notSupported,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { isQualifiedName } from '../../../apimachinery/names.ts';
import { validateImmutableField, validateQualifiedName } from '../../support/checks.ts';
import { betaNodeLabels } from '../../support/nodeLabels.ts';

const maxSizes = { parameters: 512, bytes: 256 * 1024 };

/** Validates the name of a provisioner or driver. */
export function validateProvisionerName(at: FieldPath, name: string | undefined): FieldError[] {
  if (!name) return [required(at)];
  return isQualifiedName(name.toLowerCase()).map((text) => invalidValue(at, name.toLowerCase(), text));
}

export function validateStorageParameters(
  at: FieldPath,
  values: Record<string, string> | undefined,
  needed = false,
): FieldError[] {
  const entries = Object.entries(values ?? {});
  const tooLong = (max: number): FieldError => ({
    type: 'FieldValueTooLong',
    field: String(at),
    value: '<value omitted>',
    detail: `may not be more than ${max} bytes`,
  });
  if (entries.length > maxSizes.parameters) return [tooLong(maxSizes.parameters)];

  const errors = entries.filter(([key]) => key === '').map(([key]) => invalidValue(at, key, 'field can not be empty.'));
  const size = entries.reduce((sum, [key, value]) => sum + Buffer.byteLength(key) + Buffer.byteLength(value), 0);
  if (size > maxSizes.bytes) errors.push(tooLong(maxSizes.bytes));
  if (needed && entries.length === 0) errors.push(required(at, 'must contain at least one key/value pair'));
  return errors;
}

function validateEnum(field: string, value: string | undefined, supported: readonly string[]): FieldError[] {
  return value === undefined || supported.includes(value) ? [] : [notSupported(field, value, supported)];
}

function topologyTerm(at: FieldPath, term: Json): FieldError[] {
  const seen = new Set<string>();
  const expressions = at.child('matchLabelExpressions');
  return (term.matchLabelExpressions ?? []).flatMap((e: Json, i: number) => {
    const where = expressions.index(i);
    const values: string[] = e.values ?? [];
    const errors = values.length === 0 ? [required(where.child('values'))] : [];
    values.forEach((value, j) => {
      if (values.indexOf(value) < j) errors.push(duplicate(where.child('values').index(j), value));
    });

    errors.push(...validateQualifiedName(where.child('key'), e.key ?? ''));
    if (seen.has(e.key)) errors.push(duplicate(where.child('key'), e.key));
    seen.add(e.key);
    return errors;
  });
}

function validateAllowedTopologies(terms: readonly Json[]): FieldError[] {
  const root = FieldPath.root('allowedTopologies');
  return terms.flatMap((term, i) => {
    const errors = topologyTerm(root.index(i), term);
    return terms.slice(0, i).some((other) => deepEqual(other, term))
      ? [...errors, duplicate(root.index(i).child('matchLabelExpressions'), '')]
      : errors;
  });
}

export function validateStorageClass(object: Json): FieldError[] {
  return [
    ...validateProvisionerName(FieldPath.root('provisioner'), object.provisioner),
    ...validateStorageParameters(FieldPath.root('parameters'), object.parameters),
    ...validateEnum('reclaimPolicy', object.reclaimPolicy || undefined, ['Delete', 'Retain']),
    ...validateEnum('volumeBindingMode', object.volumeBindingMode, ['Immediate', 'WaitForFirstConsumer']),
    ...validateAllowedTopologies(object.allowedTopologies ?? []),
  ];
}

export const validateStorageClassUpdate = (object: Json, old: Json): FieldError[] => [
  ...validateStorageClass(object),
  ...['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'].flatMap((field) =>
    validateImmutableField(FieldPath.root(field), object[field], old[field]),
  ),
];

export const topologyWarnings = (object: Json): string[] =>
  (object.allowedTopologies ?? []).flatMap((term: Json, i: number) =>
    (term.matchLabelExpressions ?? []).flatMap((e: Json, j: number) =>
      getOwn(betaNodeLabels, e.key)
        ? [`allowedTopologies[${i}].matchLabelExpressions[${j}].key: ${e.key} is ${getOwn(betaNodeLabels, e.key)}`]
        : [],
    ),
  );
