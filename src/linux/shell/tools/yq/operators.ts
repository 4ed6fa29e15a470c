// yq's operators with two operands.
import { add, compareValues, divide, modulo, multiply, subtract } from './arithmetic.ts';
import type { YqContext } from './context.ts';
import { YqError, YqLimitError } from './errors.ts';
import {
  assignValue,
  copyNode,
  createBoolean,
  inPlaceOf,
  isNull,
  isTruthy,
  type YqNode,
  type YqStyle,
} from './nodes.ts';
import { listOperands, type YqExpression, type YqOperation } from './parser.ts';
import { matchesWildcards } from './traverse.ts';

type YqOperator = (operation: YqOperation, context: YqContext) => YqNode[];
type Calculation = (left: YqNode, right: YqNode, flags: string) => YqNode;

const orMissing = (nodes: YqNode[]): (YqNode | undefined)[] => (nodes.length > 0 ? nodes : [undefined]);

/**
 * Combines each match on the left with each on the right. An operand without a match is passed as undefined.
 * `decideEarly` can return the result without evaluating the right operand.
 */
export const combineMatches = (
  { left, right }: Pick<YqOperation, 'left' | 'right'>,
  context: YqContext,
  combine: (left: YqNode | undefined, right: YqNode | undefined) => YqNode | undefined,
  decideEarly?: (left: YqNode | undefined) => YqNode | undefined,
): YqNode[] =>
  context.split().flatMap((part) => {
    const matches = part.run(left);
    return (part.nodes.length > 0 ? orMissing(matches) : matches).flatMap(
      (a) => decideEarly?.(a) ?? orMissing(part.run(right)).flatMap((b) => combine(a, b) ?? []),
    );
  });

const answerFor = (owner: YqNode | undefined, value: boolean): YqNode =>
  owner ? inPlaceOf(owner, createBoolean(value)) : createBoolean(value);

const defineArithmetic =
  (calculate: Calculation): YqOperator =>
  (operation, context) =>
    combineMatches(operation, context.readOnly(), (a, b) => a && b && calculate(a, b, operation.flags));

const defineCompoundAssignment =
  (calculate: Calculation): YqOperator =>
  ({ left, right, flags }, context) => {
    for (const node of context.run(left)) {
      const old = copyNode(node);
      for (const value of context.readOnly().run(right))
        assignValue(node, calculate(old, value, flags), flags.includes('c'));
    }
    return [...context.nodes];
  };

/** Scalars are compared by their text, so `2` equals `"2"`, and the right one can have wildcards. */
function isEqual(a: YqNode | undefined, b: YqNode | undefined): boolean {
  if (!a || !b || isNull(a)) return [a, b].every((node) => !node || isNull(node));
  return a.kind === 'scalar' && b.kind === 'scalar' && matchesWildcards(a.text, b.text);
}

const defineComparison =
  (test: (order: number) => boolean): YqOperator =>
  (operation, context) =>
    combineMatches(operation, context, (a, b) => answerFor(a ?? b, test(compareValues(a, b))));

const defineJunction =
  (decisive: boolean): YqOperator =>
  (operation, context) =>
    combineMatches(
      operation,
      context.readOnly(),
      (a, b) => answerFor(a ?? b, isTruthy(b)),
      (a) => (isTruthy(a) === decisive ? answerFor(a, decisive) : undefined),
    );

/** Updates the last node first, so that `..` updates children before their parents. */
export function updateEach(nodes: readonly YqNode[], update: YqExpression, context: YqContext, flags = ''): void {
  for (const node of nodes.toReversed()) {
    const [value] = context.on(node).run(update);
    if (value) assignValue(node, value, flags.includes('c'));
  }
}

const isBinding = (expression: YqExpression): expression is YqOperation =>
  expression.type === 'operation' && ['as', 'ref'].includes(expression.operator);

/** Returns a function for each value of `EXPRESSION as $name`, which adds that variable to a context. */
function listBindings({ operator, left, right }: YqOperation, context: YqContext): ((to: YqContext) => YqContext)[] {
  if (right.type !== 'variable') throw new YqError("RHS of 'as' operator must be a variable name e.g. $foo");
  return context
    .run(left)
    .map((node) => (to) => to.withVariable(right.name, operator === 'as' ? copyNode(node) : node));
}

