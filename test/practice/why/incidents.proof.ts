// Proves `why` on every fault of the incidents, from its symptom alone. The CI tier has a sample.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { fullTier } from '../../sampling.ts';
import { brokenState, createIncidentWith, healthyState } from '../labs/incidents/proof.ts';
import { proveWhy } from './incidents.ts';

const { faults } = readIncidentCatalog();

/** The faults whose chain ends without a cause. */
const unnamed: readonly string[] = ['database-password', 'stale-secret'];

it('names at least 100 faults', () => {
  const ids = faults.map(({ id }) => id);
  expect(unnamed.filter((id) => !ids.includes(id))).toEqual([]);
  expect(ids.length - unnamed.length).toBeGreaterThanOrEqual(100);
});

for (const [index, { id }] of faults.entries())
  it(id, index % 16 === 0 ? {} : fullTier(index), () => {
    const lab = createIncidentWith(id);
    const { isNamed, problems, chain } = proveWhy(lab, healthyState(lab), brokenState(lab));
    expect({ isNamed, problems }, chain).toEqual({ isNamed: !unnamed.includes(id), problems: [] });
  });
