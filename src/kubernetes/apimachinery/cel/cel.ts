// Compiles and evaluates CEL over JSON values, with the standard functions, the Kubernetes libraries and cel-go's error
// messages.
import { Environment } from '@marcbachmann/cel-js';
import { errorMessage } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { textBefore } from '#lib/strings.ts';
import { Quantity } from '../quantity.ts';
import { checkCel } from './celCheck.ts';
import type { CelNode } from './celCheckContext.ts';
import { estimateCelCost } from './celCost.ts';
import { extendHasCalls } from './celHas.ts';
import { goMatchesName, registerLibraries } from './celLibraries.ts';
import { rewriteMessageLiterals } from './celMessages.ts';
import { CelMeter, celPerCallLimit, costLimitExceededMessage } from './celMeter.ts';
import { escapeCelName } from './celNames.ts';
import type { CelSizeBounds } from './celSizes.ts';
import { formatCelError, formatCelSyntaxError } from './celSyntax.ts';
import { type CelType, formatCelType } from './celTypes.ts';
import { CelAuthorizer } from './celValues.ts';

export type CelVariables = Readonly<Record<string, unknown>>;

/** The subset of a schema that determines how a JSON value maps to a CEL value. */
export interface CelShape {
  type?: string;
  format?: string;
  properties?: Record<string, CelShape>;
  items?: CelShape;
  additionalProperties?: CelShape;
}

/** A CEL parse or evaluation error, with cel-go's message. */
export class CelError extends Error {}

type Program = ((variables: CelVariables) => unknown) & { ast: CelNode };

let environment: Environment | undefined;
const programs = new Map<string, Program>();

function cel(): Environment {
  environment ??= registerLibraries(
    new Environment({ unlistedVariablesAreDyn: true, homogeneousAggregateLiterals: false, enableOptionalTypes: true }),
  );
  return environment;
}

export interface CelCompileResult {
  /** The compile error, formatted as in cel-go. */
  fault?: string;
  /** The result type as cel-go prints it; `bool` for a valid condition. */
  type: string;
  /** The variables that the expression references. */
  references: ReadonlySet<string>;
  result?: CelType;
  /** Estimates the worst-case cost, given the size bounds of `self`. */
  cost?(self: CelSizeBounds): number;
}

/** Parses and type-checks an expression against the declared variables. */
export function compileCel(expression: string, variables: Readonly<Record<string, CelType>>): CelCompileResult {
  let root: CelNode;
  try {
    root = program(expression).ast;
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    return { fault: error.message, type: '!error!', references: new Set() };
  }
  const { type, findings, references, types } = checkCel(rewriteMessageLiterals(expression), root, variables);
  if (findings.length === 0)
    return { type: formatCelType(type), references, result: type, cost: (self) => estimateCelCost(root, types, self) };
  const texts = findings
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, message }) => formatCelError(expression, at, message));
  return { fault: texts.join('\n'), type: '!error!', references };
}

/** Redirects the `matches` calls in an AST to another function, by default our Go-compatible implementation. */
export function redirectMatchesCalls(node: unknown, name = goMatchesName): void {
  if (node === null || typeof node !== 'object') return;
  const { op, args } = node as CelNode;
  if ((op === 'rcall' || op === 'call') && Array.isArray(args) && args[0] === 'matches') args[0] = name;
  for (const child of Array.isArray(node) ? node : [args]) redirectMatchesCalls(child, name);
}

/**
 * Set `isRun` if the program is only evaluated. Otherwise `ast` keeps the original `matches` calls, for the type
 * checker.
 */
function parseProgram(text: string, isRun = false): Program {
  const run = cel().parse(text) as unknown as Program;
  if (text.includes('has(')) extendHasCalls(run.ast);
  if (!text.includes('matches')) return run;
  if (isRun) {
    redirectMatchesCalls(run.ast);
    return run;
  }
  const { ast } = cel().parse(text) as unknown as Program;
  redirectMatchesCalls(run.ast);
  return Object.assign((variables: CelVariables) => run(variables), { ast });
}

