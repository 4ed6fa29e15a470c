// Tests that a NetworkPolicy task of an earlier release is graded like a new one.
import { expect, it } from 'vitest';
import { migrateLab } from '#app/store/migrations.ts';
import { generateTask } from '#practice/families/index.ts';

it('keeps the limit of a saved task only for harmful traffic', () => {
  const lab = generateTask({ family: 'gen-network-policy', level: 2, seed: 312269 });
  const checks = lab.checks.map(({ maxPointsIfHarmful: maxPoints, ...check }) => ({
    ...check,
    ...(maxPoints !== undefined && { maxPoints }),
  }));

  expect(checks).not.toEqual(lab.checks);
  expect(migrateLab({ ...lab, checks }, { format: 14 })).toEqual(lab);
});
