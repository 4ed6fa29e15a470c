// The assignment operators of jq, such as `=`, `|=` and `+=`, and the steps of `reduce` that change its state in place.

import type { JqNode } from './ast.ts';
import { JqDraft } from './draft.ts';
import type { JqEvaluator } from './evaluator.ts';
import type { JqItem } from './items.ts';
import { applyJqOperator } from './operators.ts';
import { deletePaths, getIn, type JqPath, setIn } from './paths.ts';
import type { JqClosure, JqScope } from './scope.ts';
import { isObject, isTrue, type JqValue } from './values.ts';

type JqValues = Generator<JqValue, void, undefined>;

const toItem = (value: JqValue): JqItem => ({ value, path: undefined });

/** A slice is a new array, whose elements can be copies of the draft. */
function readPath(value: JqValue, path: JqPath, draft: JqDraft): JqValue {
  if (path.some(isObject)) draft.release();
  return getIn(value, ...path);
}

function modifyPaths(jq: JqEvaluator, target: JqClosure, change: JqNode, value: JqValue, draft: JqDraft): JqValue {
  let whole = value;
  const deletedPaths: JqPath[] = [];
  for (const path of [...jq.paths(target, value)]) {
    const before = readPath(whole, path, draft);
    draft.releasePart(before);
    const [next] = jq.values(change, toItem(before), target.scope);
    if (next === undefined) deletedPaths.push(path);
    else whole = setIn(whole, path, next, draft);
  }
  return deletePaths(whole, deletedPaths, draft);
}

function assignPaths(
  jq: JqEvaluator,
  { target, operator, operand }: { target: JqClosure; operator: string; operand: JqValue },
  value: JqValue,
  draft: JqDraft,
): JqValue {
  const combine = (before: JqValue): JqValue => {
    if (operator === '//') return isTrue(before) ? before : operand;
    const merged = operator === '+' ? draft.merge(before, operand) : undefined;
    if (merged !== undefined) return merged;
    draft.releasePart(before);
    return applyJqOperator(operator, before, operand);
  };

  let whole = value;
  draft.releaseIfUsedIn(operand);
  for (const path of [...jq.paths(target, value)])
    whole = setIn(whole, path, operator === '' ? operand : combine(readPath(whole, path, draft)), draft);
  return whole;
}

export function* evaluateAssignment(
  jq: JqEvaluator,
  { operator, left, right }: Extract<JqNode, { type: 'update' }>,
  item: JqItem,
  scope: JqScope,
): JqValues {
  const target: JqClosure = { node: left, scope };
  if (operator === '|') yield modifyPaths(jq, target, right, item.value, new JqDraft());
  else
    for (const operand of jq.values(right, item, scope))
      yield assignPaths(jq, { target, operator, operand }, item.value, new JqDraft());
}

/** Evaluates a step of `reduce`, whose input is not used again. The common steps change it in place. */
export function* evaluateInPlace(
  jq: JqEvaluator,
  node: JqNode,
  value: JqValue,
  scope: JqScope,
  draft: JqDraft,
): JqValues {
  /** With several outputs, the input is used again. */
  function* branchOn(operand: JqNode): JqValues {
    const all = [...jq.values(operand, toItem(value), scope)];
    for (const one of all) {
      if (all.length > 1) draft.release();
      yield one;
    }
  }

  jq.step();
  if (node.type === 'identity') yield value;
  else if (node.type === 'pipe')
    for (const one of evaluateInPlace(jq, node.left, value, scope, draft))
      yield* evaluateInPlace(jq, node.right, one, scope, draft);
  else if (node.type === 'if')
    for (const test of branchOn(node.test))
      yield* evaluateInPlace(jq, (isTrue(test) ? node.yes : node.no) ?? { type: 'identity' }, value, scope, draft);
  else if (node.type === 'bind' && node.patterns.length === 1 && node.patterns[0]?.type === 'name')
    for (const bound of branchOn(node.source)) {
      const variables = new Map([[node.patterns[0].name, bound]]);
      draft.releaseIfUsedIn(bound);
      yield* evaluateInPlace(jq, node.body, value, { parent: scope, variables }, draft);
    }
  else if (node.type === 'update' && node.operator === '|')
    yield modifyPaths(jq, { node: node.left, scope }, node.right, value, draft);
  else if (node.type === 'update')
    for (const operand of branchOn(node.right))
      yield assignPaths(jq, { target: { node: node.left, scope }, operator: node.operator, operand }, value, draft);
  else if (node.type === 'operator' && node.operator === '+' && node.left.type === 'identity')
    for (const operand of branchOn(node.right))
      yield assignPaths(jq, { target: { node: node.left, scope }, operator: '+', operand }, value, draft);
  else {
    draft.release();
    yield* jq.values(node, toItem(value), scope);
  }
}
