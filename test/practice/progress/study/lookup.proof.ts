// Tests how the plan offers the drills that need kubernetes.io.
import { expect, it } from 'vitest';
import { isPending, StudyModel } from '#practice/progress/study/index.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

it('offers a lookup drill after the course, and postpones only the one that is skipped', () => {
  const catalog = readBuiltInCatalog();
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'new', minutes: 90 });
  for (const { id } of catalog.tutorials) student.complete({ kind: 'tutorial', id });
  const findOffer = (): string | undefined =>
    student.progress.plan().items.find((item) => isPending(item) && item.cause.kind === 'lookup-drill')?.id;
  student.sleep();
  if (!findOffer()) student.sleep();
  const id = findOffer() ?? '';
  expect(catalog.drills.find((drill) => drill.id === id)).toMatchObject({ group: 'lookup', onlyLesson: true });
  student.drill(id, 0);
  expect([findOffer(), new StudyModel(student.store).drillResults]).toEqual([undefined, []]);
  const offers = [2, 2, 2].flatMap((days) => {
    student.sleep(days);
    return findOffer() ?? [];
  });
  expect(offers).not.toEqual([]);
  expect(offers).not.toContain(id);
});

it('offers a sprint on every fourth day, once its subjects have been practiced', () => {
  const catalog = readBuiltInCatalog();
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'new', minutes: 90 });
  const countOffers = (): number =>
    [1, 1, 1, 1].filter((days) => {
      student.sleep(days);
      return student.progress.plan().items.some(({ id }) => id === 'sprint');
    }).length;
  expect(countOffers()).toBe(0);
  for (const { id } of catalog.tutorials) student.complete({ kind: 'tutorial', id });
  expect(countOffers()).toBe(1);
});
