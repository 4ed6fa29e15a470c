// Tests a beginner's day: the order of a unit's parts, the time of tutorials, and testing out.
import { expect, it } from 'vitest';
import { examDomains } from '#practice/labs/lab.ts';
import { ensureTutorialRecord } from '#practice/progress/index.ts';
import { isDayEnding, isPending, isRequired, type PlanItem } from '#practice/progress/study/index.ts';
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
const countLearned = ({ progress }: Student): number =>
  progress.readiness().skills.filter(({ state }) => state === 'learned').length;

const listProofs = ({ progress }: Student) =>
  progress
    .snapshot()
    .listCourse()!
    .map(({ proof }) => proof);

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

it('has no test of a unit after two weeks, or in the last two weeks of less than 24 hours', () => {
  const absent = createBeginner(10).study(2);
  absent.sleep(12);
  expect(listCauses(absent)).toContain('unit-test');
  absent.sleep();
  expect(listCauses(absent)).not.toContain('unit-test');

  const late = createBeginner(10).study(3);
  late.progress.setGoal({ examDate: '2026-03-19' });
  expect(listCauses(late)).not.toContain('unit-test');

  // Three days with practice, and 14 days left.
  late.progress.setGoal({ minutes: 84 });
  expect([listCauses(late).includes('unit-test'), listProofs(late)[0]]).toEqual([false, undefined]);
  late.progress.setGoal({ minutes: 85 });
  expect([listCauses(late).includes('unit-test'), listProofs(late)[0]?.kind]).toEqual([true, 'planned']);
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

  work(24);
  expect(isDayEnding(student.progress.plan())).toBe(false);
  work(25);
  expect([student.progress.plan().minutesLeft, isDayEnding(student.progress.plan())]).toEqual([5, true]);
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
  expect([student.progress.plan().items.filter(isPending), countLearned(student)]).toEqual([rest, 0]);

  student.sleep(3);
  const [test] = student.progress.plan().items;
  expect(test!.why).toBe(
    'You skipped a tutorial on "Create and scale Deployments" 3 days ago. A test shows whether you need it.',
  );
  expect(student.session.tutorial.list()[0]).toMatchObject({ state: 'finished', isSkipped: true });
  student.test(test!.id, { points: 80 });
  expect(student.progress.findLessonAfter('test', test!.id)?.id).toBe('first');

  student.sleep();
  const before = student.progress.plan().items;
  expect(before.at(-1)).toMatchObject({ id: 'first', optional: true });
  student.complete(before.at(-1)!);
  expect(student.progress.plan().items.map(({ id }) => id)).toEqual(before.map(({ id }) => id));
  expect([student.progress.findLessonAfter('test', test!.id), countLearned(student)]).toEqual([undefined, 2]);
});

it('offers a beginner no later tutorial for a skill that the first one has taught', () => {
  const [first, ...others] = catalog.tutorials;
  const later = { ...others.at(-1)!, skills: ['rbac', 'node-maintenance'] };
  const student = new Student({}, { ...catalog, tutorials: [first!, later] });
  student.progress.setGoal({ experience: 'new' });
  student.complete({ kind: 'tutorial', id: 'first' });

  expect(student.progress.findLessonAfter('test', student.test('node-maintenance', { points: 0 }))).toBeUndefined();
});

it('follows a unit from its planned test through a loss to the won retest, and keeps that after the unit lapses', () => {
  const student = createBeginner(10).study(1);
  const firstDay = student.store.day(student.now) + 2;
  student.attempt(catalog.tutorials[0]!.lab, { hints: 1 });
  expect(student.progress.snapshot().listCourse()![0]).toMatchObject({
    learned: 'finished',
    practiced: 'withHelp',
    proof: { kind: 'planned', day: firstDay },
  });

  student.sleep(2);
  const id = student.test(student.progress.plan().items[0]!.id, { points: 45 });
  student.test(id);
  expect(listProofs(student)[0]).toEqual({ kind: 'lost', points: 45 });

  student.sleep(3);
  student.test(student.progress.plan().items.find(({ isRetest }) => isRetest)!.id);
  student.sleep(30);
  expect(listProofs(student).slice(0, 2)).toEqual([{ kind: 'won' }, undefined]);
});

it('withholds the estimate until the last tutorial, also in its history, or until ten exam tasks count', () => {
  const takeTests = (): Student => {
    const student = createBeginner(45);
    for (const domain of [...examDomains, ...examDomains]) student.test(domain);
    return student;
  };
  const student = takeTests();
  const { expected, verdict, missing, domains } = student.progress.readiness();
  expect([expected, verdict, missing[0], domains.filter((domain) => domain.expected !== null)]).toEqual([
    null,
    'unknown',
    { kind: 'tutorials', count: 0, needed: catalog.tutorials.length },
    [],
  ]);

  student.sleep();
  for (const { id } of catalog.tutorials) student.complete({ kind: 'tutorial', id });
  student.sleep();
  student.complete({ kind: 'tutorial', id: 'first' });
  const history = student.progress.snapshot().listHistory();
  expect(history.map((day) => day.expected !== null)).toEqual([false, true, true]);

  const examined = takeTests();
  examined.takeExam('placement');
  expect(examined.progress.readiness().expected).toBeNull();
  examined.takeExam('mock-a');
  expect(examined.progress.readiness().expected).not.toBeNull();
});
