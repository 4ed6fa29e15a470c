// Create and update validation of Deployments.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  specPath,
} from '../../../apimachinery/fieldErrors.ts';
import { validateSelectorAndTemplate } from '../../core/pod/templateOwner.ts';
import { validateNonNegative } from '../../support/checks.ts';
import { toGoStruct } from '../../support/goStructs.ts';
import {
  getIntOrPercentValue,
  validateAtMost100Percent,
  validatePositiveIntOrPercent,
} from '../../validation/intOrPercent.ts';
import { validateImmutableSelector } from '../../validation/labels.ts';
import { strategyShape } from '../strategyShape.ts';

function validateRollingUpdate(at: FieldPath, { maxUnavailable, maxSurge }: Json): FieldError[] {
  const stuck = getIntOrPercentValue(maxUnavailable) === 0 && getIntOrPercentValue(maxSurge) === 0;
  return [
    ...validatePositiveIntOrPercent(at.child('maxUnavailable'), maxUnavailable),
    ...validatePositiveIntOrPercent(at.child('maxSurge'), maxSurge),
    ...(stuck ? [invalidValue(at.child('maxUnavailable'), maxUnavailable, 'may not be 0 when `maxSurge` is 0')] : []),
    ...validateAtMost100Percent(at.child('maxUnavailable'), maxUnavailable),
  ];
}

function validateStrategy(at: FieldPath, strategy: Json): FieldError[] {
  const rollingUpdate = at.child('rollingUpdate');
  if (strategy.type === 'Recreate')
    return strategy.rollingUpdate
      ? [forbiddenField(rollingUpdate, "may not be specified when strategy `type` is 'Recreate'")]
      : [];
  if (strategy.type !== 'RollingUpdate')
    return [notSupported(at, toGoStruct(strategy, strategyShape), ['Recreate', 'RollingUpdate'])];
  return strategy.rollingUpdate
    ? validateRollingUpdate(rollingUpdate, strategy.rollingUpdate)
    : [required(rollingUpdate, 'this should be defaulted and never be nil')];
}

function validateDeadline(at: FieldPath, spec: Json): FieldError[] {
  const deadline = spec.progressDeadlineSeconds;
  if (deadline === undefined) return [];
  const short =
    deadline <= (spec.minReadySeconds ?? 0) ? [invalidValue(at, deadline, 'must be greater than minReadySeconds')] : [];
  return [...validateNonNegative(at, deadline), ...short];
}

export function validateDeployment({ spec }: Json): FieldError[] {
  return [
    ...validateNonNegative(specPath.child('replicas'), spec.replicas),
    ...validateSelectorAndTemplate(spec, specPath, {
      owner: 'deployment',
      kind: 'ReplicaSet',
      unreadable: 'invalid label selector',
    }),
    ...validateStrategy(specPath.child('strategy'), spec.strategy ?? {}),
    ...validateNonNegative(specPath.child('minReadySeconds'), spec.minReadySeconds),
    ...validateNonNegative(specPath.child('revisionHistoryLimit'), spec.revisionHistoryLimit),
    ...validateDeadline(specPath.child('progressDeadlineSeconds'), spec),
  ];
}

export const validateDeploymentUpdate = (deployment: Json, old: Json): FieldError[] =>
  validateImmutableSelector(specPath.child('selector'), deployment.spec.selector, old.spec.selector);
