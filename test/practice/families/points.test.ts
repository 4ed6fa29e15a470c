// Tests how the relative weights of a generated task become points.
import { expect, it } from 'vitest';
import { asSetting, objectCheck, type TaskCheck } from '#practice/families/checks.ts';
import { assignPoints, requireToPass } from '#practice/families/points.ts';

const condition = { that: 'true', expect: 'it' };
const settings = ['x', 'y'].map((id) => asSetting(id, id, condition));

/** A check without an item is protective. */
const createCheck = (id: string, weight: number, item?: number, conditions = [condition]): TaskCheck => ({
  ...objectCheck({ resource: 'pods' }, id, id, '', ...conditions),
  weight,
  ...(item ? { items: [item] } : { kept: true }),
});

const format = (checks: readonly TaskCheck[]): string => checks.map(({ id, weight }) => `${id}=${weight}`).join(' ');

it.each([
  ['one goal and a constraint', [createCheck('a', 1, 1), createCheck('kept', 1)], 'a=50 kept=50'],
  [
    'two goals and a constraint',
    [createCheck('a', 1, 1), createCheck('b', 1, 2), createCheck('kept', 9)],
    'a=38 b=37 kept=25',
  ],
  ['a large and a small item', [createCheck('a', 9, 1), createCheck('b', 1, 2)], 'a=65 b=35'],
  ['settings', [createCheck('a', 1, 1, settings)], 'a=50 a-y=50'],
  ['settings and another condition', [createCheck('a', 1, 1, [condition, ...settings])], 'a=50 a-x=25 a-y=25'],
])('divides the points among %s', (_, checks, expected) => {
  expect(format(assignPoints(checks))).toBe(expected);
});

it('meets minimums that overlap', () => {
  const checks = [createCheck('a', 1, 1), createCheck('b', 1, 1), createCheck('c', 18, 1)];
  expect(format(assignPoints(checks, [requireToPass('a'), { checks: ['a', 'b'], points: 51 }]))).toBe('a=35 b=16 c=49');
});
