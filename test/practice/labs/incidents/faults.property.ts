// The repairs that are derived from a fault get their verdicts, and its walkthrough can be typed.
import { expect } from 'vitest';
import type { Property } from '../../../explore/property.ts';
import { listTaskIds } from '../../../tasks/catalog.ts';
import { listFailedProofs, listProofsOfKind } from '../../../tasks/lab.ts';
import { createRunsOf } from '../../../tasks/runs.ts';
import { proveCandidates } from './candidates/proof.ts';
import { brokenState, createIncidentWith, drawValuesOf, getFault, healthyState } from './proof.ts';

export const derivedRepairs: Property = {
  name: 'derived-repairs',
  seconds: 5,
  listSubjects: () => listTaskIds('fault'),
  examples: [
    ['kubelet-server-ca', 0],
    ['readiness-port', 0],
  ],
  ignoresSeed: true,
  run(id) {
    const fault = getFault(id);
    const lab = createIncidentWith(id);
    const states = { healthy: healthyState(lab), broken: brokenState(lab) };
    expect(proveCandidates({ fault, lab, values: drawValuesOf(fault), ...states })).toEqual([]);
  },
};

export const faultWalkthrough: Property = {
  name: 'fault-walkthrough',
  seconds: 5,
  listSubjects: () => listTaskIds('fault'),
  examples: [['kubelet-flag', 0]],
  run(id, seed) {
    const runs = createRunsOf(id, seed);
    expect(listFailedProofs(runs, listProofsOfKind(runs, 'walkthrough'))).toEqual([]);
  },
};
