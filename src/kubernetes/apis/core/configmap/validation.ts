// Validates the keys, size and immutability of a ConfigMap.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  FieldPath,
  forbiddenField,
  invalidValue,
  tooLong,
} from '../../../apimachinery/fieldErrors.ts';
import { isConfigMapKey } from '../../../apimachinery/names.ts';
import { isSemanticallyEqual } from '../../support/checks.ts';

/** The maximum total size in bytes of the values of a ConfigMap or Secret. */
export const maxDataBytes = 1024 * 1024;

/** Validates the keys of data or binaryData. A key present in both is reported only for data. */
function keys(dataField: string, object: Json, others: Json = {}): FieldError[] {
  const at = FieldPath.root(dataField);
  return Object.keys(object[dataField] ?? {})
    .sort()
    .flatMap((key) => {
      const messages = isConfigMapKey(key);
      if (Object.hasOwn(others, key)) messages.push('duplicate of key present in binaryData');
      return messages.map((message) => invalidValue(at.key(key), key, message));
    });
}

const bytes = (values: Json, encoding: 'utf8' | 'base64'): number =>
  Object.values<string>(values ?? {}).reduce((sum, value) => sum + Buffer.byteLength(value, encoding), 0);

export function validateConfigMap(object: Json): FieldError[] {
  const errors = [...keys('data', object, object.binaryData), ...keys('binaryData', object)];
  if (bytes(object.data, 'utf8') + bytes(object.binaryData, 'base64') > maxDataBytes)
    errors.push(tooLong(FieldPath.root(), maxDataBytes));
  return errors;
}

/** Rejects changes to the given fields if the old object has `immutable` set. Also used for Secrets. */
export function validateImmutableData(object: Json, old: Json, fields: readonly string[]): FieldError[] {
  if (!old.immutable) return [];
  const changed = fields.filter((field) => !isSemanticallyEqual(object[field], old[field]));
  return [...(object.immutable ? [] : ['immutable']), ...changed].map((field) =>
    forbiddenField(field, 'field is immutable when `immutable` is set'),
  );
}

export const validateConfigMapUpdate = (object: Json, old: Json): FieldError[] => [
  ...validateImmutableData(object, old, ['data', 'binaryData']),
  ...validateConfigMap(object),
];
