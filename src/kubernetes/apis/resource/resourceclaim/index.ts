// ResourceClaim: a request for devices (Dynamic Resource Allocation).

import { deepEqual } from '#lib/json.ts';
import { FieldPath, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { ResourceClaim } from '../../types.ts';
import { applyClaimSpecDefaults, validateResourceClaimSpec } from '../requests.ts';

const specAt = FieldPath.root('spec');

/** Formats the STATE column, such as `allocated,reserved`. */
function formatClaimState({ metadata, status = {} }: ResourceClaim): string {
  const deleted = metadata.deletionTimestamp !== undefined;
  const states = deleted ? ['deleted'] : [];
  if (status.allocation) states.push('allocated', ...(status.reservedFor?.length ? ['reserved'] : []));
  else if (!deleted) states.push('pending');
  return states.join(',');
}

export const resourceClaim: Kind<ResourceClaim> = {
  resource: 'resourceclaims.resource.k8s.io',
  applyDefaults: (object) => applyClaimSpecDefaults(object.spec),
  validate: (object) => validateResourceClaimSpec(specAt, object.spec),
  validateUpdate: (object, old) =>
    deepEqual(object.spec, old.spec) ? [] : [invalidValue(specAt, object.spec, 'field is immutable')],
  validateUpdateOnly: true,
  row: (object, { now }) => [object.metadata.name, formatClaimState(object), ageOf(object, now)],
};
