// The ValidatingAdmissionPolicy admission plugin: checks requests against the CEL validations of bound policies.
import { compareText } from '#lib/strings.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import { type ApiError, forbidden } from '../../../apimachinery/status.ts';
import type {
  AuditAnnotation,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  Validation,
} from '../../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader } from '../types.ts';
import {
  type CelCostBudget,
  CostBudgetExceededError,
  createCostBudget,
  evaluatePolicyExpression,
  isExemptFromPolicies,
  matchesConditions,
  PolicyEvaluationError,
} from './evaluation.ts';
import { matchesResources } from './matching.ts';
import { PolicyParamsError, resolvePolicyParams } from './params.ts';
import { buildPolicyVariables } from './variables.ts';

interface Failure {
  message: string;
  reason?: string;
  /** Deny regardless of the binding's validationActions. */
  always?: boolean;
  /** The failure is attributed to the policy, not to a binding. */
  ofPolicy?: boolean;
}

const codes: Readonly<Record<string, number>> = {
  Unauthorized: 401,
  Forbidden: 403,
  Invalid: 422,
  RequestEntityTooLarge: 413,
};

function messageOf(validation: Validation, variables: Record<string, unknown>, budget: CelCostBudget): string {
  if (validation.messageExpression) {
    try {
      const text = evaluatePolicyExpression(validation.messageExpression, variables, budget);
      if (typeof text === 'string' && text.trim() !== '' && !text.trim().includes('\n')) return text.trim();
    } catch (error) {
      // Fall back to the static message if messageExpression fails to evaluate.
      if (!(error instanceof PolicyEvaluationError)) throw error;
      if (error instanceof CostBudgetExceededError) return `failed messageExpression: ${error.message}`;
    }
  }
  return validation.message?.trim() || `failed expression: ${validation.expression.trim()}`;
}

/** Converts an evaluation error to a failure, or to none if failurePolicy is Ignore. */
const evaluationErrorFailures = (
  policy: ValidatingAdmissionPolicy,
  message: string,
  more: Partial<Failure> = {},
): Failure[] => (policy.spec.failurePolicy === 'Ignore' ? [] : [{ message, ...more }]);

function validationFailures(
  policy: ValidatingAdmissionPolicy,
  validation: Validation,
  variables: Record<string, unknown>,
  budget: CelCostBudget,
): Failure[] {
  try {
    return evaluatePolicyExpression(validation.expression, variables, budget) === true
      ? []
      : [{ message: messageOf(validation, variables, budget), reason: validation.reason }];
  } catch (error) {
    if (!(error instanceof PolicyEvaluationError) || error instanceof CostBudgetExceededError) throw error;
    return evaluationErrorFailures(policy, error.message);
  }
}

/** Runs the policy's validations. If one exhausts the cost budget, that error replaces all results. */
function runValidations(
  policy: ValidatingAdmissionPolicy,
  variables: Record<string, unknown>,
  budget: CelCostBudget,
): Failure[] {
  try {
    return (policy.spec.validations ?? []).flatMap((validation) =>
      validationFailures(policy, validation, variables, budget),
    );
  } catch (error) {
    if (!(error instanceof CostBudgetExceededError)) throw error;
    return evaluationErrorFailures(policy, error.message);
  }
}

/** Audit annotations are only logged, but their expressions must still evaluate successfully. */
function annotationFailures(
  policy: ValidatingAdmissionPolicy,
  annotation: AuditAnnotation,
  variables: Record<string, unknown>,
): Failure[] {
  try {
    const value = evaluatePolicyExpression(annotation.valueExpression, variables);
    if (value === null || typeof value === 'string') return [];
    return evaluationErrorFailures(
      policy,
      `valueExpression '${annotation.valueExpression}' resulted in unsupported return type: ${typeof value}. Return type must be either string or null.`,
      { always: true },
    );
  } catch (error) {
    if (error instanceof PolicyEvaluationError) return evaluationErrorFailures(policy, error.message, { always: true });
    throw error;
  }
}

function failuresFor(
  policy: ValidatingAdmissionPolicy,
  params: KubeObject | undefined,
  request: AdmissionRequest,
): Failure[] {
  const budget = createCostBudget();
  const variables = buildPolicyVariables(request, params, policy.spec.variables, budget);
  const matchResult = matchesConditions(policy.spec, variables);
  if (matchResult instanceof PolicyEvaluationError) return [{ message: matchResult.message }];
  if (!matchResult) return [];
  return [
    ...runValidations(policy, variables, budget),
    ...(policy.spec.auditAnnotations ?? []).flatMap((annotation) => annotationFailures(policy, annotation, variables)),
  ];
}

function failuresOf(
  policy: ValidatingAdmissionPolicy,
  binding: ValidatingAdmissionPolicyBinding,
  request: AdmissionRequest,
): Failure[] {
  const params = resolvePolicyParams(policy, binding, request);
  if (!(params instanceof PolicyParamsError)) return params.flatMap((one) => failuresFor(policy, one, request));
  const { ofPolicy, message } = params;
  return evaluationErrorFailures(policy, `failed to configure ${ofPolicy ? 'policy' : 'binding'}: ${message}`, {
    always: true,
    ofPolicy,
  });
}

function createDenialError(
  request: AdmissionRequest,
  policy: ValidatingAdmissionPolicy,
  binding: ValidatingAdmissionPolicyBinding,
  { message, reason = 'Invalid', ofPolicy }: Failure,
): ApiError {
  const policyDescription = ofPolicy
    ? `'${policy.metadata.name}'`
    : `'${policy.metadata.name}' with binding '${binding.metadata.name}'`;
  const text = `ValidatingAdmissionPolicy ${policyDescription} denied request: ${message}`;
  const error = forbidden(request.resource, request.name, text);
  Object.assign(error.status, {
    reason,
    code: codes[reason] ?? 422,
    details: { ...error.status.details, causes: [{ message: text }] },
  });
  return error.because({ type: 'policy', name: policy.metadata.name, message });
}

/** Returns policy and binding pairs sorted by policy name, because upstream evaluates one policy at a time. */
function listBoundPolicies(
  request: AdmissionRequest,
): { policy: ValidatingAdmissionPolicy; binding: ValidatingAdmissionPolicyBinding }[] {
  const { list, find } = createAdmissionReader(request);
  const pairs = list('validatingadmissionpolicybindings.admissionregistration.k8s.io').flatMap((binding) => {
    const policy = find('validatingadmissionpolicies.admissionregistration.k8s.io', binding.spec.policyName);
    return policy ? [{ policy, binding }] : [];
  });
  return pairs.sort((a, b) => compareText(a.policy.metadata.name, b.policy.metadata.name));
}

export const validatingAdmissionPolicy: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  validate(request) {
    if (isExemptFromPolicies(request.resource)) return;
    let denial: ApiError | undefined;
    for (const { policy, binding } of listBoundPolicies(request)) {
      if (
        !matchesResources(policy.spec.matchConstraints, request) ||
        !matchesResources(binding.spec.matchResources, request)
      )
        continue;
      for (const failure of failuresOf(policy, binding, request)) {
        const actions = binding.spec.validationActions ?? [];
        if (!failure.always && actions.includes('Warn')) {
          request.context.warn(
            `Validation failed for ValidatingAdmissionPolicy '${policy.metadata.name}' with binding '${binding.metadata.name}': ${failure.message}`,
          );
        }
        if (failure.always || actions.includes('Deny')) denial ??= createDenialError(request, policy, binding, failure);
      }
    }
    if (denial) throw denial;
  },
};
