import { expect, it } from 'vitest';
import { readLab } from '#app/content/labs.ts';
import { createEmptyProgress, upgradeProgressToFormat14 } from '#practice/progress/index.ts';
import { labStateOf } from '#practice/session/labs/selection.ts';

it.each([
  [{ points: 87 }, true],
  [{ points: 86 }, false],
  [{ points: 87, maxPoints: 90 }, false],
  [{ points: 50, maxPoints: 50 }, true],
])('judges the attempt %j on a real cluster by the weights of its time', (fields, hasPassed) => {
  const lab = readLab('wl-cronjob-controls')!;
  const attempts = [{ lab: lab.id, real: true as const, startedAt: 0, at: 0, time: 0, hints: 0, ...fields }];
  expect(labStateOf(lab, upgradeProgressToFormat14({ ...createEmptyProgress(), attempts }), false) === 'passed').toBe(
    hasPassed,
  );
});
