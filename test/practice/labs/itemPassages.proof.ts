// Every item, symptom and fault of the built-in content names a passage that exists.
import { describe, expect, it } from 'vitest';
import { readIncidentCatalog, readLabs, readPages, readTutorials } from '#app/content/labs.ts';
import { hidesFault } from '#practice/diagnosis/hidden.ts';
import { listOpenChecks, selectPassages } from '#practice/diagnosis/passages.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import { generateIncident, outlineIncident } from '#practice/labs/incidents/generate.ts';
import { helpOfObservation, observationNames } from '#practice/labs/incidents/observations.ts';
import { symptomNames, symptoms } from '#practice/labs/incidents/symptoms.ts';
import { findPassage } from '#practice/labs/pages/passages.ts';
import { tasksOfSeeds } from '../families/seeds.ts';
import { listPassageProblems } from './passageRules.ts';

it('every item of a written lab has its passages', () => {
  expect(readLabs().flatMap(listPassageProblems)).toEqual([]);
});

// The proofs of the families cover 200 seeds.
it.each(listTaskFamilies().map(({ id }) => id))('every item of %s has its passages', (family) => {
  expect(tasksOfSeeds(family, 1, 30).map(generateTask).flatMap(listPassageProblems)).toEqual([]);
});

describe('incidents', () => {
  const catalog = readIncidentCatalog();

  it('have an existing passage for every fault and symptom', () => {
    const helps = [
      ...symptomNames.map((name) => symptoms[name].help),
      ...observationNames.flatMap((name) => helpOfObservation(name) ?? []),
    ];
    const tutorials = readTutorials().map(({ id }) => id);

    expect([...catalog.faults, ...helps].filter(({ passage }) => !findPassage(readPages(), passage))).toEqual([]);
    expect(helps.filter((help) => 'tutorial' in help && !tutorials.includes(help.tutorial ?? ''))).toEqual([]);
  });

  it('begin with the same passage for all faults that a ticket reports alike', () => {
    const helpByObservation = new Map<string, unknown>();
    const causes = new Set<string>();
    for (let seed = 0; seed < 25; seed++) {
      const lab = generateIncident(catalog, { level: 1, seed }) ?? expect.unreachable();
      const fault = catalog.faults.find(({ id }) => id === lab.incident?.faults[0]?.id) ?? expect.unreachable();
      const { cause, ...help } = selectPassages(lab, listOpenChecks(lab));
      if (!helpByObservation.has(fault.observed.as)) helpByObservation.set(fault.observed.as, help);
      causes.add(fault.passage);

      expect([hidesFault(lab), cause, help.first]).toEqual([true, fault.passage, expect.any(String)]);
      expect(help).toEqual(helpByObservation.get(fault.observed.as));
    }
    expect(causes.size).toBeGreaterThan(helpByObservation.size);
  });

  it('with several symptoms follow the most urgent one that remains, and name no cause', () => {
    const hasSymptoms = (seed: number): boolean => {
      const { faults = [] } = outlineIncident(catalog, { level: 2, seed }) ?? {};
      const reported = catalog.faults.filter(({ id }) => faults.includes(id)).map(({ symptom }) => symptom);
      return reported.toSorted().join() === 'api,outage';
    };
    const seed = [...Array(500).keys()].find(hasSymptoms) ?? expect.unreachable();
    const lab = generateIncident(catalog, { level: 2, seed }) ?? expect.unreachable();

    expect(selectPassages(lab, listOpenChecks(lab))).toEqual({
      first: 'control-plane#if-kubectl-cannot-connect',
    });
    expect(selectPassages(lab, [{ id: 'application' }])).toEqual({
      first: 'service-faults#overview',
    });
  });
});
