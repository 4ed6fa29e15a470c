// The jq constructs that bind variables through destructuring patterns: `as`, `reduce` and `foreach`.
import type { JqBindingPattern, JqNode } from './ast.ts';
import { JqDraft } from './draft.ts';
import type { JqEvaluator } from './evaluator.ts';
import type { JqItem, JqOutputs, JqPausableOutputs } from './items.ts';
import { boundVariableNames } from './names.ts';
import { getIn } from './paths.ts';
import type { JqScope } from './scope.ts';
import { evaluateInPlace } from './update.ts';
import { isArray, isObject, JqError, type JqValue } from './values.ts';

export function* evaluateBinding(
  jq: JqEvaluator,
  { patterns, body }: Extract<JqNode, { type: 'bind' }>,
  source: JqValue,
  item: JqItem,
  scope: JqScope,
): JqOutputs {
  const every =
    patterns.length > 1
      ? new Map<string, JqValue>(patterns.flatMap(boundVariableNames).map((name) => [name, null]))
      : undefined;
  for (const [i, pattern] of patterns.entries()) {
    try {
      for (const variables of matchPattern(jq, pattern, source, item, scope))
        yield* jq.run(body, item, {
          parent: scope,
          variables: every ? new Map([...every, ...variables]) : variables,
        });
      return;
    } catch (error) {
      if (!(error instanceof JqError) || i === patterns.length - 1) throw error;
    }
  }
}

function* matchPattern(
  jq: JqEvaluator,
  pattern: JqBindingPattern,
  value: JqValue,
  item: JqItem,
  scope: JqScope,
): Generator<ReadonlyMap<string, JqValue>, void, undefined> {
  if (pattern.type === 'name') {
    yield new Map([[pattern.name, value]]);
    return;
  }
  const parts =
    pattern.type === 'list'
      ? pattern.items.map((of, i) => ({ key: { type: 'literal', value: i } as const, of, variable: undefined }))
      : pattern.members;
  yield* matchPatternParts(jq, parts, 0, new Map(), value, item, scope);
}

function* matchPatternParts(
  jq: JqEvaluator,
  parts: readonly { key: JqNode; variable?: string | undefined; of?: JqBindingPattern }[],
  i: number,
  known: ReadonlyMap<string, JqValue>,
  value: JqValue,
  item: JqItem,
  scope: JqScope,
): Generator<ReadonlyMap<string, JqValue>, void, undefined> {
  const part = parts[i];
  if (!part) {
    yield known;
    return;
  }
  for (const key of jq.values(part.key, item, { parent: scope, variables: known })) {
    const found = getIn(value, key);
    const own = part.variable === undefined ? known : new Map([...known, [part.variable, found]]);
    if (!part.of) yield* matchPatternParts(jq, parts, i + 1, own, value, item, scope);
    else
      for (const inner of matchPattern(jq, part.of, found, item, scope))
        yield* matchPatternParts(jq, parts, i + 1, new Map([...own, ...inner]), value, item, scope);
  }
}

const countMembers = (value: JqValue): number => (isArray(value) ? value.length : isObject(value) ? value.size : 0);

export function* evaluateReduction(
  jq: JqEvaluator,
  node: Extract<JqNode, { type: 'reduce' | 'foreach' }>,
  item: JqItem,
  scope: JqScope,
): JqPausableOutputs {
  function* bindEach(): Generator<JqScope> {
    for (const source of jq.values(node.source, item, scope))
      for (const variables of matchPattern(jq, node.pattern, source, item, scope)) yield { parent: scope, variables };
  }
  /** Yields the outputs of `foreach` for one binding, and returns the new state. */
  function* runStep(before: JqItem, inner: JqScope): Generator<JqItem, JqItem | undefined> {
    let state = node.type === 'foreach' ? before : undefined;
    for (const next of jq.run(node.step, before, inner)) {
      state = next;
      if (node.type === 'foreach') yield* node.shown ? jq.run(node.shown, next, inner) : [next];
    }
    return state;
  }

  function reduceInPlace({ value }: JqItem, inner: JqScope, draft: JqDraft): JqItem | undefined {
    const last = [...evaluateInPlace(jq, node.step, value, inner, draft)].at(-1);
    return last === undefined ? undefined : { value: last, path: undefined };
  }

  for (const first of jq.run(node.first, item, scope)) {
    const draft = node.type === 'reduce' && !item.path ? new JqDraft() : undefined;
    // jq backtracks after each step, which restores the path of the initial value. Any other value has no path.
    const restorePath = (value: JqValue = null): JqItem => ({
      value,
      path: value === first.value ? first.path : undefined,
    });
    let state: JqItem | undefined = first;
    for (const inner of bindEach()) {
      const before: JqItem = restorePath(state?.value);
      state = draft ? reduceInPlace(before, inner, draft) : yield* runStep(before, inner);
      if (jq.shouldPause(state && state.value !== before.value ? countMembers(state.value) : 0)) yield 'pause';
    }
    if (node.type === 'reduce') yield restorePath(state?.value);
  }
}