const pipe: YqOperator = ({ left, right }, context) => {
  if (!isBinding(left)) return context.onAll(context.run(left)).run(right);
  return context.split().flatMap((part) => {
    const bindings = listBindings(left, part.readOnly());
    return bindings.length > 0 ? bindings.flatMap((bind) => bind(part).run(right)) : part.run(right);
  });
};

const reduce: YqOperator = ({ left, right }, context) => {
  const [initial, step] = listOperands(right);
  if (!isBinding(left) || !initial || !step) throw new YqLimitError('this form of ireduce');
  return listBindings(left, context).reduce(
    (nodes, bind) => bind(context.onAll(nodes)).run(step),
    context.run(initial),
  );
};

const styles: readonly YqStyle[] = ['', 'double', 'single', 'literal', 'folded', 'flow'];

const attributeSetters: Readonly<Record<string, (node: YqNode, text: string) => void>> = {
  style(node, text) {
    const style = text === 'tagged' ? '' : styles.find((one) => one === text);
    if (style === undefined) throw new YqError(`unknown style ${text}`);
    Object.assign(node, { style, isTagged: text === 'tagged' });
  },
  tag: (node, tag) => Object.assign(node, { tag }),
  type: (node, tag) => Object.assign(node, { tag }),
  comments(node, text) {
    if (text !== '') throw new YqLimitError('writing comments with yq');
    Object.assign(node, { header: undefined, headComment: undefined, lineComment: undefined });
  },
};

const attributeAssignments = Object.entries(attributeSetters).flatMap(([name, set]) =>
  ['=', '|='].map((symbol): [string, YqOperator] => [
    name + symbol,
    ({ left, right }, context) => {
      const [constant] = symbol === '=' ? context.readOnly().run(right) : [];
      for (const node of context.run(left))
        set(node, (constant ?? context.on(node).readOnly().run(right)[0])?.text ?? '');
      return [...context.nodes];
    },
  ]),
);

/** An assignment returns its input, so the union of two would print the document twice. */
const returnsInput = (nodes: readonly YqNode[], context: YqContext): boolean =>
  nodes.length === context.nodes.length && nodes.every((node, i) => node === context.nodes[i]);

export const yqOperators: Readonly<Record<string, YqOperator>> = {
  '|': pipe,
  ireduce: reduce,
  ','({ left, right }, context) {
    const first = context.run(left);
    const second = context.run(right);
    return returnsInput(first, context) && returnsInput(second, context) ? first : [...first, ...second];
  },
  '='(operation, context) {
    context.run(operation.left);
    combineMatches(operation, context.readOnly(), (node, value) => {
      if (node && value) assignValue(node, value, operation.flags.includes('c'));
      return undefined;
    });
    return [...context.nodes];
  },
  '|='({ left, right, flags }, context) {
    updateEach(context.run(left), right, context, flags);
    return [...context.nodes];
  },
  '+': (operation, context) =>
    combineMatches(operation, context.readOnly(), (a, b) => (a && b ? add(a, b) : context.nodes[0] && (a ?? b))),
  '-': defineArithmetic(subtract),
  '*': defineArithmetic(multiply),
  '/': defineArithmetic(divide),
  '%': defineArithmetic(modulo),
  '+=': defineCompoundAssignment(add),
  '-=': defineCompoundAssignment(subtract),
  '*=': defineCompoundAssignment(multiply),
  '==': (operation, context) => combineMatches(operation, context, (a, b) => answerFor(a ?? b, isEqual(a, b))),
  '!=': (operation, context) =>
    combineMatches(operation, context.readOnly(), (a, b) => answerFor(a ?? b, !isEqual(a, b))),
  '<': defineComparison((order) => order < 0),
  '<=': defineComparison((order) => order <= 0),
  '>': defineComparison((order) => order > 0),
  '>=': defineComparison((order) => order >= 0),
  and: defineJunction(false),
  or: defineJunction(true),
  '//': (operation, context) =>
    combineMatches(
      operation,
      context,
      // The right operand may have assigned the left one.
      (a, b) => (isTruthy(a) ? a : (b ?? a)),
      (a) => (isTruthy(a) ? a : undefined),
    ),
  ...Object.fromEntries(attributeAssignments),
};
