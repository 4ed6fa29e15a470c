// Tests that every application is healthy, and that the proof of a ticket can fail.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { Cluster } from '#cluster/index.ts';
import { findContradiction } from './observations.ts';
import { brokenState, createIncident, createIncidentWith, drawValuesOf, grade, healthyState } from './proof.ts';

const catalog = readIncidentCatalog();

it.each(catalog.applications.map((application) => [application.id, application] as const))(
  'the application %s scores 100 before any fault',
  (_, application) => {
    const lab = createIncident({ level: 1, seed: 1 }, { ...catalog, applications: [application] });
    expect(grade(lab, new Cluster(healthyState(lab), false))).toEqual({ points: 100, findings: [] });
  },
);

it('notices a ticket that the cluster contradicts', () => {
  const [fault] = readIncidentCatalog().faults.filter(({ id }) => id === 'listener-hostname');
  const state = brokenState(createIncidentWith('listener-hostname'));
  const observed = { as: 'http-status', subject: 503 } as const;
  expect(fault && findContradiction(state, observed, drawValuesOf(fault))).toBe('status 404\n');
});
