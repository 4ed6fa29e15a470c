// Test sampling: `npm test` runs an even sample of large case sets, and `npm run proofs` runs them all.
export const runsAllVariants = process.env.EVERY_SET !== undefined;

/**
 * Whether to run all cases. True when tests are selected explicitly (`npm test -- WORDS`, `npx vitest run FILE`);
 * additional lab variants are still skipped.
 */
export const runsAllCases = process.env.EVEN_PART === undefined;

/** Under `npm test`, returns every `count`th item, starting with the first. Otherwise returns all items. */
export const sampleEvery = <T>(count: number, all: readonly T[]): T[] =>
  all.filter((_, i) => runsAllCases || i % count === 0);

/** Like `sampleEvery` for many short lists. The count runs across the lists, so every list position gets sampled. */
export function sampleAcrossLists<T>(count: number, lists: readonly (readonly T[])[]): T[][] {
  let before = 0;
  return lists.map((list) => {
    const first = before;
    before += list.length;
    return list.filter((_, i) => runsAllCases || (first + i) % count === 0);
  });
}
