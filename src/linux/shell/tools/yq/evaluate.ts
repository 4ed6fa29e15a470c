// Evaluates a yq expression.
import { getOwn } from '#lib/json.ts';
import { multiply } from './arithmetic.ts';
import type { YqContext } from './context.ts';
import { checkValueCount, YqError, YqLimitError } from './errors.ts';
import { findYqFunction } from './functions/index.ts';
import { formatAsText } from './functions/strings.ts';
import {
  assignValue,
  copyNode,
  createMap,
  createSequence,
  createString,
  inPlaceOf,
  integerOf,
  isNull,
  sourceOf,
  typeOf,
  type YqNode,
} from './nodes.ts';
import { combineMatches, yqOperators } from './operators.ts';
import { listOperands, type YqExpression, type YqOperation } from './parser.ts';
import { listDescendants, listValues, resolveAlias, selectChildren } from './traverse.ts';

/** A constant has one value for each node, and one if there is none. */
const forEachOrOnce = (context: YqContext, compute: (one: YqContext) => YqNode[]): YqNode[] =>
  context.nodes.length > 0 ? context.nodes.flatMap((node) => compute(context.on(node))) : compute(context);

const isPair = (expression: YqExpression | undefined): expression is YqOperation =>
  expression?.type === 'operation' && expression.operator === ':';

function slice(node: YqNode, { left, right }: YqOperation, context: YqContext): YqNode {
  const [start, end] = [left, right].map((bound) => {
    const matches = context.on(node).run(bound);
    const integer = matches.length === 1 && matches[0] ? integerOf(matches[0]) : undefined;
    if (integer === undefined) throw new YqLimitError('a slice in yq whose bound is not one integer');
    return Number(integer);
  });
  if (node.kind === 'map') throw new YqLimitError('a slice of a map in yq');
  if (typeOf(node) === '!!str') return { ...node, text: [...node.text].slice(start, end).join('') };
  return inPlaceOf(node, createSequence(node.children.slice(start, end)));
}

function evaluateIndex({ target, index, isOptional }: YqExpression & { type: 'index' }, context: YqContext): YqNode[] {
  const parents = context.run(target);
  if (isPair(index)) return parents.map((node) => slice(node, index, context));

  const [first] = context.split();
  const keys = index && first && first.nodes.length > 0 ? first.readOnly().run(index) : [];
  return parents.flatMap((parent) => {
    const node = resolveAlias(parent);
    if (isNull(node)) assignValue(node, keys[0] && keys[0].tag !== '!!int' ? createMap([]) : createSequence([]));
    if (keys.length === 0) return listValues(node);
    return keys.flatMap((key) => selectChildren(node, key, { isReadOnly: context.isReadOnly, isOptional }));
  });
}

function collectSequence(body: YqExpression | undefined, context: YqContext): YqNode[] {
  const collect = (part: YqContext): YqNode[] => (body ? part.run(body) : []);
  if (context.isJoined) return [createSequence(context.nodes.flatMap((node) => collect(context.on(node).readOnly())))];
  return context.nodes.map((node) => inPlaceOf(node, createSequence(collect(context.on(node)))));
}

/** A key or a value with several matches gives several maps. */
function collectMap(body: YqExpression | undefined, context: YqContext): YqNode[] {
  if (!body) return [createMap([])];
  return forEachOrOnce(context, (one) =>
    listOperands(body).reduce((maps: YqNode[], pair) => {
      if (!isPair(pair)) throw new YqLimitError('a map in yq whose entries are not KEY: VALUE');
      const source = one.nodes[0] && sourceOf(one.nodes[0]);
      const entries = combineMatches(
        pair,
        one,
        (key, value) => key && value && { ...createMap([[key, value]]), source },
      );
      checkValueCount(maps.length * entries.length);
      return maps.length === 0 ? entries : maps.flatMap((map) => entries.map((entry) => multiply(map, entry)));
    }, []),
  );
}

function evaluateStep(expression: YqExpression, context: YqContext): YqNode[] {
  const { nodes, isReadOnly } = context;
  switch (expression.type) {
    case 'self':
      return [...nodes];
    case 'descendants':
      return nodes.flatMap((node) => listDescendants(node, expression.includesKeys));
    case 'literal':
      return forEachOrOnce(context, () => [copyNode(expression.value)]);
    case 'string':
      return forEachOrOnce(context, (one) => {
        const texts = expression.parts.map((part) =>
          typeof part === 'string' ? part : formatAsText(one.run(part)[0]),
        );
        return [createString(texts.join(''))];
      });
    case 'variable':
      return [context.variables.get(expression.name) ?? []].flat();
    case 'key':
      return nodes.flatMap((node) =>
        selectChildren(node, expression.key, { isReadOnly, isOptional: expression.isOptional }),
      );
    case 'index':
      return evaluateIndex(expression, context);
    case 'sequence':
      return collectSequence(expression.body, context);
    case 'map':
      return collectMap(expression.body, context);
    case 'call':
      return findYqFunction(expression.name)(context, expression.argument, expression.name);
    case 'operation': {
      const { operator } = expression;
      const operate = getOwn(yqOperators, operator);
      if (operator === 'as') throw new YqError('must use variable with a pipe, e.g. `exp as $x | ...`');
      if (!operate) throw new YqLimitError(`this use of ${operator} in yq`);
      return operate(expression, context);
    }
  }
}

export function evaluate(expression: YqExpression, context: YqContext): YqNode[] {
  const matches = evaluateStep(expression, context);
  checkValueCount(matches.length);
  return matches;
}
