// CSIStorageCapacity: the available capacity of a StorageClass in one topology segment.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateDns1123Subdomain, validateImmutableField } from '../../support/checks.ts';
import { createdAt } from '../../support/columns.ts';
import { validateNonNegativeQuantity } from '../../support/quantities.ts';
import type { CSIStorageCapacity } from '../../types.ts';
import { validateLabelSelector } from '../../validation/labels.ts';

const className = FieldPath.root('storageClassName');
const topology = FieldPath.root('nodeTopology');

function validateCapacity(object: Json): FieldError[] {
  return [
    ...(object.nodeTopology ? validateLabelSelector(topology, object.nodeTopology) : []),
    ...validateDns1123Subdomain(className, object.storageClassName ?? ''),
    ...(object.capacity === undefined ? [] : validateNonNegativeQuantity(FieldPath.root('capacity'), object.capacity)),
  ];
}

export const csiStorageCapacity: Kind<CSIStorageCapacity> = {
  resource: 'csistoragecapacities.storage.k8s.io',
  validate: validateCapacity,
  validateUpdate: (object, old) => [
    ...validateImmutableField(topology, object.nodeTopology, old.nodeTopology),
    ...validateImmutableField(className, object.storageClassName, old.storageClassName),
  ],
  row: (object) => [object.metadata.name, createdAt(object)],
};
