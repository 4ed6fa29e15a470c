// Validation and defaults for the rules, selectors and match conditions of webhooks and admission policies.

import type { Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  required,
  tooMany,
} from '../../apimachinery/fieldErrors.ts';
import { validateOptionalOneOf, validatePathSegment, validateQualifiedName } from '../support/checks.ts';
import { validateEach } from '../validation/each.ts';
import { validateLabelSelector } from '../validation/labels.ts';
import { type AdmissionCelScope, expressionErrors } from './expressions.ts';

const operations = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'];
const scopes = ['*', 'Cluster', 'Namespaced'];

/** Validates that a list is not empty and that `*`, if present, is its only item. */
function nonEmptyWithStar(at: FieldPath, values: readonly string[], star: string): FieldError[] {
  if (values.length === 0) return [required(at)];
  return values.length > 1 && values.includes('*') ? [invalidValue(at, values, star)] : [];
}

function resources(at: FieldPath, values: readonly string[]): FieldError[] {
  if (values.length === 0) return [required(at)];
  const errors: FieldError[] = [];
  const wholes = new Set<string>();
  const parts = new Set<string>();
  values.forEach((value, i) => {
    const [resource = '', part] = value.split(/\/(.*)/s);
    if (value === '') errors.push(required(at.index(i)));
    if (part === undefined) return;
    if (wholes.has(resource))
      errors.push(invalidValue(at.index(i), value, `if '${resource}/*' is present, must not specify ${value}`));
    if (parts.has(part))
      errors.push(invalidValue(at.index(i), value, `if '*/${part}' is present, must not specify ${value}`));
    if (part === '*') wholes.add(resource);
    if (resource === '*') parts.add(part);
  });

  if (values.length > 1 && values.includes('*/*'))
    errors.push(invalidValue(at, values, "if '*/*' is present, must not specify other resources"));
  // Upstream considers only the last resource that has no subresource.
  const last = values.findLast((value) => value !== '' && !value.includes('/'));
  if (values.includes('*') && last !== '*')
    errors.push(invalidValue(at, values, "if '*' is present, must not specify other resources without subresources"));
  return errors;
}

/** Validates a RuleWithOperations. */
export function ruleErrors(at: FieldPath, rule: Json): FieldError[] {
  const declared: string[] = rule.operations ?? [];
  return [
    ...nonEmptyWithStar(at.child('operations'), declared, "if '*' is present, must not specify other operations"),
    ...validateEach(at.child('operations'), declared, (item, operation) =>
      operations.includes(operation) ? [] : [notSupported(item, operation, operations)],
    ),
    ...nonEmptyWithStar(
      at.child('apiGroups'),
      rule.apiGroups ?? [],
      "if '*' is present, must not specify other API groups",
    ),
    ...nonEmptyWithStar(
      at.child('apiVersions'),
      rule.apiVersions ?? [],
      "if '*' is present, must not specify other API versions",
    ),
    ...validateEach(at.child('apiVersions'), rule.apiVersions, (item, version) =>
      version === '' ? [required(item)] : [],
    ),
    ...resources(at.child('resources'), rule.resources ?? []),
    ...validateOptionalOneOf(at.child('scope'), rule.scope, scopes),
  ];
}

/** Validates a NamedRuleWithOperations, a rule that can be limited to named objects. */
function namedRuleErrors(at: FieldPath, rule: Json): FieldError[] {
  const names: string[] = rule.resourceNames ?? [];
  const namesAt = at.child('resourceNames');
  const wrong = validateEach(namesAt, names, (item, name, i) => [
    ...validatePathSegment(item, name),
    ...(names.indexOf(name) < i ? [duplicate(item, name)] : []),
  ]);
  return [...wrong, ...ruleErrors(at, rule)];
}

/** Validates the MatchResources of a policy or binding. */
export function validateMatchResources(at: FieldPath, match: Json): FieldError[] {
  return [
    ...validateOptionalOneOf(at.child('matchPolicy'), match.matchPolicy, ['Equivalent', 'Exact']),
    ...(match.namespaceSelector ? validateLabelSelector(at.child('namespaceSelector'), match.namespaceSelector) : []),
    ...(match.objectSelector ? validateLabelSelector(at.child('objectSelector'), match.objectSelector) : []),
    ...validateEach(at.child('resourceRules'), match.resourceRules, namedRuleErrors),
    ...validateEach(at.child('excludeResourceRules'), match.excludeResourceRules, namedRuleErrors),
  ];
}

const maxConditions = 64;

export function validateMatchConditions(
  at: FieldPath,
  conditions: readonly Json[] | undefined,
  scope: AdmissionCelScope,
): FieldError[] {
  const seen = new Set<string>();
  const count = conditions?.length ?? 0;
  const errors = validateEach(at, conditions, (item, { name, expression = '' }) => {
    const trimmed = expression.trim();
    const own =
      trimmed === ''
        ? [required(item.child('expression'))]
        : expressionErrors(item.child('expression'), trimmed, scope, ['bool']);
    if (name) {
      own.push(...validateQualifiedName(item.child('name'), name));
      if (seen.has(name)) own.push(duplicate(item.child('name'), name));
      seen.add(name);
    } else own.push(required(item.child('name')));
    return own;
  });
  return count > maxConditions ? [tooMany(at, count, maxConditions), ...errors] : errors;
}

const defaultRules = (rules: Json[] | undefined): void => {
  for (const rule of rules ?? []) rule.scope ??= '*';
};

export function applyMatchDefaults(match: Json): void {
  match.matchPolicy ??= 'Equivalent';
  match.namespaceSelector ??= {};
  match.objectSelector ??= {};
  defaultRules(match.resourceRules);
  defaultRules(match.excludeResourceRules);
}

/** Applies the defaults shared by validating and mutating webhooks. */
export function applyWebhookDefaults(webhook: Json): void {
  webhook.failurePolicy ??= 'Fail';
  webhook.timeoutSeconds ??= 10;
  webhook.matchPolicy ??= 'Equivalent';
  webhook.namespaceSelector ??= {};
  webhook.objectSelector ??= {};
  if (webhook.clientConfig?.service) webhook.clientConfig.service.port ??= 443;
  defaultRules(webhook.rules);
}
