// The history of a user decides between a core goal and a new goal of its domain.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { isCoreGoal } from '#practice/families/core.ts';
import { drawGeneratedExam } from '#practice/families/exam.ts';
import { hardExamDesign } from '#practice/families/examDesigns.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { outlineGeneratedTask } from '#practice/families/index.ts';

function isCoreStorageTask(id: string): boolean {
  const options = parseGeneratedId(id);
  return options?.family === 'gen-storage' && isCoreGoal(options.family, outlineGeneratedTask(options).goal);
}

it.each([
  [1, 1],
  [2, 0],
])('after %i meetings with each core goal of storage, a hard exam has %i of them', (meetings, expected) => {
  const rateFamiliarity = (id: string): number => (isCoreStorageTask(id) ? meetings : 0);
  const { tasks } = drawGeneratedExam(
    readIncidentCatalog(),
    { seed: 7, minutes: 120, rateFamiliarity },
    hardExamDesign,
  );

  expect(tasks.filter(({ lab }) => isCoreStorageTask(lab))).toHaveLength(expected);
  expect(tasks.filter(({ domain }) => domain === 'storage')).toHaveLength(2);
});