function program(expression: string): Program {
  let found = programs.get(expression);
  if (!found) {
    try {
      found = parseProgram(rewriteMessageLiterals(expression));
    } catch (error) {
      const { range, message } = error as { range?: { start: number }; message: string };
      throw new CelError(
        range ? formatCelSyntaxError(expression, range.start, textBefore(message, '\n')) : textBefore(message, '\n'),
      );
    }
    programs.set(expression, found);
  }
  return found;
}

/** Maps cel-js error messages to their cel-go equivalents. */
const errorTranslations: readonly (readonly [RegExp, (found: RegExpExecArray) => string])[] = [
  [/^No such key: index out of bounds, index (-?\d+)/i, ([, index]) => `index out of bounds: ${index}`],
  [/^No such key: (.*)$/, ([, key]) => `no such key: ${key}`],
  [/^(no such overload|found no matching overload for)/, () => 'no such overload'],
  [/^Unknown variable: (.*)$/, ([, name]) => `no such attribute(s): ${name}`],
];

function translateRuntimeError(message: string): string {
  const first = textBefore(message, '\n');
  for (const [pattern, translate] of errorTranslations) {
    const found = pattern.exec(first);
    if (found) return translate(found);
  }
  return first;
}

/** Evaluates an expression. Throws CelError if parsing or evaluation fails. */
export function evaluateCel(expression: string, variables: CelVariables): unknown {
  const run = program(expression);
  try {
    return run(variables);
  } catch (error) {
    throw new CelError(translateRuntimeError(errorMessage(error)));
  }
}

const metered = new Map<string, { run: Program; meter: CelMeter }>();

function meteredProgram(expression: string): { run: Program; meter: CelMeter } {
  let found = metered.get(expression);
  if (!found) {
    program(expression); // Throws a CelError on a syntax error.
    const run = parseProgram(rewriteMessageLiterals(expression), true);
    found = { run, meter: new CelMeter(run.ast) };
    metered.set(expression, found);
  }
  return found;
}

/** The value or error of an evaluation, and its runtime cost. */
export interface CelEvalResult {
  value?: unknown;
  fault?: string;
  cost: number;
}

/** Evaluates an expression within the per-call cost limit, as the API server does. */
export function runCel(expression: string, variables: CelVariables): CelEvalResult {
  const { run, meter } = meteredProgram(expression);
  meter.spent = 0;
  const outcome = ((): { value?: unknown; fault?: string } => {
    try {
      return { value: run(variables) };
    } catch (error) {
      return { fault: translateRuntimeError(errorMessage(error)) };
    }
  })();
  // `||` can absorb an operand's error, including the cost limit error, so check the total cost again.
  return { ...(meter.spent > celPerCallLimit ? { fault: costLimitExceededMessage } : outcome), cost: meter.spent };
}

/**
 * Converts JSON to CEL values. Whole numbers become ints unless the schema type is `number`, and date formats become
 * timestamps.
 */
export function toCel(value: Json, shape?: CelShape): unknown {
  if (typeof value === 'number') return Number.isInteger(value) && shape?.type !== 'number' ? BigInt(value) : value;
  if (typeof value === 'string')
    return shape?.format === 'date-time' || shape?.format === 'date' ? new Date(value) : value;
  if (Array.isArray(value)) return value.map((item) => toCel(item, shape?.items));
  if (value === null || typeof value !== 'object' || value instanceof Quantity || value instanceof CelAuthorizer)
    return value;
  const out: Record<string, unknown> = {};
  for (const key in value) {
    if (value[key] === undefined) continue;
    const property = getOwn(shape?.properties, key);
    out[property ? (escapeCelName(key) ?? key) : key] = toCel(value[key], property ?? shape?.additionalProperties);
  }
  return out;
}
