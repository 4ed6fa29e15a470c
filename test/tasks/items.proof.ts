// Proves that every check of a lab or a goal has one item and its skills, that every item and skill has a check, and that
// a wrong answer breaks every graded item. The task's own proof compares each label with the marks.

import { expect, it } from 'vitest';
import { isSafeguardsCheck } from '#practice/labs/checks/safeguards/spec.ts';
import { hasItems } from '#practice/labs/grade.ts';
import type { Lab } from '#practice/labs/index.ts';
import { findUnlinkedItems, skillsOfCheck, validateItems } from '#practice/labs/items/links.ts';
import { listTaskItems } from '#practice/labs/items/text.ts';
import { getTask, listScriptedTaskIds } from './catalog.ts';

function listLabelGaps({ task, checks, wrong, breaks = {} }: Lab): string[] {
  if (listTaskItems(task).length < 2) return [];

  const broken = Object.values(breaks).flat();
  const graded = [...new Set(checks.flatMap(({ items = [] }) => items))];
  return [
    ...Object.keys(wrong).flatMap((name) => (breaks[name]?.length ? [] : `wrong/${name} has no label`)),
    ...graded.flatMap((item) => (broken.includes(item) ? [] : `no wrong answer breaks item ${item}`)),
  ];
}

function listHintGaps({ task, hints, hintChecks }: Lab): string[] {
  return listTaskItems(task).length < 2 ? [] : hints.filter((_, i) => !hintChecks?.[i]?.length);
}

function listGaps(lab: Lab): string[] {
  const { id, checks, skills = [] } = lab;
  const unnamed = checks.filter((check) => skills.length > 1 && check.items?.length && !check.skills);
  const untested = skills.filter((skill) => !checks.some((check) => skillsOfCheck(lab, check).includes(skill)));
  return [
    ...(hasItems(checks) ? [] : ['the checks have no items']),
    ...[...validateItems(lab), ...findUnlinkedItems(lab)].map(({ path, message }) => `${path.join('.')}: ${message}`),
    ...checks.flatMap((check) => ((check.items ?? []).length > 1 ? `${check.id} grades several items` : [])),
    ...checks.flatMap((check) => (check.weight > 0 || isSafeguardsCheck(check) ? [] : `${check.id} earns no points`)),
    ...listLabelGaps(lab),
    ...unnamed.map((check) => `${check.id} names no skill`),
    ...untested.map((skill) => `no check tests ${skill}`),
  ].map((gap) => `${id}: ${gap}`);
}

/** Eight tasks of each level. */
const seedsOfGoal = Array.from({ length: 24 }, (_, i) => (i + 1) * 1000 + (i % 3) + 1);

it.each(listScriptedTaskIds())('%s links its checks and its items', (id) => {
  const task = getTask(id);
  expect((task.kind === 'goal' ? seedsOfGoal : [0]).flatMap((seed) => listGaps(task.load(seed)))).toEqual([]);
  if (task.kind === 'lab') expect(listHintGaps(task.load(0)), 'hints without items').toEqual([]);
});
