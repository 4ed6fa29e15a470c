// ResourceClaimTemplate: the template from which a separate ResourceClaim is created for each Pod.

import { deepEqual } from '#lib/json.ts';
import { FieldPath, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { ResourceClaimTemplate } from '../../types.ts';
import { applyClaimSpecDefaults, validateResourceClaimSpec } from '../requests.ts';

const specAt = FieldPath.root('spec');

export const resourceClaimTemplate: Kind<ResourceClaimTemplate> = {
  resource: 'resourceclaimtemplates.resource.k8s.io',
  applyDefaults: (object) => applyClaimSpecDefaults(object.spec?.spec),
  validate: (object) => validateResourceClaimSpec(specAt.child('spec'), object.spec?.spec),
  validateUpdate: (object, old) =>
    deepEqual(object.spec, old.spec) ? [] : [invalidValue(specAt, object.spec, 'field is immutable')],
  validateUpdateOnly: true,
  row: (object, { now }) => [object.metadata.name, ageOf(object, now)],
};
