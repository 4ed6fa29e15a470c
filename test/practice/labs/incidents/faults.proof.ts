// Verifies that every application is healthy, and proves every fault on its own. CI runs every 48th fault.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { proveWalkthrough, typingSpeeds } from '#app/proofs/walkthrough/index.ts';
import { Cluster } from '#cluster/index.ts';
import { fullTier, sampleByName } from '../../../sampling.ts';
import { proveAfterIdleTime } from '../idle.ts';
import { createIncident, createIncidentWith, createRuns, grade, healthyState, proveIncident } from './proof.ts';

const catalog = readIncidentCatalog();

it.each(catalog.applications.map((application) => [application.id, application] as const))(
  'the application %s scores 100 before any fault',
  (_, application) => {
    const lab = createIncident({ level: 1, seed: 1 }, { ...catalog, applications: [application] });
    expect(grade(lab, new Cluster(healthyState(lab), false))).toEqual({ points: 100, findings: [] });
  },
);

const walkthroughTierOf = sampleByName(
  catalog.faults.map(({ id }) => id),
  ['kubelet-flag'],
);

for (const [i, { id }] of catalog.faults.entries()) {
  it(id, i % 48 === 0 ? {} : fullTier(id), () => {
    expect(proveIncident(createIncidentWith(id))).toEqual([]);
  });
  it(`${id} has a walkthrough that can be typed`, walkthroughTierOf(id), () => {
    const runs = createRuns(createIncidentWith(id));
    const failures = typingSpeeds.map((speed) => proveWalkthrough(runs, speed)).filter(({ passed }) => !passed);
    expect(failures.map(({ name, details }) => [name, ...details])).toEqual([]);
  });
  it(`${id} is solved after idle time`, fullTier(id), () => {
    expect(proveAfterIdleTime(createRuns(createIncidentWith(id)))).toEqual([]);
  });
}
