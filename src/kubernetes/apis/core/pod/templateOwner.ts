// Selector and Pod template validation shared by kinds that keep Pods running from a template.
import { tryOr } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { fromLabelSelector, type Selector } from '../../../apimachinery/labels.ts';
import type { FieldValidator } from '../../validation/each.ts';
import { isEmptySelector, toGoSelector, validateLabelSelector } from '../../validation/labels.ts';
import { validatePodTemplate } from './spec.ts';

/** The selector must be present and non-empty. `owner` is the kind's name in upstream's error message. */
function validateSelector(at: FieldPath, selector: Json, owner: string): FieldError[] {
  if (!selector) return [required(at)];
  return [
    ...validateLabelSelector(at, selector),
    ...(isEmptySelector(selector)
      ? [invalidValue(at, toGoSelector(selector), `empty selector is invalid for ${owner}`)]
      : []),
  ];
}

/** Parses a label selector; returns undefined if it is invalid. */
export function tryParseLabelSelector(selector: Json): Selector | undefined {
  return tryOr(() => fromLabelSelector(selector), undefined);
}

export const selectorMismatchMessage = '`selector` does not match template `labels`';

/** The template's labels must match the selector. */
export function validateTemplateMatchesSelector(at: FieldPath, template: Json, selector: Selector): FieldError[] {
  const labels = template?.metadata?.labels;
  return selector.empty || selector.matches(labels)
    ? []
    : [invalidValue(at.child('metadata', 'labels'), labels ?? null, selectorMismatchMessage)];
}

/** Long-running Pods need restartPolicy Always and no activeDeadlineSeconds. `kind` is used in the error message. */
export function validateLongRunning(at: FieldPath, template: Json, kind: string): FieldError[] {
  const spec = template?.spec ?? {};
  const errors: FieldError[] = [];
  if (spec.restartPolicy !== 'Always')
    errors.push(notSupported(at.child('spec', 'restartPolicy'), spec.restartPolicy ?? '', ['Always']));
  if (spec.activeDeadlineSeconds !== undefined)
    errors.push(
      forbiddenField(at.child('spec', 'activeDeadlineSeconds'), `activeDeadlineSeconds in ${kind} is not Supported`),
    );
  return errors;
}

export interface WorkloadErrorWording {
  /** The kind's name in the error for an empty selector. */
  owner: string;
  /** The kind's name in the error for activeDeadlineSeconds. */
  kind: string;
  /** The error detail for a selector that cannot be parsed. */
  unreadable: string;
}

/**
 * Validates the selector and template of a Deployment, ReplicaSet or StatefulSet. The template is skipped if the
 * selector cannot be parsed.
 */
export function validateSelectorAndTemplate(
  spec: Json,
  at: FieldPath,
  names: WorkloadErrorWording,
  checkTemplate: FieldValidator = validatePodTemplate,
): FieldError[] {
  const errors = validateSelector(at.child('selector'), spec.selector, names.owner);
  const selector = tryParseLabelSelector(spec.selector);
  if (!selector) return [...errors, invalidValue(at.child('selector'), toGoSelector(spec.selector), names.unreadable)];
  const template = at.child('template');
  return [
    ...errors,
    ...validateTemplateMatchesSelector(template, spec.template, selector),
    ...checkTemplate(template, spec.template),
    ...validateLongRunning(template, spec.template, names.kind),
  ];
}
