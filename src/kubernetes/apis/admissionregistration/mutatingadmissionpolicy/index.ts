// MutatingAdmissionPolicy: CEL mutations that are applied to requests.

import { getOwn, type Json } from '#lib/json.ts';
import {
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  required,
  specPath,
} from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateOneOf } from '../../support/checks.ts';
import type { MutatingAdmissionPolicy } from '../../types.ts';
import { validateEach } from '../../validation/each.ts';
import { expressionErrors, withVariables } from '../expressions.ts';
import { applyPolicyDefaults, policyErrors, policyRow, policyScope } from '../policies.ts';

const forms: Readonly<Record<string, readonly [field: string, other: string]>> = {
  ApplyConfiguration: ['applyConfiguration', 'jsonPatch'],
  JSONPatch: ['jsonPatch', 'applyConfiguration'],
};
const operations = ['*', 'CONNECT', 'CREATE', 'UPDATE'];

const mutationErrors =
  (spec: Json) =>
  (at: FieldPath, mutation: Json): FieldError[] => {
    const { patchType } = mutation;
    const form = getOwn(forms, patchType);
    if (!form) return validateOneOf(at.child('patchType'), patchType, Object.keys(forms));

    const [field, other] = form;
    const expression = (mutation[field]?.expression ?? '').trim();
    const expressionAt = at.child(field, 'expression');
    const errors: FieldError[] = [];
    if (!mutation[field]) errors.push(required(at.child(field), `must be specified when patchType is ${patchType}`));
    else if (expression === '') errors.push(required(expressionAt));
    else errors.push(...expressionErrors(expressionAt, expression, withVariables(policyScope(spec), spec.variables)));

    return mutation[other]
      ? [...errors, invalidValue(at.child(other), `{${other}}`, `must not be specified when patchType is ${patchType}`)]
      : errors;
  };

/** Rejects unsupported operations, notably DELETE: an object being deleted cannot be mutated. */
function operationErrors(spec: Json): FieldError[] {
  const at = specPath.child('matchConstraints', 'resourceRules', 'operations');
  const declared: string[] = (spec.matchConstraints?.resourceRules ?? []).flatMap(
    (rule: Json) => rule.operations ?? [],
  );
  return declared
    .filter((operation) => !operations.includes(operation))
    .map((operation) => notSupported(at, operation, operations));
}

function validatePolicy({ spec = {} }: Json): FieldError[] {
  const mutations = specPath.child('mutations');
  return [
    ...policyErrors(spec),
    ...operationErrors(spec),
    ...(spec.mutations?.length
      ? validateEach(mutations, spec.mutations, mutationErrors(spec))
      : [required(mutations, 'mutations must contain at least one item')]),
    ...validateOneOf(specPath.child('reinvocationPolicy'), spec.reinvocationPolicy, ['IfNeeded', 'Never']),
  ];
}

export const mutatingAdmissionPolicy: Kind<MutatingAdmissionPolicy> = {
  resource: 'mutatingadmissionpolicies.admissionregistration.k8s.io',
  generation: 'spec',
  applyDefaults: applyPolicyDefaults,
  validate: validatePolicy,
  row: (object, { now }) => policyRow(object, object.spec?.mutations?.length ?? 0, now),
};
