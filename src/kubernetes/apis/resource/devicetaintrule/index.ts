// DeviceTaintRule: taints the devices that match a selector, without a change to their ResourceSlices.
import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath } from '../../../apimachinery/fieldErrors.ts';
import { formatTime } from '../../../apimachinery/object.ts';
import type { Kind } from '../../kind.ts';
import {
  validateDns1123Label,
  validateDns1123Subdomain,
  validateOneOf,
  validateRequiredString,
} from '../../support/checks.ts';
import { ageOf, formatTimeSince } from '../../support/columns.ts';
import type { DeviceTaintRule } from '../../types.ts';
import { validateIfSet } from '../../validation/each.ts';
import { validateLabelKey, validateLabelValue } from '../../validation/labels.ts';
import { deviceTaintEffects, validateDeviceDriverName } from '../selectors.ts';

const selectorPath = FieldPath.root('spec').child('deviceSelector');
const taintPath = FieldPath.root('spec').child('taint');

const validatePoolName = (at: FieldPath, name: string): FieldError[] =>
  name === ''
    ? validateRequiredString(at, name)
    : name.split('/').flatMap((part) => validateDns1123Subdomain(at, part));

function validateDeviceTaintRule({ spec: { deviceSelector = {}, taint } }: Json): FieldError[] {
  const effectPath = taintPath.child('effect');
  return [
    ...validateIfSet(selectorPath.child('driver'), deviceSelector.driver, validateDeviceDriverName),
    ...validateIfSet(selectorPath.child('pool'), deviceSelector.pool, validatePoolName),
    ...validateIfSet(selectorPath.child('device'), deviceSelector.device, validateDns1123Label),
    ...validateLabelKey(taintPath.child('key'), taint.key),
    ...validateLabelValue(taintPath.child('value'), taint.value ?? ''),
    ...(taint.effect
      ? validateOneOf(effectPath, taint.effect, deviceTaintEffects)
      : validateRequiredString(effectPath, '')),
  ];
}

export const deviceTaintRule: Kind<DeviceTaintRule> = {
  resource: 'devicetaintrules.resource.k8s.io',
  generation: 'spec',
  prepareForCreate: ({ spec: { taint } }, { now }) => {
    taint.timeAdded ??= formatTime(now);
  },
  // Tolerations count from the time at which the taint got its current effect.
  prepareForUpdate: ({ spec: { taint } }, { spec: { taint: old } }, { now }) => {
    if (!taint.timeAdded || (taint.effect !== old.effect && taint.timeAdded === old.timeAdded))
      taint.timeAdded = formatTime(now);
  },
  validate: validateDeviceTaintRule,
  row: (rule, { now }) => {
    const { key, value = '', effect, timeAdded } = rule.spec.taint;
    return [rule.metadata.name, key, value, effect, formatTimeSince(timeAdded, now), ageOf(rule, now)];
  },
};
