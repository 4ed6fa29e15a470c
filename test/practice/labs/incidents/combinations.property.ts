// Proves incidents with several faults, and that no fault hides what the walkthrough shows of another.
import { expect } from 'vitest';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { deriveWalkthrough } from '#practice/walkthrough/derive.ts';
import type { Property } from '../../../explore/property.ts';
import { brokenState, createIncident, proveIncident } from './proof.ts';

export const faultCombinations: Property = {
  name: 'fault-combinations',
  seconds: 5,
  listSubjects: () => ['incident-2', 'incident-3'],
  examples: [['incident-3', 0]],
  run(subject, seed) {
    const lab = createIncident({ level: subject === 'incident-3' ? 3 : 2, seed });
    const state = brokenState(lab);
    expect(deriveWalkthrough(lab, new Cluster(copyClusterState(state), false))?.problems).toEqual([]);
    expect(proveIncident(lab, state)).toEqual([]);
  },
};
