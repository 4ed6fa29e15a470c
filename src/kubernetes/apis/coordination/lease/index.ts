// Lease: a lock with a holder and a duration. Nodes use Leases as heartbeats.

import type { Json } from '#lib/json.ts';
import { type FieldError, FieldPath, forbiddenField, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateNonNegative, validateOptionalOneOf, validateQualifiedName } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import type { Lease } from '../../types.ts';

const specAt = FieldPath.root('spec');
/** Upstream repeats the field name in the path. */
const strategyAt = specAt.child('strategy', 'strategy');
const strategies = ['OldestEmulationVersion'];

function validateLease({ spec = {} }: Json): FieldError[] {
  const { leaseDurationSeconds: duration, leaseTransitions, strategy, preferredHolder } = spec;
  const errors: FieldError[] = [];
  if (duration !== undefined && duration <= 0)
    errors.push(invalidValue(specAt.child('leaseDurationSeconds'), duration, 'must be greater than 0'));
  if (leaseTransitions !== undefined)
    errors.push(...validateNonNegative(specAt.child('leaseTransitions'), leaseTransitions));
  if (strategy !== undefined)
    errors.push(
      ...(strategy.includes('/')
        ? validateQualifiedName(strategyAt, strategy)
        : validateOptionalOneOf(strategyAt, strategy, strategies)),
    );
  if (preferredHolder && !strategy)
    errors.push(forbiddenField(specAt.child('preferredHolder'), 'may only be specified if `strategy` is defined'));
  return errors;
}

export const lease: Kind<Lease> = {
  resource: 'leases.coordination.k8s.io',
  validate: validateLease,
  row: (object, { now }) => [object.metadata.name, object.spec?.holderIdentity ?? '', ageOf(object, now)],
};
