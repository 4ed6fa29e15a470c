// Tests a beginner's day: the order of a unit's parts, the time of tutorials, and testing out.
import { expect, it } from 'vitest';
import { ensureTutorialRecord } from '#practice/progress/index.ts';
import { isPending, isRequired, type PlanItem, sumStars } from '#practice/progress/study/index.ts';
import { fixedCatalog } from './catalog.ts';
import { minute, Student } from './student.ts';

/** Each tutorial gets a lab of its own, which the fixed catalog has. */
const catalog = {
  ...fixedCatalog,
  tutorials: fixedCatalog.tutorials.map((tutorial, i) => ({ ...tutorial, lab: fixedCatalog.labs[i]!.id })),
};

function createBeginner(minutes: number): Student {
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'new', minutes });
  return student;
}

const listKinds = (items: readonly PlanItem[]): string => items.map(({ kind }) => kind).join(' ');
const listCauses = ({ progress }: Student): string[] => progress.plan().items.map(({ cause }) => cause.kind);
const countStars = ({ progress }: Student): number => sumStars(progress.readiness().skills);

function testOut(student: Student, id: string): void {
  student.store.changeProgress((draft) => {
    ensureTutorialRecord(draft, id).isTestingOut = true;
  });
  student.complete({ kind: 'tutorial', id });
}

it('alternates tutorials and their labs on very short days, and tests a tutorial after three days', () => {
  const { days } = createBeginner(10).study(4);

  expect(days.map(listKinds)).toEqual(['tutorial drill', 'lab', 'tutorial drill', 'test lab']);
  expect([days[1]![0]!.id, days[3]![1]!.id]).toEqual(catalog.tutorials.slice(0, 2).map(({ lab }) => lab));
});

it('starts with a retest, and then the tests of earlier units', () => {
  const student = createBeginner(45).study(1);
  student.attempt(student.test('container-logs', { points: 0 }));
  student.sleep(3);

  expect(listCauses(student).slice(0, 2)).toEqual(['retest', 'unit-test']);
});

it("counts a unit's test that the user takes from tomorrow's list", () => {
  const student = createBeginner(10).study(2);
  for (const item of student.progress.plan().items) student.complete(item);
  const [first] = student.progress.tomorrow().items;
  expect([first?.cause.kind, first?.opensAt]).toEqual(['unit-test', undefined]);

  student.complete(first!);
  student.sleep();
  expect(listCauses(student)).not.toContain('unit-test');
});

it('has no test of a unit after two weeks, or in the last two weeks', () => {
  const absent = createBeginner(10).study(2);
  absent.sleep(12);
  expect(listCauses(absent)).toContain('unit-test');
  absent.sleep();
  expect(listCauses(absent)).not.toContain('unit-test');

  const late = createBeginner(10).study(3);
  late.progress.setGoal({ examDate: '2026-03-19' });
  expect(listCauses(late)).not.toContain('unit-test');
});

it('brings no lab and no test for a tutorial that an earlier release has finished, even if it is repeated', () => {
  const student = createBeginner(10);
  student.store.changeProgress((draft) => {
    draft.tutorials = { first: { finishedAt: student.now } };
  });
  student.sleep();
  student.complete({ kind: 'tutorial', id: 'first' });
  student.sleep(3);

  expect(student.progress.plan().items.map(({ id }) => id)).toEqual(['inspect', 'tutorial-inspect']);
});

it('counts the minutes of an unfinished tutorial and of an unfinished round, on their day only', () => {
  const student = createBeginner(30);
  const work = (minutes: number): void =>
    student.store.changeProgress((draft) => {
      ensureTutorialRecord(draft, 'first').worked = { at: student.now, time: minutes * minute };
    });

  work(25);
  expect(student.progress.plan().minutesLeft).toBe(5);
  student.drill('tutorial-first', 0);
  expect(student.progress.plan().minutesLeft).toBe(3);

  work(28);
  student.complete({ kind: 'tutorial', id: 'first' });
  expect(student.progress.plan().items.filter(isRequired)).toEqual([]);
  student.sleep();
  expect(student.progress.plan().minutesLeft).toBeGreaterThan(10);
});

it('finishes only the row of a tutorial that the user tests out of, and offers it again after a lost test', () => {
  const student = createBeginner(30);
  const [, ...rest] = student.progress.plan().items;
  testOut(student, 'first');
  expect([student.progress.plan().items.filter(isPending), countStars(student)]).toEqual([rest, 0]);

  student.sleep(3);
  const [test] = student.progress.plan().items;
  student.test(test!.id, { points: 80 });
  expect(student.progress.findLessonAfter('test', test!.id)?.id).toBe('first');

  student.sleep();
  const before = student.progress.plan().items;
  expect(before.at(-1)).toMatchObject({ id: 'first', optional: true });
  student.complete(before.at(-1)!);
  expect(student.progress.plan().items.map(({ id }) => id)).toEqual(before.map(({ id }) => id));
  expect([student.progress.findLessonAfter('test', test!.id), countStars(student)]).toEqual([undefined, 2]);
});

it('offers a beginner no later tutorial for a skill that the first one has taught', () => {
  const [first, ...others] = catalog.tutorials;
  const later = { ...others.at(-1)!, skills: ['rbac', 'node-maintenance'] };
  const student = new Student({}, { ...catalog, tutorials: [first!, later] });
  student.progress.setGoal({ experience: 'new' });
  student.complete({ kind: 'tutorial', id: 'first' });

  expect(student.progress.findLessonAfter('test', student.test('node-maintenance', { points: 0 }))).toBeUndefined();
});
