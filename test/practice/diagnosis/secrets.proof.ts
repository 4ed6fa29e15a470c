// Proves that the check of an untouched task does not give away the fault that the task hides.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { hidesFault } from '#practice/diagnosis/hidden.ts';
import type { Lab } from '#practice/labs/index.ts';
import { sampleByName } from '../../sampling.ts';
import { createIncidentWith, prepareIncident } from '../labs/incidents/proof.ts';
import { prepareLabCached } from '../labs/learner.ts';
import { listRevealedSecrets, listSecrets, readUntouchedCheck } from './secrets.ts';
import { provedTasks } from './tasks.ts';

/** The terms that a symptom cannot avoid, each with its reason. There may be at most five. */
const exceptions: Readonly<Record<string, readonly string[]>> = {};

const { faults } = readIncidentCatalog();

const tierOf = sampleByName(
  [...provedTasks.map(({ name }) => name), ...faults.map(({ id }) => id)],
  [
    'ts-containerd-masked',
    'ts-three-tier-chain',
    'ca-rbac-controller-forbidden',
    'gen-routing/repair-ingress',
    'ingress-class',
  ],
);

function expectSecret(name: string, lab: Lab, { state: start, before } = prepareLabCached(lab)): void {
  const task = { lab, before, start };
  const shown = readUntouchedCheck(task);
  expect(listRevealedSecrets(lab.task, listSecrets(task), shown), shown.join('\n')).toEqual(exceptions[name] ?? []);
}

for (const { name, load } of provedTasks)
  it(`${name}: the untouched check keeps the secret`, tierOf(name), ({ skip }) => {
    const lab = load();
    skip(!hidesFault(lab));
    expectSecret(name, lab);
  });

for (const { id } of faults)
  it(`${id}: the untouched check keeps the secret`, tierOf(id), () => {
    const lab = createIncidentWith(id);
    expectSecret(id, lab, prepareIncident(lab));
  });

it('has at most five exceptions', () => {
  expect(Object.keys(exceptions).length).toBeLessThanOrEqual(5);
});
