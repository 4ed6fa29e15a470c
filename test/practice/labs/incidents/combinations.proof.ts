// Proves 100 seeded incidents with several faults, and that no fault hides what the walkthrough shows of another.
import { expect, it } from 'vitest';
import { deriveWalkthrough } from '#practice/walkthrough/derive.ts';
import { Cluster } from '#cluster/index.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { sampleByName } from '../../../sampling.ts';
import { brokenState, createIncident, proveIncident } from './proof.ts';

const options = Array.from({ length: 100 }, (_, seed) => ({ level: seed % 4 === 0 ? 3 : 2, seed }) as const);
const tierOf = sampleByName(
  options.map(({ seed }) => String(seed)),
  ['0'],
);

for (const incident of options)
  it(`level ${incident.level}, seed ${incident.seed}`, tierOf(String(incident.seed), incident.seed), () => {
    const lab = createIncident(incident);
    const state = brokenState(lab);
    expect(deriveWalkthrough(lab, new Cluster(copyClusterState(state), false))?.problems).toEqual([]);
    expect(proveIncident(lab, state)).toEqual([]);
  });
