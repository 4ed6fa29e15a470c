import { expect, it } from 'vitest';
import { drawCases, formatRepeatCommand, listCasesOf } from './plan.ts';
import type { Property } from './property.ts';
import { listUnreachedProperties } from './reach.ts';

const subjects = ['gen-a/one', 'gen-a/two', 'gen-ab/one', 'a file'];
const quick: Property = { name: 'quick', seconds: 1, listSubjects: () => subjects, examples: [], run() {} };
const slow: Property = { ...quick, name: 'slow', seconds: 10, listSeeds: () => [0, 1], hasEndlessSeeds: () => true };

it('draws the same cases only for the same seed', () => {
  const draw = (seed: number) => drawCases([quick, slow], [], seed, 50);
  expect(draw(1)).toEqual(draw(1));
  expect(draw(1)).not.toEqual(draw(2));
});

it('divides the time equally, and favors the properties and subjects that have found faults', () => {
  const found = [1, 2, 3].map((seed) => ({ property: 'slow', subject: 'a file', seed }));
  const [even, favoring] = [[], found].map((regressions) => drawCases([quick, slow], regressions, 1, 6000));
  const count = (cases: typeof even, value: string) =>
    cases!.filter((each) => Object.values(each).includes(value)).length;
  expect([count(even, 'slow'), count(favoring, 'slow')]).toEqual([300, 400]);
  expect(count(even, 'a file') / even!.length).toBeCloseTo(0.25, 1);
  expect(count(favoring, 'a file') / favoring!.length).toBeCloseTo(0.4, 1);
});

it('lists every variant and property of an ID', () => {
  expect(listCasesOf([quick, slow], 'a file', 7).map(formatRepeatCommand)).toEqual([
    'npm run explore -- "a file" --property quick --seed 7',
    'npm run explore -- "a file" --property slow --seed 0',
    'npm run explore -- "a file" --property slow --seed 1',
  ]);
  expect(listCasesOf([quick], 'gen-a', 7).map(({ subject }) => subject)).toEqual(['gen-a/one', 'gen-a/two']);
});

it('repeats a case on its Kubernetes version', () => {
  expect(formatRepeatCommand({ property: 'quick', subject: 'gen-a/one', seed: 7, kubernetes: '1.38' })).toBe(
    'npm run explore -- gen-a/one --property quick --seed 7 --kubernetes 1.38',
  );
});

it('repeats no case, and ends when none is left', () => {
  const finite: Property[] = [
    { ...quick, ignoresSeed: true },
    { ...slow, hasEndlessSeeds: () => false },
  ];
  const found = [{ property: 'slow', subject: 'a file', seed: 1 }];
  const drawn = drawCases(finite, found, 1, 6000).map(formatRepeatCommand);
  expect(drawn.toSorted()).toEqual(
    subjects
      .flatMap((subject) => listCasesOf(finite, subject, 0))
      .map(formatRepeatCommand)
      .toSorted(),
  );
  expect([drawn.length, new Set(drawn).size]).toEqual([12, 12]);
  expect(new Set(drawCases([quick], found, 1, 6000).map(formatRepeatCommand)).size).toBe(6000);
});

it('reports a property of which no case has run', () => {
  const results = ['a skipped', 'a passed', 'b failed', 'c skipped', 'd pending'].map((text) => text.split(' '));
  expect(listUnreachedProperties(results.map(([property = '', state = '']) => ({ property, state })))).toEqual([
    'c',
    'd',
  ]);
});
