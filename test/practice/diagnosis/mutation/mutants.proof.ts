// Runs a seeded sample of the mutation test. scripts/measureMutants.ts measures the figures on any seeds.
// @module-tag nightly
import { expect, it } from 'vitest';
import { isDeadEnd, runMutants } from './mutants.ts';

for (const seed of [2, 4, 6, 17, 24, 31])
  it(`names and repairs the mistakes of seed ${seed}`, () => {
    const results = runMutants(seed);
    expect(results).not.toEqual([]);
    expect(results.filter(isDeadEnd)).toEqual([]);
    const misses = results.filter(
      (result) =>
        result.accusesNoise ||
        result.isNamespaceSlip === false ||
        (result.command !== 'omitted' && !result.isBlameRight),
    );
    expect(
      misses.map(({ mutation }) => mutation.split(':')[0]),
      JSON.stringify(misses, undefined, 2),
    ).toEqual([]);
  });
