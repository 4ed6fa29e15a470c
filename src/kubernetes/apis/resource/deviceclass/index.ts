// DeviceClass: a category of devices that ResourceClaims can request.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import { isQualifiedName } from '../../../apimachinery/names.ts';
import type { Kind } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { DeviceClass } from '../../types.ts';
import { validateDeviceConfigs, validateDeviceSelectors } from '../selectors.ts';

const specAt = FieldPath.root('spec');

/** Whether the name is an extended resource such as `example.com/gpu`, outside the kubernetes.io domain. */
const isExtendedResource = (name: string): boolean =>
  name.includes('/') &&
  !/(^|\.)kubernetes\.io\//.test(name) &&
  !name.startsWith('requests.') &&
  isQualifiedName(`requests.${name}`).length === 0;

function validateClass({ spec = {} }: Json): FieldError[] {
  const name = spec.extendedResourceName;
  return [
    ...validateDeviceSelectors(specAt.child('selectors'), spec.selectors),
    ...validateDeviceConfigs(specAt.child('config'), spec.config),
    ...(name === undefined || isExtendedResource(name)
      ? []
      : [invalidValue(specAt.child('extendedResourceName'), name, 'must be a valid extended resource name')]),
  ];
}

export const deviceClass: Kind<DeviceClass> = {
  resource: 'deviceclasses.resource.k8s.io',
  generation: 'spec',
  validate: validateClass,
  row: (object, { now }) => [object.metadata.name, ageOf(object, now)],
};
