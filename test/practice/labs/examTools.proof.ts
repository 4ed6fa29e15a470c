// Verifies that the solutions use only tools that the exam promises. Checks and alternative answers may use others.
import { expect, it } from 'vitest';
import { readDrills, readIncidentCatalog, readLabs } from '#app/content/labs.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import { tasksOfSeeds } from '../families/seeds.ts';

it('no solution needs jq', () => {
  const generated = listTaskFamilies().flatMap(({ id }) => tasksOfSeeds(id, 1, 30).map(generateTask));
  const repairs = readIncidentCatalog().faults.map(({ id, repair }) => ({ id, solution: repair }));
  const all = [...readLabs(), ...readDrills(), ...generated, ...repairs];
  expect(all.filter(({ solution }) => /\bjq\b/.test(String(solution))).map(({ id }) => id)).toEqual([]);
});
