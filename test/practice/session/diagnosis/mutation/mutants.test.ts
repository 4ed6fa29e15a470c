// Runs a seeded sample of the mutation test. `npm run mutants` measures the figures on any seeds.
import { expect, it } from 'vitest';
import { ciTier, fullTier } from '../../../../sampling.ts';
import { isDeadEnd, runMutants } from './mutants.ts';

const ciSeeds = [2, 4, 6, 17, 24, 31];

for (let seed = 1; seed <= 32; seed++)
  it(`names and repairs the mistakes of seed ${seed}`, ciSeeds.includes(seed) ? ciTier : fullTier(seed), () => {
    const results = runMutants(seed);
    if (ciSeeds.includes(seed)) expect(results).not.toEqual([]);
    const failures = results.filter(
      (result) => result.accusesNoise || isDeadEnd(result) || (result.command !== 'omitted' && !result.isBlameRight),
    );
    expect(failures).toEqual([]);
  });
