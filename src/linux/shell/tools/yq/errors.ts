// The two ways in which yq fails.
import { maxNestingDepth, nestingLimitMessage } from '#lib/limits.ts';

/** An error that the real yq reports too. */
export class YqError extends Error {}

/** Something that the real yq may support. The message is the subject of the lab's notice. */
export class YqLimitError extends Error {}

/** The number of values beyond which an expression is refused. */
const maxValues = 1_000_000;

export function checkValueCount(count: number): void {
  if (count > maxValues) throw new YqLimitError('a result of yq with more than a million values');
}

export function checkDepth(depth: number): void {
  if (depth > maxNestingDepth) throw new YqError(`the document ${nestingLimitMessage}`);
}
