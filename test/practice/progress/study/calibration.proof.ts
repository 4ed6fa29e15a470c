// Compares the estimate with the true expected score of 200 simulated learners after six weeks.
// @module-tag nightly
import { expect, it } from 'vitest';
import { Learner, otherLearners, planFollowers } from './learner.ts';

const kinds = [
  ...planFollowers.flatMap((kind) => Array(19).fill(kind)),
  ...otherLearners.flatMap((kind) => Array(16).fill(kind)),
];

const percentOf = <Item>(items: readonly Item[], holds: (item: Item) => boolean): number =>
  (100 * items.filter(holds).length) / items.length;

it('the estimate follows the truth, and `ready` is rarely wrong', { timeout: 1_200_000 }, () => {
  const all = kinds.map((kind, seed) => ({ kind, ...new Learner(kind, seed + 1).run() }));
  const followers = all.filter(({ kind }) => planFollowers.includes(kind));
  const weak = all.filter(({ truth }) => truth < 60);
  const strong = followers.filter(({ truth }) => truth > 80);
  const isReady = ({ readiness }: (typeof all)[number]): boolean => readiness.verdict === 'ready';
  const figures = {
    weak: weak.length,
    weakCalledReady: percentOf(weak, isReady),
    estimated: percentOf(followers, ({ readiness }) => readiness.expected !== null),
    within10: percentOf(followers, ({ readiness, truth }) => Math.abs((readiness.expected ?? -100) - truth) <= 10),
    strong: strong.length,
    strongCalledReady: percentOf(strong, isReady),
  };
  if (process.env.CKA_LAB_PRINT_FIGURES) console.log(figures);
  expect(Math.min(figures.weak, figures.strong)).toBeGreaterThanOrEqual(25);
  expect(figures.weakCalledReady).toBeLessThan(5);
  expect(figures.estimated).toBeGreaterThanOrEqual(95);
  expect(figures.within10).toBeGreaterThanOrEqual(85);
  expect(figures.strongCalledReady).toBeGreaterThanOrEqual(80);
});
