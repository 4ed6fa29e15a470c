// Evaluates x-kubernetes-validations: CEL rules on a value, including transition rules that compare it with the old
// value.

import { goQuote } from '#lib/go/goFormat.ts';
import { deepEqual, getOwn, isObject, type Json } from '#lib/json.ts';
import { type CelEvalResult, evaluateCel, runCel, toCel } from '../../../apimachinery/cel/cel.ts';
import { celRuntimeCostBudget, costLimitExceededMessage } from '../../../apimachinery/cel/celMeter.ts';
import {
  duplicate,
  type FieldError,
  forbiddenField,
  formatFieldError,
  invalidValue,
  omittedValue,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { type CelValidationRule, fieldSchema, findOldItem, type StructuralSchema } from './structural.ts';

export function hasRules(schema: StructuralSchema): boolean {
  if (schema['x-kubernetes-validations']?.length) return true;
  const { additionalProperties, items, properties = {} } = schema;
  if (additionalProperties && additionalProperties !== true && hasRules(additionalProperties)) return true;
  return (items !== undefined && hasRules(items)) || Object.values(properties).some(hasRules);
}

/** The result of the rules. Failures on values that an update left unchanged are warnings (ratcheting). */
export interface RuleValidationResult {
  errors: FieldError[];
  warnings: string[];
}

/** The results so far and the remaining cost budget. No further rule runs once the budget is negative. */
interface RuleEvaluation extends RuleValidationResult {
  budget: number;
}

const isTransition = ({ rule }: CelValidationRule): boolean => /\boldSelf\b/.test(rule);
const nameOf = ({ message, rule }: CelValidationRule): string => (message || rule).trim();

/** Runs an expression and charges its cost to the budget. Returns undefined if the cost exceeds the budget. */
function run(
  evaluation: RuleEvaluation,
  expression: string,
  variables: Record<string, unknown>,
): CelEvalResult | undefined {
  const outcome = runCel(expression, variables);
  const isTooMuch = outcome.cost > evaluation.budget;
  evaluation.budget = isTooMuch || outcome.fault === costLimitExceededMessage ? -1 : evaluation.budget - outcome.cost;
  return isTooMuch ? undefined : outcome;
}

const longestMessage = 5 * 1024;

const isMessage = (value: unknown): value is string =>
  typeof value === 'string' &&
  value.trim() !== '' &&
  !value.trim().includes('\n') &&
  Buffer.byteLength(value.trim()) <= longestMessage;

/**
 * Returns a rule's failure message. Falls back to `message` if messageExpression has no usable result, but not if it
 * exceeds a cost limit.
 */
function messageOf(evaluation: RuleEvaluation, rule: CelValidationRule, variables: Record<string, unknown>): string {
  if (rule.messageExpression) {
    const outcome = run(evaluation, rule.messageExpression, variables);
    if (!outcome)
      return 'messageExpression evaluation failed due to running out of cost budget, no further validation rules will be run';
    if (evaluation.budget < 0)
      return `no further validation rules will be run due to call cost exceeds limit for messageExpression: ${goQuote(rule.messageExpression)}`;
    if (isMessage(outcome.value)) return outcome.value.trim();
  }
  return rule.message ? rule.message.trim() : `failed rule: ${nameOf(rule)}`;
}

function errorOf(
  at: string,
  rule: CelValidationRule,
  value: Json,
  schema: StructuralSchema,
  detail: string,
): FieldError {
  const path = `${at}${rule.fieldPath ?? ''}`.replace(/^\./, '') || '<nil>';
  const displayed = schema.type === 'object' || schema.type === 'array' ? omittedValue : value;
  if (rule.reason === 'FieldValueForbidden') return forbiddenField(path, detail);
  if (rule.reason === 'FieldValueRequired') return required(path, detail);
  if (rule.reason === 'FieldValueDuplicate') return duplicate(path, displayed);
  return invalidValue(path, displayed, detail);
}

/** Returns the rule's `oldSelf`, wrapped in a CEL optional if optionalOldSelf is set. */
function oldSelfOf(rule: CelValidationRule, old: Json, schema: StructuralSchema): unknown {
  if (!rule.optionalOldSelf) return toCel(old, schema as never);
  return old === undefined
    ? evaluateCel('optional.none()', {})
    : evaluateCel('optional.of(value)', { value: toCel(old, schema as never) });
}

function formatRuleError(rule: CelValidationRule, fault: string): string {
  if (fault === costLimitExceededMessage)
    return `'${fault}': no further validation rules will be run due to call cost exceeds limit for rule: ${nameOf(rule)}`;
  if (fault.startsWith('no such overload'))
    return `'${fault}': call arguments did not match a supported operator, function or macro signature for rule: ${nameOf(rule)}`;
  return `${fault} evaluating rule: ${nameOf(rule)}`;
}

const outOfBudget = 'validation failed due to running out of cost budget, no further validation rules will be run';

function check(
  evaluation: RuleEvaluation,
  at: string,
  rule: CelValidationRule,
  value: Json,
  schema: StructuralSchema,
  old: Json,
): void {
  const transition = isTransition(rule);
  if (transition && old === undefined && !rule.optionalOldSelf) return;
  const variables: Record<string, unknown> = { self: toCel(value, schema as never) };
  if (transition) variables.oldSelf = oldSelfOf(rule, old, schema);
  const refuse = (detail: string): number =>
    evaluation.errors.push(invalidValue(at || '<nil>', schema.type ?? '', detail));
  const outcome = run(evaluation, rule.rule, variables);
  if (!outcome) refuse(outOfBudget);
  else if (outcome.fault !== undefined) refuse(formatRuleError(rule, outcome.fault));
  else if (outcome.value !== true) {
    const detail = messageOf(evaluation, rule, variables);
    const error =
      evaluation.budget < 0
        ? invalidValue(at || '<nil>', schema.type ?? '', detail)
        : errorOf(at, rule, value, schema, detail);
    if (!transition && old !== undefined && deepEqual(value, old)) evaluation.warnings.push(formatFieldError(error));
    else evaluation.errors.push(error);
  }
}

function walk(evaluation: RuleEvaluation, path: string, value: Json, schema: StructuralSchema, old: Json): void {
  if (value === null || value === undefined) return;
  for (const rule of schema['x-kubernetes-validations'] ?? []) {
    if (evaluation.budget < 0) return;
    check(evaluation, path, rule, value, schema, old);
  }
  if (evaluation.budget < 0) return;
  if (Array.isArray(value)) {
    const { items } = schema;
    if (items)
      value.forEach((item, i) => walk(evaluation, `${path}[${i}]`, item, items, findOldItem(schema, item, old)));
  } else if (isObject(value)) {
    for (const field of Object.keys(value).sort()) {
      const child = fieldSchema(schema, field);
      const at = getOwn(schema.properties, field) ? `${path ? `${path}.` : ''}${field}` : `${path}[${field}]`;
      if (child) walk(evaluation, at, value[field], child, isObject(old) ? old[field] : undefined);
    }
  }
}

/** Evaluates the rules of a schema and all its subschemas against a value. */
export function evaluateSchemaRules(
  path: string,
  value: Json,
  schema: StructuralSchema,
  old: Json,
): RuleValidationResult {
  const evaluation: RuleEvaluation = { errors: [], warnings: [], budget: celRuntimeCostBudget };
  if (hasRules(schema)) walk(evaluation, path, value, schema, old);
  return evaluation;
}
