// Tests how the plan offers the drills that need kubernetes.io.
// @module-tag long
import { expect, it } from 'vitest';
import { isPending, StudyModel } from '#practice/study/index.ts';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

it('offers a lookup drill after the course, and pauses for a week if it is skipped', () => {
  const catalog = readBuiltInCatalog();
  const student = new Student({}, catalog);
  student.progress.setGoal({ experience: 'new', minutes: 45 });
  for (const { id } of catalog.tutorials) student.complete({ kind: 'tutorial', id });
  const findOffer = (): string | undefined =>
    student.progress.plan().items.find((item) => isPending(item) && item.cause.kind === 'lookup-drill')?.id;
  student.sleep();
  if (!findOffer()) student.sleep();
  const id = findOffer() ?? '';
  expect(id).toMatch(/^dr-lookup-/);
  student.drill(id, 0);
  expect([findOffer(), new StudyModel(student.store).drillResults]).toEqual([undefined, []]);
  const offers = [2, 4, 2].map((days) => {
    student.sleep(days);
    return findOffer() !== undefined;
  });
  expect(offers).toEqual([false, false, true]);
});
