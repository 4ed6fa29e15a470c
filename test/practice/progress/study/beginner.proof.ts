// Follows a beginner through the built-in course, and compares each day's tasks with what the tutorials have taught.
import { expect, it } from 'vitest';
import { parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import { generateIncident, parseIncidentId, Syllabus } from '#practice/labs/index.ts';
import type { PlanItem } from '#practice/progress/study/index.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

const catalog = readBuiltInCatalog();

function findGaps(syllabus: Syllabus, { kind, id }: Pick<PlanItem, 'kind' | 'id'>): string[] {
  if (kind === 'tutorial' || kind === 'page') return [];
  if (kind === 'drill') {
    const ids = catalog.tutorials.find((tutorial) => id === `tutorial-${tutorial.id}`)?.drills ?? [id];
    const drills = catalog.drills.filter((drill) => ids.includes(drill.id) || drill.group === id);
    return drills.flatMap((drill) => syllabus.findDrillGaps(drill));
  }
  const options = parseGeneratedId(id);
  const incident = parseIncidentId(id);
  const written = incident ? generateIncident(catalog.incidents, incident) : catalog.labs.find((one) => one.id === id);
  const lab = options ? generateTask(options) : written;
  return lab ? syllabus.findLabGaps(lab) : ['a task without a solution to compare'];
}

/** The seeds of the tests follow the calendar week. */
it.each([
  [45, 0, {}],
  [60, 1, {}],
  [90, 43, {}],
  [45, 42, { weakDomain: 'workloads-scheduling' }],
] as const)('a beginner with %i minutes a day from week %i is given nothing untaught (%j)', (minutes, week, traits) => {
  const student = new Student(traits, catalog);
  student.sleep(7 * week);
  student.progress.setGoal({ experience: 'new', minutes });
  const items = student.study(7).days.flat();
  const gaps = items.flatMap((item, i) => {
    const done = items.slice(0, i).flatMap(({ kind, id }) => (kind === 'tutorial' ? [id] : []));
    const syllabus = new Syllabus(catalog.tutorials.filter(({ id }) => done.includes(id)));
    return findGaps(syllabus, item).map((gap) => `${item.id}: ${gap}`);
  });
  expect(gaps).toEqual([]);
  expect(items.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['tutorial', 'drill', 'lab', 'test']));
});

it('postpones the drills and the lab of a tutorial until the earlier ones are done', () => {
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'new', minutes: 120 });
  student.complete({ kind: 'tutorial', id: 'helm' });
  const ids = student.study(1).days.flatMap((items) => items.map(({ id }) => id));
  expect(ids.filter((id) => /helm|packaging/.test(id))).toEqual([]);
});

it('draws a taught task when a beginner asks for a test', () => {
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'new', minutes: 45 });
  const done = student.study(1).days.flat();
  const syllabus = new Syllabus(catalog.tutorials.filter(({ id }) => done.some((item) => item.id === id)));
  const { id } = student.progress.pickTest({ subject: 'container-logs' }).task;
  expect(findGaps(syllabus, { kind: 'test', id })).toEqual([]);
});
