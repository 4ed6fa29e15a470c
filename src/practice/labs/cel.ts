// Evaluates lab conditions in CEL, the language that Kubernetes uses for such rules, with the Kubernetes function
// libraries and the predicates of `predicates/`.

import { Environment } from '@marcbachmann/cel-js';
import { redirectMatchesCalls, toCel } from '#kubernetes/apimachinery/cel/cel.ts';
import { registerLibraries } from '#kubernetes/apimachinery/cel/celLibraries.ts';
import { Quantity } from '#kubernetes/apimachinery/quantity.ts';
import { errorMessage, toError } from '#lib/errors.ts';
import { getOwn, type Json, memoizeFrozen } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { matchesLabPattern, SlowPatternError } from './patterns.ts';
import { MissingSubjectError } from './predicates/containers.ts';
import { predicateDescriptions, registerPredicates } from './predicates/index.ts';

export { toCel };

/** A check that waits reads the same frozen objects once per simulated second. */
const objectToCel = memoizeFrozen((object: object) => toCel(object) as object);

const targetToCel = (value: Json): unknown =>
  Array.isArray(value) ? value.map(objectToCel) : value && objectToCel(value);

/** Converts variables that each hold an API object, a list of them, or null. */
export const toCelVariables = (targets: Readonly<Record<string, Json>>): Record<string, unknown> =>
  Object.fromEntries(Object.entries(targets).map(([name, value]) => [name, targetToCel(value)]));

/** The fields of a CEL AST node that this file uses. */
interface Node {
  op: string;
  args: unknown;
  start: number;
  end: number;
}

const comparisons = new Set(['==', '!=', '<', '<=', '>', '>=', 'in']);

const createEnvironment = (unlistedVariablesAreDyn: boolean): Environment =>
  registerPredicates(
    registerLibraries(
      new Environment({ homogeneousAggregateLiterals: false, enableOptionalTypes: true, unlistedVariablesAreDyn }),
    ),
  );

let environment: Environment | undefined;
let strictEnvironment: Environment | undefined;

/** CEL ignores an error in `a || b` and in macros, so it is also kept here until the evaluation has ended. */
let slowPattern: SlowPatternError | undefined;

function matchWithLimit(text: string, pattern: string): boolean {
  if (slowPattern) throw slowPattern;
  try {
    return matchesLabPattern(pattern, text);
  } catch (error) {
    if (error instanceof SlowPatternError) slowPattern = error;
    throw error;
  }
}

function throwSlowPattern(): void {
  const error = slowPattern;
  slowPattern = undefined;
  if (error) throw error;
}

function cel(): Environment {
  environment ??= createEnvironment(true).registerFunction('string.matchesWithLimit(string): bool', matchWithLimit);
  return environment;
}

/** A check that waits evaluates the same conditions once per simulated second. */
const parseCel = memoizeByText((expression: string) => {
  const program = cel().parse(expression);
  if (expression.includes('matches')) redirectMatchesCalls(program.ast, 'matchesWithLimit');
  return program;
});

/** The words of an expression, which include the names of all variables that it reads. */
export const listCelWords = memoizeByText(
  (expression: string): ReadonlySet<string> => new Set(expression.match(/\w+/g)),
);

/** The variables that an expression reads, and the names of the fields and functions that it uses. */
export function listCelReferences(expression: string): { variables: Set<string>; members: Set<string> } {
  const found = { variables: new Set<string>(), members: new Set<string>() };
  const visit = (part: unknown): void => {
    if (typeof part === 'string') found.members.add(part);
    else if (Array.isArray(part)) part.forEach(visit);
    else if (part) {
      const { op, args } = part as Node;
      if (op === 'id') found.variables.add(String(args));
      else if (op !== 'value') visit(args);
    }
  };
  visit(parseCel(expression).ast);
  return found;
}

/** Returns the alternatives of a choice, such as `x in [1, 2]`. */
function listChoices({ op, args }: Node): unknown[] | undefined {
  const operands: Node[] = Array.isArray(args) ? args : [];
  if (op === 'in' && operands[1]?.op === 'list') return [operands[1].args].flat();
  return op === '||' && operands.every((each) => each.op === '==' || each.op === '||') ? operands : undefined;
}

/** The literals of a condition, without bounds, negations, indexes and defaults. Of a choice, only the common words. */
export const listRequiredLiterals = memoizeByText((expression: string): readonly string[] => {
  const visit = (part: unknown): string[] => {
    if (Array.isArray(part)) return part[0] === 'orValue' ? visit(part[1]) : part.flatMap(visit);
    if (typeof part !== 'object' || !part) return [];

    const node = part as Node;
    if (node.op === 'value') return [String(node.args)];
    if (['!_', '!=', '<', '<=', '>', '>='].includes(node.op)) return [];

    const [first, ...others] = listChoices(node)?.map((each) => visit(each).flatMap((text) => text.split(' '))) ?? [];
    if (first) return first.filter((word) => others.every((words) => words.includes(word)));

    return visit(/^\[\??]$/.test(node.op) ? [node.args].flat()[0] : node.args);
  };
  return visit(parseCel(expression).ast);
});

