// Simulates learners with experience who start seven days before their exam.
// @module-tag nightly
import { expect, it } from 'vitest';
import { Learner } from './learner.ts';

const learners = (['steady', 'improving', 'weak-domain', 'slow'] as const).flatMap((kind) =>
  (['some', 'exam-soon'] as const).flatMap((experience) =>
    [45, 60, 120].map((minutes) => ({ kind, experience, minutes })),
  ),
);

/** The mean true score of the same learners with a plan that gives each unproven skill a lab before its test. */
const truthWithLabsFirst = 65.05;

it('a learner with experience and seven days has an estimate by the second day unless slow, and learns no less', () => {
  const all = learners.map(({ kind, ...goal }, seed) => new Learner(kind, seed + 1).runLastWeek(goal));
  const truth = all.reduce((sum, one) => sum + one.truth, 0) / all.length;
  const days = all.map(({ estimateDay }) => estimateDay ?? 8);
  if (process.env.CKA_LAB_PRINT_FIGURES)
    console.log({ truth, days: days.join(' '), truths: all.map((one) => one.truth.toFixed(1)).join(' ') });
  expect(learners.filter(({ kind }, i) => days[i]! > (kind === 'slow' ? 3 : 2))).toEqual([]);
  expect(truth).toBeGreaterThanOrEqual(truthWithLabsFirst);
});
