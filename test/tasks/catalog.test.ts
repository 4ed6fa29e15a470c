// Tests that no task is left without a proof, and that seeds select its variants.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { taskLevels } from '#practice/families/family.ts';
import { findGoal } from '#practice/families/goalSeeds.ts';
import { getTask, seedOfGenerated, tasks } from './catalog.ts';

it('has one file of proofs for each group of tasks', () => {
  const directory = join(import.meta.dirname, 'groups');
  const proved = readdirSync(directory)
    .filter((name) => name.endsWith('.proof.ts'))
    .map((name) => /^proveGroup\('(.*)'\);$/m.exec(readFileSync(join(directory, name), 'utf8'))?.[1]);
  expect(proved.sort()).toEqual([...new Set(tasks.map(({ group }) => group))].sort());
});

it('gives each task its own ID', () => {
  const ids = tasks.map(({ id }) => id);
  expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
});

it.each(taskLevels)('has a seed for any generated task of level %d', (level) => {
  for (const seed of [0, 7, 4711]) {
    const options = { family: 'gen-rbac', level, seed };
    const task = getTask(`gen-rbac/${findGoal(options).id}`);
    expect(task.load(seedOfGenerated(options)).id).toBe(`gen-rbac-${level}-${seed}`);
  }
});
