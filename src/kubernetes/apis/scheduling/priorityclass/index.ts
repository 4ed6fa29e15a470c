// PriorityClass: maps a name to a Pod priority.

import { getOwn, type Json } from '#lib/json.ts';
import { type FieldError, FieldPath, forbiddenField } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateImmutableField, validateOneOf } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import type { PriorityClass } from '../../types.ts';

const maxUserPriority = 1_000_000_000;
const systemPriorities: Record<string, number> = {
  'system-node-critical': 2_000_001_000,
  'system-cluster-critical': 2_000_000_000,
};
const policyAt = FieldPath.root('preemptionPolicy');

/**
 * Returns the reason why a class with the `system-` prefix is not a known system PriorityClass, or undefined if it is
 * one.
 */
function checkSystemPriorityClass({ metadata: { name }, value, globalDefault }: Json): string | undefined {
  const expected = getOwn(systemPriorities, name);
  if (expected === undefined) return `${name} is not a known system priority class`;
  if (value !== expected) return `value of ${name} PriorityClass must be ${expected}`;
  return globalDefault ? `globalDefault of ${name} PriorityClass must be false` : undefined;
}

function validatePriorityClass(object: Json): FieldError[] {
  const errors: FieldError[] = [];
  if (object.metadata.name?.startsWith('system-')) {
    const reason = checkSystemPriorityClass(object);
    if (reason)
      errors.push(
        forbiddenField(
          'metadata.name',
          `priority class names with 'system-' prefix are reserved for system use only. error: ${reason}`,
        ),
      );
  } else if (object.value > maxUserPriority)
    errors.push(forbiddenField('value', `maximum allowed value of a user defined priority is ${maxUserPriority}`));
  const policy = object.preemptionPolicy;
  const supported = ['PreemptLowerPriority', 'Never'];
  return policy === undefined ? errors : [...errors, ...validateOneOf(policyAt, policy, supported)];
}

export const priorityClass: Kind<PriorityClass> = {
  resource: 'priorityclasses.scheduling.k8s.io',
  generation: 'spec',
  applyDefaults: (object) => {
    object.preemptionPolicy ??= 'PreemptLowerPriority';
  },
  validate: validatePriorityClass,
  validateUpdate: (object, old) => [
    ...((object.value ?? 0) === (old.value ?? 0) ? [] : [forbiddenField('value', 'may not be changed in an update.')]),
    ...validateImmutableField(policyAt, object.preemptionPolicy, old.preemptionPolicy),
  ],
  validateUpdateOnly: true,
  row: (object, { now }) => [
    object.metadata.name,
    object.value ?? 0,
    object.globalDefault ?? false,
    ageOf(object, now),
    object.preemptionPolicy ?? '',
  ],
};
