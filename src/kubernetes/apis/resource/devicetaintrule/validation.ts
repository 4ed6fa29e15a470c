// Validates a DeviceTaintRule. Mirrors pkg/apis/resource/validation.
import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath } from '../../../apimachinery/fieldErrors.ts';
import {
  validateDns1123Label,
  validateDns1123Subdomain,
  validateQualifiedName,
  validateRequiredString,
} from '../../support/checks.ts';
import { validateIfSet } from '../../validation/each.ts';
import { validateLabelValue } from '../../validation/labels.ts';
import { validateDeviceDriverName, validateTaintEffect } from '../selectors.ts';

const selectorPath = FieldPath.root('spec').child('deviceSelector');
const taintPath = FieldPath.root('spec').child('taint');

const validatePoolName = (at: FieldPath, name: string): FieldError[] =>
  name === ''
    ? validateRequiredString(at, name)
    : name.split('/').flatMap((part) => validateDns1123Subdomain(at, part));

export function validateDeviceTaintRule({ spec: { deviceSelector = {}, taint } }: Json): FieldError[] {
  const effectPath = taintPath.child('effect');
  return [
    ...validateIfSet(selectorPath.child('driver'), deviceSelector.driver, validateDeviceDriverName),
    ...validateIfSet(selectorPath.child('pool'), deviceSelector.pool, validatePoolName),
    ...validateIfSet(selectorPath.child('device'), deviceSelector.device, validateDns1123Label),
    ...validateQualifiedName(taintPath.child('key'), taint.key),
    ...validateLabelValue(taintPath.child('value'), taint.value ?? ''),
    ...(taint.effect ? validateTaintEffect(effectPath, taint.effect) : validateRequiredString(effectPath, '')),
  ];
}
