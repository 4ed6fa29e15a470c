// Proves 100 seeded incidents with several faults.
// @module-tag long
import { expect, it } from 'vitest';
import { fullTier } from '../../../sampling.ts';
import { createIncident, proveIncident } from './proof.ts';

const options = Array.from({ length: 100 }, (_, seed) => ({ level: seed % 4 === 0 ? 3 : 2, seed }) as const);

for (const incident of options)
  it(`level ${incident.level}, seed ${incident.seed}`, fullTier(incident.seed), () => {
    expect(proveIncident(createIncident(incident))).toEqual([]);
  });
