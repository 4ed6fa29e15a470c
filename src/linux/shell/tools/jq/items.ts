// Indexing, iteration and recursive descent over jq values, with path tracking.
import { formatTruncatedJson } from './json.ts';
import { getIn, type JqPath, type JqPathKey } from './paths.ts';
import { isArray, isObject, JqError, type JqValue, typeOf } from './values.ts';

export interface JqItem {
  value: JqValue;
  path: JqPath | undefined;
}

export type JqOutputs = Generator<JqItem, void, undefined>;

/** A pause lets other processes run, and the user press Ctrl-C. */
export type JqPausableOutputs = Generator<JqItem | 'pause', void, undefined>;

export function indexItem({ value, path }: JqItem, by: JqValue): JqItem {
  return { value: getIn(value, by), path: path && [...path, by as JqPathKey] };
}

export function* iterateItem({ value, path }: JqItem): JqOutputs {
  if (isArray(value)) for (const [i, one] of value.entries()) yield { value: one, path: path && [...path, i] };
  else if (isObject(value)) for (const [key, one] of value) yield { value: one, path: path && [...path, key] };
  else throw new JqError(`Cannot iterate over ${typeOf(value)} (${formatTruncatedJson(value)})`);
}

export function* recurseItem(item: JqItem): JqOutputs {
  yield item;
  if (isArray(item.value) || isObject(item.value)) for (const one of iterateItem(item)) yield* recurseItem(one);
}

/**
 * Traverses depth-first without recursion, so depth is unlimited. The callback returns whether to emit an item and its
 * successors.
 */
export function* traverseItems(
  first: JqItem,
  visit: (item: JqItem) => { isShown: boolean; next?: JqOutputs | undefined },
): JqOutputs {
  const open: Iterator<JqItem>[] = [[first].values()];
  for (let top = open[0]; top; top = open.at(-1)) {
    const step = top.next();
    if (step.done) {
      open.pop();
      continue;
    }
    const { isShown, next } = visit(step.value);
    if (isShown) yield step.value;
    if (next) open.push(next);
  }
}