/**
 * Type-checks an expression. Returns its type (`bool`, or `dyn` if it depends on the objects) or the error. `variables`
 * are the names that it may use.
 */
export function checkCelType(expression: string, variables: readonly string[]): { type: string } | { fault: string } {
  strictEnvironment ??= createEnvironment(false);
  const known = variables.reduce((all, name) => all.registerVariable(name, 'dyn'), strictEnvironment.clone());
  const { valid, type, error } = known.check(expression);
  return valid ? { type: String(type) } : { fault: errorMessage(error).replace(/\n.*/s, '') };
}

/** Parse errors, unknown variables and slow patterns are bugs in the lab and are thrown. */
function tryEvaluate(
  expression: string,
  variables: Readonly<Record<string, unknown>>,
): { value?: unknown; error?: unknown } {
  try {
    return { value: parseCel(expression)(variables as never) };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (code === 'unknown_variable' || toError(error).name === 'ParseError') throw error;
    return { error };
  } finally {
    throwSlowPattern();
  }
}

/** Evaluates an expression. Returns undefined if evaluation fails, as for a missing field. */
export const evaluateCel = (expression: string, variables: Readonly<Record<string, unknown>>): unknown =>
  tryEvaluate(expression, variables).value;

/** Formats the value of an expression, or names the subject that a predicate did not find. */
export function describeCelResult(
  expression: string,
  variables: Readonly<Record<string, unknown>>,
): string | undefined {
  const { value, error } = tryEvaluate(expression, variables);
  return error instanceof MissingSubjectError ? error.message : formatCelValue(value);
}

/** Whether a condition is true. A condition on a missing value is false. */
export const isCelTrue = (expression: string, variables: Readonly<Record<string, unknown>>): boolean =>
  evaluateCel(expression, variables) === true;

/**
 * Restores unbalanced parentheses. The parser's source range omits those at either end of a subexpression, even if
 * their partners are inside it.
 */
function balanceParentheses(part: string): string {
  let depth = 0;
  let lowest = 0;
  for (const [bracket] of part.replace(/"[^"]*"|'[^']*'/g, '').matchAll(/[()]/g)) {
    depth += bracket === '(' ? 1 : -1;
    lowest = Math.min(lowest, depth);
  }
  return '('.repeat(-lowest) + part + ')'.repeat(depth - lowest);
}

/**
 * The Found text for a failed condition: the left side of a comparison, the first failed operand of a conjunction, or
 * the description of a predicate.
 */
export function describeFoundValue(
  expression: string,
  variables: Readonly<Record<string, unknown>>,
): string | undefined {
  const textOf = ({ start, end }: Node): string => balanceParentheses(expression.slice(start, end));
  const visit = (node: Node): string | undefined => {
    const { op, args } = node;
    if (op === '&&') {
      const failed = (args as Node[]).find((part) => !isCelTrue(textOf(part), variables));
      return failed && visit(failed);
    }

    if (comparisons.has(op)) return describeCelResult(textOf((args as [Node, Node])[0]), variables);
    if (evaluateCel(textOf(node), variables) === undefined) return describeCelResult(textOf(node), variables);
    if (op !== 'call') return undefined;

    const [name, operands] = args as [string, Node[]];
    const description = getOwn(predicateDescriptions, name)?.(operands.map(textOf));
    return description && describeCelResult(description, variables);
  };
  return visit(parseCel(expression).ast as unknown as Node);
}

/** Whether a value is a flat map, such as labels or a selector. */
const isFlatMap = (value: object): boolean =>
  Object.getPrototypeOf(value) === Object.prototype && Object.values(value).every((of) => typeof of !== 'object');

/** Formats a value briefly. Returns undefined for nested objects. */
function formatCelValue(value: unknown): string | undefined {
  if (value === undefined || value === null) return 'not set';
  if (value === '') return 'empty';
  if (typeof value !== 'object') return String(value);
  if (value instanceof Quantity) return value.toString();
  if (!Array.isArray(value))
    return isFlatMap(value) ? formatCelValue(Object.entries(value).map(([name, of]) => `${name}=${of}`)) : undefined;
  if (value.length === 0) return 'none';

  const items = value.map(formatCelValue);
  return items.includes(undefined) ? undefined : items.join(value.some(Array.isArray) ? '; ' : ', ');
}
