// Tests how the plan offers the drills that need kubernetes.io.
import { expect, it } from 'vitest';
import { isPending, StudyModel } from '#practice/progress/study/index.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

it('offers a lookup drill after the course, and postpones only the one that is skipped', () => {
  const catalog = readBuiltInCatalog();
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'new', minutes: 90 });
  // These records start no units, whose labs would fill the days.
  student.store.changeProgress((draft) => {
    draft.tutorials = Object.fromEntries(catalog.tutorials.map(({ id }) => [id, { finishedAt: student.now }]));
  });
  const findOffer = (): string | undefined =>
    student.progress.plan().items.find((item) => isPending(item) && item.cause.kind === 'lookup-drill')?.id;
  student.sleep();
  student.study(1);
  const id = findOffer() ?? '';
  expect(catalog.drills.find((drill) => drill.id === id)).toMatchObject({ group: 'lookup', onlyLesson: true });
  student.drill(id, 0);
  expect([findOffer(), new StudyModel(student.store).drillResults.filter((result) => result.id === id)]).toEqual([
    undefined,
    [],
  ]);
  const offers = student
    .study(6)
    .days.flat()
    .filter(({ cause }) => cause.kind === 'lookup-drill')
    .map((item) => item.id);
  expect(offers).not.toEqual([]);
  expect(offers).not.toContain(id);
});
