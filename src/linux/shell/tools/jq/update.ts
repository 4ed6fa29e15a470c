// The assignment operators of jq, such as `=`, `|=` and `+=`. They modify the values at the paths of the left operand.

import type { JqNode } from './ast.ts';
import type { JqEvaluator } from './evaluator.ts';
import type { JqItem } from './items.ts';
import { deletePaths, getIn, type JqPath, setIn } from './paths.ts';
import type { JqClosure, JqScope } from './scope.ts';
import { isTrue, type JqValue } from './values.ts';

export function* evaluateAssignment(
  jq: JqEvaluator,
  { operator, left, right }: Extract<JqNode, { type: 'update' }>,
  item: JqItem,
  scope: JqScope,
): Generator<JqValue, void, undefined> {
  const target: JqClosure = { node: left, scope };
  if (operator === '|') {
    let whole = item.value;
    const deletedPaths: JqPath[] = [];
    for (const path of [...jq.paths(target, item.value)]) {
      const [next] = jq.values(right, { value: getIn(whole, ...path), path: undefined }, scope);
      if (next === undefined) deletedPaths.push(path);
      else whole = setIn(whole, path, next);
    }
    yield deletePaths(whole, deletedPaths);
    return;
  }
  for (const value of jq.values(right, item, scope)) {
    let whole = item.value;
    for (const path of [...jq.paths(target, item.value)]) {
      const before = operator === '' ? null : getIn(whole, ...path);
      const combine = (): JqValue => {
        if (operator === '') return value;
        if (operator === '//') return isTrue(before) ? before : value;
        return jq.operate(operator, before, value);
      };
      whole = setIn(whole, path, combine());
    }
    yield whole;
  }
}
