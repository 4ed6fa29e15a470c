// Proves the help for every fault after its repair, and after each of its workarounds.
// @module-tag nightly
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { listWrongCandidates } from './candidates/proof.ts';
import { proveHelp } from './help.ts';
import { createIncidentWith, drawValuesOf, healthyState, prepareIncident } from './proof.ts';

for (const fault of readIncidentCatalog().faults)
  it(`starts from what still fails after a repair of ${fault.id}`, () => {
    const lab = createIncidentWith(fault.id);
    const start = prepareIncident(lab);
    const { repair = '', wrong = [], temporary = [] } = lab.incident.faults[0] ?? {};
    const setup = { fault, lab, values: drawValuesOf(fault), healthy: healthyState(lab), broken: start.state };

    const scripts = [repair, ...wrong, ...temporary, ...listWrongCandidates(setup)];
    expect(scripts.flatMap((script) => proveHelp(lab, start, script))).toEqual([]);
  });
