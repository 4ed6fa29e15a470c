// Proves that every check of a lab or a goal has its item and its skills, and that every item and skill has a check.
import { expect, it } from 'vitest';
import { hasItems } from '#practice/labs/grade.ts';
import type { Lab } from '#practice/labs/index.ts';
import { findUnlinkedItems, skillsOfCheck, validateItems } from '#practice/labs/items/links.ts';
import { getTask, listScriptedTaskIds } from './catalog.ts';

function listGaps(lab: Lab): string[] {
  const { id, checks, skills = [] } = lab;
  const unnamed = checks.filter((check) => skills.length > 1 && check.items?.length && !check.skills);
  const untested = skills.filter((skill) => !checks.some((check) => skillsOfCheck(lab, check).includes(skill)));
  return [
    ...(hasItems(checks) ? [] : ['the checks have no items']),
    ...[...validateItems(lab), ...findUnlinkedItems(lab)].map(({ path, message }) => `${path.join('.')}: ${message}`),
    ...unnamed.map((check) => `${check.id} names no skill`),
    ...untested.map((skill) => `no check tests ${skill}`),
  ].map((gap) => `${id}: ${gap}`);
}

/** Eight tasks of each level. */
const seedsOfGoal = Array.from({ length: 24 }, (_, i) => (i + 1) * 1000 + (i % 3) + 1);

it.each(listScriptedTaskIds())('%s links its checks and its items', (id) => {
  const task = getTask(id);
  expect((task.kind === 'goal' ? seedsOfGoal : [0]).flatMap((seed) => listGaps(task.load(seed)))).toEqual([]);
});
