// Validates a ResourceSlice: its driver, pool, node selection and devices.

import type { Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  FieldPath,
  invalidValue,
  required,
  tooLong,
  tooMany,
} from '../../../apimachinery/fieldErrors.ts';
import { validateDns1123Label, validateDns1123Subdomain, validateImmutableField } from '../../support/checks.ts';
import { validateEach } from '../../validation/each.ts';
import { sortedEntries } from '../../validation/labels.ts';
import { validateAttributeName, validateDeviceDriverName } from '../selectors.ts';

const specAt = FieldPath.root('spec');
const maxSizes = { devices: 128, advanced: 64, entries: 32, pool: 253, attribute: 64 };
const semver =
  /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(-[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$/;

function poolErrors({ name, resourceSliceCount = 0, generation = 0 }: Json): FieldError[] {
  const at = specAt.child('pool');
  const nameAt = at.child('name');
  const named = !name
    ? [required(nameAt)]
    : [
        ...(name.length > maxSizes.pool ? [tooLong(nameAt, maxSizes.pool)] : []),
        ...name.split('/').flatMap((part: string) => validateDns1123Subdomain(nameAt, part)),
      ];
  return [
    ...named,
    ...(resourceSliceCount <= 0
      ? [invalidValue(at.child('resourceSliceCount'), resourceSliceCount, 'must be greater than zero')]
      : []),
    ...(generation < 0
      ? [invalidValue(at.child('generation'), generation, 'must be greater than or equal to zero')]
      : []),
  ];
}

/** Validates the node selection fields, exactly one of which must be set. */
function validateNodeSelection(spec: Json): FieldError[] {
  const errors: FieldError[] = [];
  const set: string[] = [];
  const { nodeName, nodeSelector } = spec;
  if (nodeName) {
    set.push('`nodeName`');
    errors.push(...validateDns1123Subdomain(specAt.child('nodeName'), nodeName));
  } else if (nodeName === '')
    errors.push(invalidValue(specAt.child('nodeName'), '', 'must be either unset or set to a non-empty string'));

  if (nodeSelector) {
    set.push('`nodeSelector`');
    const terms: Json[] = nodeSelector.nodeSelectorTerms ?? [];
    if (terms.length !== 1)
      errors.push(
        invalidValue(
          specAt.child('nodeSelector', 'nodeSelectorTerms'),
          terms,
          'must have exactly one node selector term',
        ),
      );
  }

  for (const field of ['allNodes', 'perDeviceNodeSelection']) {
    if (spec[field]) set.push(`\`${field}\``);
    else if (spec[field] === false)
      errors.push(invalidValue(specAt.child(field), false, 'must be either unset or set to true'));
  }

  const one = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  if (set.length === 0) errors.push(required(specAt, one));
  if (set.length > 1) errors.push(invalidValue(specAt, `{${set.join(', ')}}`, `${one}, but multiple fields are set`));
  return errors;
}

const kindsOfValue = ['bool', 'int', 'string', 'version', 'bools', 'ints', 'strings', 'versions'];

function attributeErrors(at: FieldPath, attribute: Json): FieldError[] {
  const set = kindsOfValue.filter((kind) => attribute[kind] !== undefined);
  const { string, version } = attribute;
  const errors: FieldError[] = [];
  if (string !== undefined && string.length > maxSizes.attribute)
    errors.push(tooLong(at.child('string'), maxSizes.attribute));
  if (version !== undefined && !semver.test(version))
    errors.push(invalidValue(at.child('version'), version, 'must be a string compatible with semver.org spec 2.0.0'));
  else if (version !== undefined && version.length > maxSizes.attribute)
    errors.push(tooLong(at.child('version'), maxSizes.attribute));
  if (set.length === 0) return [...errors, required(at, 'exactly one value must be specified')];
  return set.length > 1 ? [...errors, invalidValue(at, attribute, 'exactly one value must be specified')] : errors;
}

function deviceErrors(at: FieldPath, device: Json): FieldError[] {
  const attributes = sortedEntries<Json>(device.attributes);
  const capacity = sortedEntries<Json>(device.capacity);
  const count = attributes.length + capacity.length;
  return [
    ...validateDns1123Label(at.child('name'), device.name ?? ''),
    ...(count > maxSizes.entries
      ? [invalidValue(at, count, `the total number of attributes and capacities must not exceed ${maxSizes.entries}`)]
      : []),
    ...attributes.flatMap(([name, value]) => [
      ...validateAttributeName(at.child('attributes'), name),
      ...attributeErrors(at.child('attributes').key(name), value),
    ]),
    ...capacity.flatMap(([name]) => validateAttributeName(at.child('capacity'), name)),
  ];
}

function devicesErrors(devices: readonly Json[]): FieldError[] {
  const at = specAt.child('devices');
  const advanced = devices.some((device) => device.taints?.length || device.consumesCounters?.length);
  const limit = advanced ? maxSizes.advanced : maxSizes.devices;
  if (devices.length > limit) return [tooMany(at, devices.length, limit)];
  const names = devices.map((device) => device.name);
  return [
    ...validateEach(at, devices, deviceErrors),
    ...names.flatMap((name, i) => (names.indexOf(name) < i ? [duplicate(at.index(i), name)] : [])),
  ];
}

export function validateSlice({ spec = {} }: Json, old?: Json): FieldError[] {
  const validateImmutable = (field: string, value: Json, before: Json): FieldError[] =>
    old ? validateImmutableField(specAt.child(...field.split('.')), value, before) : [];
  return [
    ...validateDeviceDriverName(specAt.child('driver'), spec.driver),
    ...poolErrors(spec.pool ?? {}),
    ...validateImmutable('pool.name', spec.pool?.name, old?.spec?.pool?.name),
    ...validateImmutable('driver', spec.driver, old?.spec?.driver),
    ...validateImmutable('nodeName', spec.nodeName, old?.spec?.nodeName),
    ...validateNodeSelection(spec),
    ...(spec.sharedCounters && spec.devices
      ? [invalidValue(specAt, '', 'only one of `sharedCounters` or `devices` is allowed')]
      : []),
    ...devicesErrors(spec.devices ?? []),
  ];
}
