// Evaluates the CEL expressions of admission policies, including cost budgets and evaluation errors.

import { hasLength } from '#lib/tuples.ts';
import { CelError, type CelEvalResult, runCel } from '../../../apimachinery/cel/cel.ts';
import { celMatchConditionsBudget, celRuntimeCostBudget } from '../../../apimachinery/cel/celMeter.ts';
import type { ValidatingWebhook } from '../../../apis/types.ts';

/** An expression failed to evaluate. The message appears in the denial. */
export class PolicyEvaluationError extends Error {}

/** The cost budget is exhausted, so the policy's remaining expressions are not evaluated. */
export class CostBudgetExceededError extends PolicyEvaluationError {
  constructor() {
    super('validation failed due to running out of cost budget, no further validation rules will be run');
  }
}

/** The remaining CEL cost budget of a policy for one object. The policy's variables also count against it. */
export interface CelCostBudget {
  left: number;
}

export const createCostBudget = (): CelCostBudget => ({ left: celRuntimeCostBudget });

function tryRunCel(expression: string, variables: Record<string, unknown>): CelEvalResult {
  try {
    return runCel(expression, variables);
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    return { fault: error.message, cost: 0 };
  }
}

export function evaluatePolicyExpression(
  expression: string,
  variables: Record<string, unknown>,
  budget: CelCostBudget = createCostBudget(),
): unknown {
  const { value, fault, cost } = tryRunCel(expression, variables);
  budget.left -= cost;
  if (budget.left < 0) throw new CostBudgetExceededError();
  if (fault !== undefined) throw new PolicyEvaluationError(`expression '${expression}' resulted in error: ${fault}`);
  return value;
}

/** Evaluates the policy's matchConditions. One false condition skips the policy, even if others fail to evaluate. */
export function matchesConditions(
  { matchConditions, failurePolicy }: Pick<ValidatingWebhook, 'matchConditions' | 'failurePolicy'>,
  variables: Record<string, unknown>,
): boolean | PolicyEvaluationError {
  const errors: PolicyEvaluationError[] = [];
  const budget = { left: celMatchConditionsBudget };
  for (const { expression } of matchConditions ?? []) {
    try {
      if (evaluatePolicyExpression(expression, variables, budget) !== true) return false;
    } catch (error) {
      if (!(error instanceof PolicyEvaluationError)) throw error;
      if (error instanceof CostBudgetExceededError) return failurePolicy === 'Ignore' ? false : error;
      errors.push(error);
    }
  }
  if (errors.length === 0) return true;
  if (failurePolicy === 'Ignore') return false;
  return hasLength(errors, 1)
    ? errors[0]
    : new PolicyEvaluationError(`[${errors.map(({ message }) => message).join(', ')}]`);
}

/** Policies and webhook configurations are exempt from policies; otherwise a broken policy could never be removed. */
const group = 'admissionregistration.k8s.io';
const exempt = new Set([
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
  'mutatingwebhookconfigurations',
]);

/** Authentication and authorization reviews are only queries and are also exempt. */
const reviews = new Set(['authentication.k8s.io', 'authorization.k8s.io']);

export const isExemptFromPolicies = (resource: { group: string; resource: string }): boolean =>
  (resource.group === group && exempt.has(resource.resource)) ||
  reviews.has(resource.group) ||
  (resource.group === '' && resource.resource === 'bindings');
