// Verifies that every application is healthy, and proves every fault on its own. `npm test` runs a sample.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { Cluster } from '#cluster/index.ts';
import { runsAllCases, sampleEvery } from '../../../sampling.ts';
import { createIncident, createIncidentWith, grade, healthyState, proveIncident } from './proof.ts';

const catalog = readIncidentCatalog();

if (runsAllCases)
  it.each(catalog.applications.map((application) => [application.id, application] as const))(
    'the application %s scores 100 before any fault',
    (_, application) => {
      const lab = createIncident({ level: 1, seed: 1 }, { ...catalog, applications: [application] });
      expect(grade(lab, new Cluster(healthyState(lab), false))).toEqual({ points: 100, findings: [] });
    },
  );

it.each(sampleEvery(80, catalog.faults.toReversed()).map(({ id }) => id))('%s', async (id) => {
  expect(await proveIncident(createIncidentWith(id), runsAllCases)).toEqual([]);
});
