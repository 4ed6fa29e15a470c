// Verifies the ticket of each fault, and proves the repairs that are derived from it. The CI tier has a sample.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { sampleByName } from '../../../sampling.ts';
import { proveCandidates } from './candidates/proof.ts';
import { findContradiction } from './observations.ts';
import { brokenState, createIncidentWith, drawValuesOf, healthyState } from './proof.ts';

const tierOf = sampleByName(
  readIncidentCatalog().faults.map(({ id }) => id),
  ['kubelet-server-ca', 'readiness-port', 'listener-hostname'],
);

it('notices a ticket that the cluster contradicts', () => {
  const [fault] = readIncidentCatalog().faults.filter(({ id }) => id === 'listener-hostname');
  const state = brokenState(createIncidentWith('listener-hostname'));
  const observed = { as: 'http-status', subject: 503 } as const;
  expect(fault && findContradiction(state, observed, drawValuesOf(fault))).toBe('status 404\n');
});

for (const fault of readIncidentCatalog().faults)
  it(fault.id, tierOf(fault.id), () => {
    const lab = createIncidentWith(fault.id);
    const setup = { fault, lab, values: drawValuesOf(fault), healthy: healthyState(lab), broken: brokenState(lab) };
    expect(findContradiction(setup.broken, fault.observed, setup.values)).toBeUndefined();
    expect(proveCandidates(setup)).toEqual([]);
  });
