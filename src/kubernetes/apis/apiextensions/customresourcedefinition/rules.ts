// Validates the x-kubernetes-validations of a CRD schema: the fields of each rule, and whether its expressions compile.

import type { Json } from '#lib/json.ts';
import { compileCel } from '../../../apimachinery/cel/cel.ts';
import { type CelSizeBounds, maxCardinality } from '../../../apimachinery/cel/celSizes.ts';
import { type CelType, optionalType } from '../../../apimachinery/cel/celTypes.ts';
import {
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import { validateEach } from '../../validation/each.ts';
import { resolveSchemaField } from './fieldPath.ts';

const reasons = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];

const goRule: GoStruct = [
  ['Rule', 'rule', ''],
  ['Message', 'message', ''],
  ['MessageExpression', 'messageExpression', ''],
  ['Reason', 'reason', null],
  ['FieldPath', 'fieldPath', ''],
  ['OptionalOldSelf', 'optionalOldSelf', null],
];

const hasLineBreaks = (text: string): boolean => /[\n\r]/.test(text);

function messageErrors(at: FieldPath, rule: string, message: string): FieldError[] {
  const plainRule = rule.trim();
  const plain = message.trim();
  if (plainRule === '') return [required(at.child('rule'), 'rule is not specified')];
  if (message !== '' && plain === '')
    return [invalidValue(at.child('message'), message, 'must be non-empty if specified')];
  if (hasLineBreaks(plain)) return [invalidValue(at.child('message'), message, 'must not contain line breaks')];
  return hasLineBreaks(plainRule) && plain === ''
    ? [required(at.child('message'), 'message must be specified if rule contains line breaks')]
    : [];
}

/** Validates the fields of a schema's rules, without compiling them. */
export function ruleFormErrors(at: FieldPath, schema: Json): FieldError[] {
  return validateEach(
    at.child('x-kubernetes-validations'),
    schema['x-kubernetes-validations'],
    (item, { rule = '', message = '', messageExpression = '', reason, fieldPath = '' }) => {
      const errors = messageErrors(item, rule, message);
      if (messageExpression !== '' && messageExpression.trim() === '')
        errors.push(required(item.child('messageExpression'), 'messageExpression must be non-empty if specified'));
      if (reason !== undefined && !reasons.includes(reason))
        errors.push(notSupported(item.child('reason'), reason, reasons));

      const pathAt = item.child('fieldPath');
      if (fieldPath !== '' && fieldPath.trim() === '')
        errors.push(invalidValue(pathAt, fieldPath, 'must be non-empty if specified'));
      if (hasLineBreaks(fieldPath)) errors.push(invalidValue(pathAt, fieldPath, 'must not contain line breaks'));
      if (fieldPath !== '' && typeof resolveSchemaField(fieldPath, schema) === 'string')
        errors.push(invalidValue(pathAt, fieldPath, 'must be a valid path'));
      return errors;
    },
  );
}

/** The type and position of the value that a rule validates. */
export interface CelRuleTarget {
  self: CelType;
  size: CelSizeBounds | undefined;
  /** The maximum number of occurrences in an object; undefined if only the request size limits it. */
  times: number | undefined;
  /** The path below which values cannot be correlated with their old values. */
  uncorrelatable: FieldPath | undefined;
}

/** The cost limit for one rule. */
const maxRuleCost = 10_000_000;

const hint =
  '(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)';

/**
 * Returns a message such as `estimated rule cost exceeds budget by factor of 2.5x`, or undefined if the cost is within
 * budget.
 */
export function formatBudgetExceeded(name: string, cost: number, budget: number): string | undefined {
  const factor = cost / budget;
  if (factor <= 1) return undefined;
  return `${name} exceeds budget by factor of ${factor > 100 ? 'more than 100x' : factor < 1.5 ? `${factor.toFixed(6)}x` : `${factor.toFixed(1)}x`} ${hint}`;
}

/** Compiles a rule and returns its cost and compilation errors. */
function compileErrors(
  at: FieldPath,
  whole: Json,
  { self, size, times, uncorrelatable }: CelRuleTarget,
  observe: RuleCostObserver,
): FieldError[] {
  const { rule = '', messageExpression = '', optionalOldSelf } = whole;
  const scope = { self, oldSelf: optionalOldSelf ? optionalType(self) : self };
  const displayed = toGoStruct(whole, goRule);
  const compiled = compileCel(rule, scope);
  const errors: FieldError[] = [];
  const costs: FieldError[] = [];
  const charge = (field: string, name: string, cost: number): void => {
    const text = formatBudgetExceeded(name, cost, maxRuleCost);
    if (text) costs.push(forbiddenField(at.child(field), text));
    observe(at.child(field), cost);
  };
  if (size && compiled.cost)
    charge('rule', 'estimated rule cost', compiled.cost(size) * (times ?? maxCardinality(size)));
  if (compiled.fault) errors.push(invalidValue(at.child('rule'), displayed, `compilation failed: ${compiled.fault}`));
  else if (compiled.type !== 'bool')
    errors.push(invalidValue(at.child('rule'), displayed, 'cel expression must evaluate to a bool'));
  else if (messageExpression) {
    const message = compileCel(messageExpression, scope);
    const messageAt = at.child('messageExpression');
    if (message.fault)
      errors.push(invalidValue(messageAt, displayed, `messageExpression compilation failed: ${message.fault}`));
    else if (message.type !== 'string')
      errors.push(invalidValue(messageAt, displayed, 'messageExpression must evaluate to a string'));
    else if (size && message.cost) charge('messageExpression', 'estimated messageExpression cost', message.cost(size));
  }

  if (compiled.references.has('oldSelf') && errors.length === 0) {
    if (uncorrelatable)
      errors.push(
        invalidValue(
          at.child('rule'),
          rule,
          `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable}`,
        ),
      );
  } else if (optionalOldSelf !== undefined)
    errors.push(
      invalidValue(at.child('optionalOldSelf'), optionalOldSelf, 'may not be set if oldSelf is not used in rule'),
    );

  return [...costs, ...errors];
}

/** Called with the estimated cost of each rule. */
export type RuleCostObserver = (at: FieldPath, cost: number) => void;

export const ruleCompileErrors = (
  at: FieldPath,
  schema: Json,
  subject: CelRuleTarget,
  observe: RuleCostObserver,
): FieldError[] =>
  validateEach(at.child('x-kubernetes-validations'), schema['x-kubernetes-validations'], (item, whole) =>
    compileErrors(item, whole, subject, observe),
  );
