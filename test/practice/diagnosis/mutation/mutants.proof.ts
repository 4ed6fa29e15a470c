// Runs a seeded sample of the mutation test. `npm run mutants` measures the figures on any seeds.
import { expect, it } from 'vitest';
import { fullTier } from '../../../sampling.ts';
import { isDeadEnd, runMutants } from './mutants.ts';

const ciSeeds = [2, 4, 6, 17, 24, 31];

/** The mutants that the diagnosis is known to miss, by seed. This list may only shrink. */
const knownMisses: Record<number, string[]> = {
  // A ConfigMap that is recreated in two steps is called a mistake after the first. The later patch also hides that
  // the deletion has failed.
  25: ['prefix', 'missingNamespace'],
};

for (let seed = 1; seed <= 32; seed++)
  it(`names and repairs the mistakes of seed ${seed}`, ciSeeds.includes(seed) ? {} : fullTier(seed), () => {
    const results = runMutants(seed);
    if (ciSeeds.includes(seed)) expect(results).not.toEqual([]);
    expect(results.filter(isDeadEnd)).toEqual([]);
    const misses = results.filter(
      (result) => result.accusesNoise || (result.command !== 'omitted' && !result.isBlameRight),
    );
    expect(
      misses.map(({ mutation }) => mutation.split(':')[0]),
      JSON.stringify(misses, undefined, 2),
    ).toEqual(knownMisses[seed] ?? []);
  });
