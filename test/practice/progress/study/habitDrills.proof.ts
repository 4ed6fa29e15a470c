// Tests that the plan offers the drills for generating and editing a manifest before the other groups.
import { expect, it } from 'vitest';
import { readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

it.each([
  [90, ['generate']],
  [30, ['dr-generate-emptydir', 'dr-generate-resources']],
])('with %d minutes a day, begins with %s', (minutes, expected) => {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'some', minutes });
  const offered = [1, 1, 1, 1].flatMap((days) => {
    student.sleep(days);
    const round = student.progress.plan().items.find(({ kind }) => kind === 'drill');
    if (round) student.complete(round);
    return round?.id ?? [];
  });
  expect(offered.filter((id) => !id.startsWith('dr-lookup-')).slice(0, expected.length)).toEqual(expected);
});
