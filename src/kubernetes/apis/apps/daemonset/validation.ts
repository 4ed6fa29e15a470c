// Create and update validation of DaemonSets.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  required,
  specPath,
} from '../../../apimachinery/fieldErrors.ts';
import { validatePodTemplate } from '../../core/pod/spec.ts';
import {
  tryParseLabelSelector,
  validateLongRunning,
  validateTemplateMatchesSelector,
} from '../../core/pod/templateOwner.ts';
import { validateNonNegative } from '../../support/checks.ts';
import { toGoStruct } from '../../support/goStructs.ts';
import {
  getIntOrPercentValue,
  validateAtMost100Percent,
  validatePositiveIntOrPercent,
} from '../../validation/intOrPercent.ts';
import {
  isEmptySelector,
  toGoSelector,
  validateImmutableSelector,
  validateLabelSelector,
} from '../../validation/labels.ts';
import { strategyShape } from '../strategyShape.ts';

function validateRollingUpdate(at: FieldPath, { maxUnavailable, maxSurge }: Json): FieldError[] {
  const errors = [
    ...validatePositiveIntOrPercent(at.child('maxUnavailable'), maxUnavailable),
    ...validatePositiveIntOrPercent(at.child('maxSurge'), maxSurge),
    ...validateAtMost100Percent(at.child('maxUnavailable'), maxUnavailable),
    ...validateAtMost100Percent(at.child('maxSurge'), maxSurge),
  ];
  const both = getIntOrPercentValue(maxUnavailable) > 0 && getIntOrPercentValue(maxSurge) > 0;
  const neither = getIntOrPercentValue(maxUnavailable) === 0 && getIntOrPercentValue(maxSurge) === 0;
  if (both) errors.push(invalidValue(at.child('maxSurge'), maxSurge, 'may not be set when maxUnavailable is non-zero'));
  if (neither) errors.push(required(at.child('maxUnavailable'), 'cannot be 0 when maxSurge is 0'));
  return errors;
}

function validateStrategy(at: FieldPath, strategy: Json): FieldError[] {
  if (strategy.type === 'OnDelete') return [];
  if (strategy.type !== 'RollingUpdate')
    return [notSupported(at, toGoStruct(strategy, strategyShape), ['RollingUpdate', 'OnDelete'])];
  return strategy.rollingUpdate
    ? validateRollingUpdate(at.child('rollingUpdate'), strategy.rollingUpdate)
    : [required(at.child('rollingUpdate'))];
}

function validateSelector(at: FieldPath, spec: Json): FieldError[] {
  const selector = tryParseLabelSelector(spec.selector);
  return [
    ...validateLabelSelector(at.child('selector'), spec.selector),
    ...(selector ? validateTemplateMatchesSelector(at.child('template'), spec.template, selector) : []),
    ...(spec.selector && isEmptySelector(spec.selector)
      ? [invalidValue(at.child('selector'), toGoSelector(spec.selector), 'empty selector is invalid for daemonset')]
      : []),
  ];
}

export function validateDaemonSet({ spec }: Json): FieldError[] {
  const template = specPath.child('template');
  return [
    ...validateSelector(specPath, spec),
    ...validatePodTemplate(template, spec.template),
    ...validateLongRunning(template, spec.template, 'DaemonSet'),
    ...validateNonNegative(specPath.child('minReadySeconds'), spec.minReadySeconds),
    ...validateStrategy(specPath.child('updateStrategy'), spec.updateStrategy ?? {}),
    ...validateNonNegative(specPath.child('revisionHistoryLimit'), spec.revisionHistoryLimit),
  ];
}

export const validateDaemonSetUpdate = (set: Json, old: Json): FieldError[] => [
  ...validateImmutableSelector(specPath.child('selector'), set.spec.selector, old.spec.selector),
  ...validateDaemonSet(set),
];
