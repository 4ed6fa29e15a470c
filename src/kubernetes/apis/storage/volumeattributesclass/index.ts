// VolumeAttributesClass: volume attributes that can be changed while a volume is in use.

import { deepEqual, type Json } from '#lib/json.ts';
import { type FieldError, FieldPath, forbiddenField } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { ageOf, formatNameWithDefault } from '../../support/columns.ts';
import type { VolumeAttributesClass } from '../../types.ts';
import { validateProvisionerName, validateStorageParameters } from '../storageclass/validation.ts';

const driverAt = FieldPath.root('driverName');
const parametersAt = FieldPath.root('parameters');

const validateClass = (object: Json): FieldError[] => [
  ...validateProvisionerName(driverAt, object.driverName),
  ...validateStorageParameters(parametersAt, object.parameters, true),
];

export const volumeAttributesClass: Kind<VolumeAttributesClass> = {
  resource: 'volumeattributesclasses.storage.k8s.io',
  validate: validateClass,
  validateUpdate: (object, old) => [
    ...(object.driverName === old.driverName ? [] : [forbiddenField(driverAt, 'updates to driverName are forbidden.')]),
    ...(deepEqual(object.parameters, old.parameters)
      ? []
      : [forbiddenField(parametersAt, 'updates to parameters are forbidden.')]),
    ...validateClass(object),
  ],
  validateUpdateOnly: true,
  row: (object, { now }) => [
    formatNameWithDefault(object, 'volumeattributesclass.alpha.kubernetes.io/is-default-class'),
    object.driverName ?? '',
    ageOf(object, now),
  ],
};
