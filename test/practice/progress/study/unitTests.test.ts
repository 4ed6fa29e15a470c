// Tests which task is the test of a tutorial, and which results settle its unit, also in the data of 3.0.0.
import { expect, it } from 'vitest';
import { Syllabus, type Tutorial } from '#practice/labs/index.ts';
import { upgradeProgressToFormat17 } from '#practice/progress/index.ts';
import { mergeTutorialRecords } from '#practice/progress/stepPosition.ts';
import { listAwaitedSubjects } from '#practice/progress/study/course.ts';
import { listTutorialStandings, StudyModel } from '#practice/progress/study/index.ts';
import { findUnitTest } from '#practice/progress/study/unitTests.ts';
import { fixedCatalog } from './catalog.ts';
import { Student } from './student.ts';

/** The first tutorial also teaches node-maintenance. In the fake families, a seed's remainder by 8 is its choice. */
const tutorial: Tutorial = { ...fixedCatalog.tutorials[0]!, test: ['gen-deployments/goal'], testChoices: ['3', '5'] };

function finishTutorial(): Student {
  const student = new Student({}, { ...fixedCatalog, tutorials: [tutorial] });
  student.progress.setGoal({ experience: 'new' });
  student.complete({ kind: 'tutorial', id: tutorial.id });
  student.sleep(3);
  return student;
}

const readProof = ({ store }: Student) => listTutorialStandings(new StudyModel(store))[0]?.proof?.kind;

const findTest = ({ store }: Student, at = 0, own = tutorial) =>
  findUnitTest(new StudyModel(store), { tutorial: own, at }, new Syllabus([]))!;

it('draws only the listed choices, with a seed that follows the start of the unit', () => {
  const student = finishTutorial();
  const tasks = [1, 2, 3, 4, 5, 6].map((at) => findTest(student, at));

  expect(new Set(tasks.map(({ id }) => id)).size).toBe(6);
  expect(new Set(tasks.map(({ shape }) => shape?.at(-1)))).toEqual(new Set(['3', '5']));
});

it('prefers a new shape, and repeats a recent one with other names if there is none', () => {
  const student = finishTutorial();
  const first = findTest(student);
  student.test(first.id);
  const second = findTest(student);
  student.test(second.id);
  const third = findTest(student);

  expect([second.shape === first.shape, third.id.startsWith('gen-deployments-2-')]).toEqual([false, true]);
  expect([first.id, second.id]).not.toContain(third.id);
});

it('settles a unit only with a result on the subject of its test', () => {
  const student = finishTutorial();
  student.test('gen-node-maintenance-2-1');
  expect(readProof(student)).toBe('planned');

  student.test('gen-deployments-2-1');
  expect(readProof(student)).toBe('won');
});

it("keeps the subject of a unit's test for its day", () => {
  const student = new Student({}, { ...fixedCatalog, tutorials: [tutorial] });
  student.progress.setGoal({ experience: 'new' });
  student.complete({ kind: 'tutorial', id: tutorial.id });
  const awaited = [2, 1].map((days) => {
    student.sleep(days);
    return listAwaitedSubjects(new StudyModel(student.store));
  });

  expect(awaited).toEqual([['gen-deployments/goal'], []]);
});

it("keeps a beginner's retest within the choices of the test", () => {
  const student = finishTutorial();
  student.test('gen-deployments-2-3', { points: 0, lostChecks: [] });
  student.attempt('gen-deployments-2-3');
  student.sleep(3);

  const retest = student.progress.plan().items.find(({ isRetest }) => isRetest)!;
  expect(new StudyModel(student.store).findOutline(retest.id)?.shape).toMatch(/[35]$/);
});

it.each([
  [100, 'won'],
  [40, 'lost'],
])('keeps the standing of a unit that 3.0.0 settled with %i points on another of its skills', (points, proof) => {
  const student = finishTutorial();
  for (const id of ['gen-rbac-2-1', 'gen-node-maintenance-2-1'])
    student.test(id, { points, outline: student.outline(id) });
  student.store.changeProgress((draft) => {
    delete draft.tutorials?.first?.test;
    Object.assign(draft, upgradeProgressToFormat17(draft));
  });

  expect([student.store.readProgress().tutorials?.first?.test, readProof(student)]).toEqual([
    ['gen-node-maintenance/goal'],
    proof,
  ]);
});

it('saves the test with the tutorial, and keeps it in an import', () => {
  const { tutorials } = finishTutorial().store.readProgress();
  const other = { tutorials: { first: { finishedAt: 1, test: ['incident/node-taint'], challengeShownAt: 1 } } };

  expect(mergeTutorialRecords({ tutorials: tutorials! }, other).tutorials?.first).toMatchObject({
    test: ['gen-deployments/goal', 'incident/node-taint'],
    challengeShownAt: 1,
  });
});
