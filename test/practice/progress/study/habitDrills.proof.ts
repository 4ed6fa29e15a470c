// Tests that the plan offers the drills for generating and editing a manifest before the other groups.
import { expect, it } from 'vitest';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

it.each([45, 90])('with %d minutes a day, begins with the group for generating manifests', (minutes) => {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'some', minutes });
  student.takeExam('placement');
  student.sleep();

  expect(student.progress.plan().items.find(({ kind }) => kind === 'drill')?.id).toBe('generate');
});
