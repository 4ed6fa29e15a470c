// The conditions of a check: CEL expressions, each with the text that describes the expected result.
import {
  describeCelResult,
  describeFoundValue,
  isCelTrue,
  listCelReferences,
  listCelWords,
  listRequiredLiterals,
} from '../cel.ts';
import { getInputLog } from './inputs.ts';
import type { CheckObservation, Finding, JsonSchema } from './kind.ts';
import { describeNearMiss, listReadFields } from './nearMiss.ts';

export interface CheckCondition {
  /** A CEL expression that must be true. */
  that: string;
  /** The text shown to the user as Expected. */
  expect: string;
  /** A CEL expression for the Found text, for cases where the left side of a comparison is not enough. */
  found?: string;
  /** Why this condition matters. */
  why?: string;
  /** The check's reason describes this condition. By default, it describes the first one without its own. */
  main?: boolean;
}

export const conditionsField: JsonSchema = {
  type: 'array',
  minItems: 1,
  description: 'Conditions that must be true, in CEL',
  items: {
    type: 'object',
    properties: {
      that: { type: 'string', minLength: 1, description: 'A CEL expression that is true for a correct solution' },
      expect: {
        type: 'string',
        minLength: 1,
        description: 'The text shown as Expected; it must not reveal more than the task does',
      },
      found: { type: 'string', minLength: 1, description: 'A CEL expression for the text shown as Found' },
      why: {
        type: 'string',
        minLength: 1,
        description: 'One sentence on why this condition matters, shown when it fails',
      },
      main: {
        type: 'boolean',
        description: "True if the check's why describes this condition; defaults to the first one without its own why",
      },
    },
    required: ['that', 'expect'],
    additionalProperties: false,
  },
};

export const expressionsOf = (conditions: readonly CheckCondition[] = []): string[] =>
  conditions.flatMap(({ that, found }) => (found === undefined ? [that] : [that, found]));

/** The fallback for a condition that has no `found` and is not a comparison. */
export const conditionNotMet = 'this condition is not met';

function describeFound({ that, found }: CheckCondition, variables: Readonly<Record<string, unknown>>): string {
  const text =
    (found === undefined ? describeFoundValue(that, variables) : describeCelResult(found, variables)) ??
    conditionNotMet;
  // Without quotes, a space or a newline around a value would be invisible.
  if (text !== text.trim() && !text.trim().includes('\n')) return JSON.stringify(text);
  const nearMiss = /\bnot set$|^(none|empty)$|^no (?!container named)/.test(text) && describeNearMiss(that, variables);
  return nearMiss ? `${text}; ${nearMiss}` : text;
}

/** The fields and predicates that are about the state of an object, and not about its spec. */
const statusMembers = [
  'status',
  'ready',
  'available',
  'hasCondition',
  'conditions',
  'rolloutComplete',
  'containerStatuses',
  'endpoints',
  'parentStatuses',
];

function findAwaitedStatus({ that }: CheckCondition): Pick<Finding, 'awaited'> {
  const { variables, members } = listCelReferences(that);
  return statusMembers.some((name) => members.has(name))
    ? { awaited: { kind: 'status', variables: [...variables] } }
    : {};
}

function reportFailure({ that }: CheckCondition, variables: Readonly<Record<string, unknown>>): void {
  const log = getInputLog();
  if (!log) return;
  for (const field of listReadFields(that, variables)) log.add('fields', field);
  for (const value of listRequiredLiterals(that)) log.add('values', value);
}

export function evaluateConditions(
  conditions: readonly CheckCondition[],
  variables: Readonly<Record<string, unknown>>,
): Finding[] {
  const failed = conditions.filter(({ that }) => !isCelTrue(that, variables));
  for (const condition of failed) reportFailure(condition, variables);
  return failed.map((condition) => ({
    expected: condition.expect,
    found: describeFound(condition, variables),
    ...findAwaitedStatus(condition),
  }));
}

const isSameValue = (a: unknown, b: unknown): boolean =>
  a === b || (Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((item, i) => item === b[i]));

/**
 * Returns a function that tests the conditions at each poll. A condition is evaluated again only if a variable that it
 * names has changed, so a value that can change must be a new object each time.
 */
export function createConditionObserver(
  conditions: readonly CheckCondition[],
): (variables: Readonly<Record<string, unknown>>) => CheckObservation {
  const known = new Map<string, { variables: Readonly<Record<string, unknown>>; isTrue: boolean }>();
  const isTrue = (expression: string, variables: Readonly<Record<string, unknown>>): boolean => {
    const last = known.get(expression);
    const words = listCelWords(expression);
    if (
      last &&
      Object.keys(variables).every((name) => !words.has(name) || isSameValue(variables[name], last.variables[name]))
    )
      return last.isTrue;
    const result = { variables, isTrue: isCelTrue(expression, variables) };
    known.set(expression, result);
    return result.isTrue;
  };
  return (variables) => ({
    passes: conditions.every(({ that }) => isTrue(that, variables)),
    describe: () => evaluateConditions(conditions, variables),
  });
}
