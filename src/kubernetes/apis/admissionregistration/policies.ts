// Defaults, validation and table rows shared by validating and mutating admission policies and their bindings.

import type { Json } from '#lib/json.ts';
import { isReserved } from '../../apimachinery/cel/celNames.ts';
import { dynType, objectType } from '../../apimachinery/cel/celTypes.ts';
import {
  duplicate,
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  specPath,
} from '../../apimachinery/fieldErrors.ts';
import { formatLabels } from '../../apimachinery/labels.ts';
import { isDNS1035Label, isDNS1123Subdomain } from '../../apimachinery/names.ts';
import type { TableRowCell } from '../kind.ts';
import {
  validateDns1123Subdomain,
  validateOneOf,
  validateOptionalOneOf,
  validatePathSegment,
} from '../support/checks.ts';
import { ageOf } from '../support/columns.ts';
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from '../types.ts';
import { validateEach } from '../validation/each.ts';
import { validateLabelSelector } from '../validation/labels.ts';
import { type AdmissionCelScope, createAdmissionScope, expressionErrors, withVariables } from './expressions.ts';
import { applyMatchDefaults, validateMatchConditions, validateMatchResources } from './matching.ts';

const noVariables = objectType('kubernetes.variables', {});

export function applyPolicyDefaults({ spec }: Json): void {
  if (!spec) return;
  spec.failurePolicy ??= 'Fail';
  if (spec.matchConstraints) applyMatchDefaults(spec.matchConstraints);
}

export function applyBindingDefaults({ spec }: Json): void {
  if (spec?.matchResources) applyMatchDefaults(spec.matchResources);
}

function paramKind(at: FieldPath, kind: Json): FieldError[] {
  if (!kind) return [];
  const { apiVersion = '', kind: name = '' } = kind;
  const versionAt = at.child('apiVersion');
  const errors: FieldError[] = [];
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  const wrong = (value: string, messages: readonly string[], before = ''): FieldError[] =>
    messages.length > 0 ? [invalidValue(versionAt, value, before + messages.join(','))] : [];
  if (apiVersion === '') errors.push(required(versionAt));
  else if (apiVersion.split('/').length > 2)
    errors.push(invalidValue(versionAt, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  else {
    if (group !== '') errors.push(...wrong(group, isDNS1123Subdomain(group)));
    errors.push(
      ...(version === ''
        ? [invalidValue(versionAt, apiVersion, 'version must be specified')]
        : wrong(version, isDNS1035Label(version))),
    );
  }

  if (name === '') return [...errors, required(at.child('kind'))];
  const nameErrors = isDNS1035Label(name.toLowerCase());
  return nameErrors.length > 0
    ? [
        ...errors,
        invalidValue(
          at.child('kind'),
          name,
          `may have mixed case, but should otherwise match: ${nameErrors.join(',')}`,
        ),
      ]
    : errors;
}

/** Returns the built-in CEL variables of a policy, excluding those declared in spec.variables. */
export const policyScope = (spec: Json, authorizer = true): AdmissionCelScope =>
  createAdmissionScope({ authorizer, params: spec.paramKind ? dynType : undefined });

const identifier = /^[_a-zA-Z][_a-zA-Z0-9]*$/;

function variableErrors(spec: Json): FieldError[] {
  const all: Json[] = spec.variables ?? [];
  return validateEach(specPath.child('variables'), all, (at, { name = '', expression = '' }, i) => {
    const errors: FieldError[] = [];
    if (name.trim() === '') errors.push(required(at.child('name'), 'name is not specified'));
    else if (!identifier.test(name) || isReserved(name))
      errors.push(invalidValue(at.child('name'), name, 'must be a valid CEL identifier'));
    if (expression.trim() === '') return [...errors, required(at.child('expression'), 'expression is not specified')];
    const scope = withVariables(policyScope(spec), all.slice(0, i));
    return [
      ...errors,
      ...expressionErrors(
        at.child('expression'),
        expression,
        'variables' in scope ? scope : { ...scope, variables: noVariables },
      ),
    ];
  });
}

/** Validates the fields common to both policy kinds, that is, all but validations and mutations. */
export function policyErrors(spec: Json): FieldError[] {
  const constraints = specPath.child('matchConstraints');
  const match = spec.matchConstraints;
  return [
    ...validateOptionalOneOf(specPath.child('failurePolicy'), spec.failurePolicy, ['Fail', 'Ignore']),
    ...paramKind(specPath.child('paramKind'), spec.paramKind),
    ...(match ? validateMatchResources(constraints, match) : [required(constraints)]),
    ...(match && !match.resourceRules?.length ? [required(constraints.child('resourceRules'))] : []),
    ...validateMatchConditions(specPath.child('matchConditions'), spec.matchConditions, policyScope(spec)),
    ...variableErrors(spec),
  ];
}

function paramRef(at: FieldPath, ref: Json): FieldError[] {
  if (!ref) return [];
  const errors: FieldError[] = [];
  const { name, selector, parameterNotFoundAction: missing } = ref;
  if (name) {
    errors.push(...validatePathSegment(at.child('name'), name));
    if (selector) errors.push(forbiddenField(at.child('name'), 'name and selector are mutually exclusive'));
  }
  if (selector) {
    errors.push(...validateLabelSelector(at.child('selector'), selector));
    if (name) errors.push(forbiddenField(at.child('selector'), 'name and selector are mutually exclusive'));
  }
  if (!name && !selector) errors.push(required(at, 'one of name or selector must be specified'));
  return [...errors, ...validateOneOf(at.child('parameterNotFoundAction'), missing, ['Deny', 'Allow'])];
}

export function bindingErrors({ spec = {} }: Json): FieldError[] {
  return [
    ...(spec.policyName
      ? validateDns1123Subdomain(specPath.child('policyName'), spec.policyName)
      : [required(specPath.child('policyName'))]),
    ...paramRef(specPath.child('paramRef'), spec.paramRef),
    ...(spec.matchResources ? validateMatchResources(specPath.child('matchResources'), spec.matchResources) : []),
  ];
}

const actions = ['Audit', 'Deny', 'Warn'];

export function validateValidationActions(list: readonly string[] | undefined): FieldError[] {
  const at = specPath.child('validationActions');
  if (!list?.length) return [required(at, 'at least one validation action is required')];
  const errors = validateEach(at, list, (item, action, i) => [
    ...(actions.includes(action) ? [] : [notSupported(item, action, actions)]),
    ...(list.indexOf(action) < i ? [duplicate(item, action)] : []),
  ]);
  if (!list.includes('Deny') || !list.includes('Warn')) return errors;
  return [
    ...errors,
    invalidValue(
      at,
      list,
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
    ),
  ];
}

export function policyRow(
  policy: ValidatingAdmissionPolicy | MutatingAdmissionPolicy,
  count: number,
  now: number,
): TableRowCell[] {
  const kind = policy.spec?.paramKind;
  return [policy.metadata.name, count, kind ? `${kind.apiVersion}/${kind.kind}` : '<unset>', ageOf(policy, now)];
}

function formatParamRef(ref: Json): string {
  if (!ref) return '<unset>';
  if (ref.name) return `${ref.namespace || '*'}/${ref.name}`;
  return ref.selector ? formatLabels(ref.selector.matchLabels) : '<unset>';
}

export function bindingRow(
  { metadata, spec }: ValidatingAdmissionPolicyBinding | MutatingAdmissionPolicyBinding,
  now: number,
): TableRowCell[] {
  const ref = spec?.paramRef;
  const params = formatParamRef(ref);
  return [metadata.name, spec?.policyName ?? '', params, ageOf({ metadata }, now)];
}
