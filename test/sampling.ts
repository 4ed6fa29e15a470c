// Assigns tests to tiers. Pass a tier as the options of `it` or `describe`: `it(name, ciTier, fn)`. Define every test
// unconditionally, because the runner selects by tier. A test within a `describe` is in the later of the two tiers.
import { fnv32 } from '#lib/sim/index.ts';
import { longTag, shareCount, shareTag } from '../build/tiers.mjs';

export interface Tier {
  tags: string[];
}

/** Runs in `npm test`. This is the default. */
export const quickTier: Tier = { tags: [] };

/** Runs in CI on every commit, and when selected by name. The same as `{ tags: 'long' }`. */
export const ciTier: Tier = { tags: [longTag] };

/**
 * Runs in `npm run proofs`, and in CI on the commits that select its share. `key` determines the share: the name of the
 * case, or its index in a list.
 */
export const fullTier = (key: string | number): Tier => ({
  tags: [shareTag(((typeof key === 'number' ? key : fnv32(key)) % shareCount) + 1)],
});

/** For the case at `index` of a list: every `interval`th case is in the quick tier, and the others are in the CI tier. */
export const sampledTier = (interval: number, index: number): Tier => (index % interval === 0 ? quickTier : ciTier);

/** Pairs each case with its `sampledTier`. */
export const sampleCases = <T>(interval: number, cases: readonly T[]): [T, Tier][] =>
  cases.map((item, index) => [item, sampledTier(interval, index)]);

/**
 * Returns a function that gives the cases named in `sample` the CI tier, and the others the share of `key`. It throws if
 * a name is not among `names`, because renaming a case would otherwise remove it from CI unnoticed.
 */
export function sampleByName(
  names: readonly string[],
  sample: readonly string[],
): (name: string, key?: string | number) => Tier {
  const unknown = sample.filter((name) => !names.includes(name));
  if (unknown.length > 0) throw new Error(`No case is named ${unknown.join(' or ')}.`);
  return (name, key = name) => (sample.includes(name) ? ciTier : fullTier(key));
}
