// Validation shared by validating and mutating webhooks.

import type { Json } from '#lib/json.ts';
import { duplicate, type FieldError, FieldPath, invalidValue, required } from '../../apimachinery/fieldErrors.ts';
import { isDNS1123Subdomain } from '../../apimachinery/names.ts';
import type { TableRowCell } from '../kind.ts';
import { validateDns1035Label, validateOneOf, validateOptionalOneOf } from '../support/checks.ts';
import { ageOf } from '../support/columns.ts';
import type { MutatingWebhookConfiguration, ValidatingWebhookConfiguration } from '../types.ts';
import { validateEach } from '../validation/each.ts';
import { validateLabelSelector } from '../validation/labels.ts';
import { clientConfigErrors } from './clientConfig.ts';
import { createAdmissionScope } from './expressions.ts';
import { ruleErrors, validateMatchConditions } from './matching.ts';

const versions = ['v1', 'v1beta1'];
const effects = ['None', 'NoneOnDryRun'];
const maxTimeoutSeconds = 30;

function fullyQualified(at: FieldPath, name: string | undefined): FieldError[] {
  if (!name) return [required(at)];
  const wrong = isDNS1123Subdomain(name);
  if (wrong.length > 0) return [invalidValue(at, name, wrong.join(','))];
  if (name.split('.').length >= 3) return [];
  return [invalidValue(at, name, 'should be a domain with at least three segments separated by dots')];
}

export function validateReviewVersions(at: FieldPath, list: readonly string[], detailIfEmpty?: string): FieldError[] {
  if (list.length === 0) return [required(at, detailIfEmpty)];
  const errors = validateEach(at, list, (item, version, i) =>
    list.indexOf(version) < i
      ? [invalidValue(item, version, 'duplicate version')]
      : validateDns1035Label(item, version),
  );
  return list.some((version) => versions.includes(version))
    ? errors
    : [...errors, invalidValue(at, list, `must include at least one of ${versions.join(', ')}`)];
}

function webhook(at: FieldPath, hook: Json, mutating: boolean): FieldError[] {
  const seconds = hook.timeoutSeconds;
  return [
    ...fullyQualified(at.child('name'), hook.name),
    ...validateEach(at.child('rules'), hook.rules, ruleErrors),
    ...validateOptionalOneOf(at.child('failurePolicy'), hook.failurePolicy, ['Fail', 'Ignore']),
    ...validateOptionalOneOf(at.child('matchPolicy'), hook.matchPolicy, ['Equivalent', 'Exact']),
    ...validateOneOf(at.child('sideEffects'), hook.sideEffects, effects, `must specify one of ${effects.join(', ')}`),
    ...(seconds !== undefined && (seconds < 1 || seconds > maxTimeoutSeconds)
      ? [invalidValue(at.child('timeoutSeconds'), seconds, 'the timeout value must be between 1 and 30 seconds')]
      : []),
    ...(hook.namespaceSelector ? validateLabelSelector(at.child('namespaceSelector'), hook.namespaceSelector) : []),
    ...(hook.objectSelector ? validateLabelSelector(at.child('objectSelector'), hook.objectSelector) : []),
    ...(mutating
      ? validateOptionalOneOf(at.child('reinvocationPolicy'), hook.reinvocationPolicy, ['IfNeeded', 'Never'])
      : []),
    ...clientConfigErrors(at.child('clientConfig'), hook.clientConfig),
    ...validateMatchConditions(at.child('matchConditions'), hook.matchConditions, createAdmissionScope({})),
    ...validateReviewVersions(
      at.child('admissionReviewVersions'),
      hook.admissionReviewVersions ?? [],
      `must specify one of ${versions.join(', ')}`,
    ),
  ];
}

export function validateWebhooks(configuration: Json, mutating: boolean): FieldError[] {
  const seen = new Set<string>();
  return validateEach(FieldPath.root('webhooks'), configuration.webhooks, (at, hook) => {
    const errors = webhook(at, hook, mutating);
    if (hook.name && seen.has(hook.name)) errors.push(duplicate(at.child('name'), hook.name));
    seen.add(hook.name);
    return errors;
  });
}

export const webhooksRow = (
  configuration: ValidatingWebhookConfiguration | MutatingWebhookConfiguration,
  now: number,
): TableRowCell[] => [configuration.metadata.name, configuration.webhooks?.length ?? 0, ageOf(configuration, now)];
