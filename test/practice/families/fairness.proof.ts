// Tests that generated exams are a fair sample of the goals and levels. It uses only their plans.
// @module-tag nightly
import { beforeAll, expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { coreGoals } from '#practice/families/core.ts';
import { drawGeneratedExam } from '#practice/families/exam.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { taskLevels } from '#practice/families/family.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { outlineGeneratedTask } from '#practice/families/index.ts';
import { domainWeights, type ExamPlan } from '#practice/labs/index.ts';
import { sumNominalMinutes } from './seeds.ts';

let plans: ExamPlan[];
let tasks: { family: string; level: number; goal: string; domain: string }[];

beforeAll(() => {
  const incidents = readIncidentCatalog();
  plans = Array.from({ length: 200 }, (_, seed) =>
    drawGeneratedExam(incidents, { seed, minutes: 120, rateFamiliarity: () => 0 }),
  );
  tasks = plans
    .flatMap((plan) => plan.tasks.flatMap(({ lab }) => parseGeneratedId(lab) ?? []))
    .map((options) => {
      const { goal, domain } = outlineGeneratedTask(options);
      return { ...options, goal: `${options.family}/${goal}`, domain };
    });
});

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

it('gives every family every level, and exam level most often', () => {
  for (const { id } of listTaskFamilies()) {
    const levels = tasks.filter(({ family }) => family === id).map(({ level }) => level);
    const shares = taskLevels.map((level) => levels.filter((own) => own === level).length / levels.length);
    expect(Math.min(...shares), id).toBeGreaterThan(0.1);
    expect(Math.max(...shares), id).toBe(shares[1]);
  }
});

it('draws every goal', () => {
  const goals = listTaskFamilies().flatMap(({ id, goals }) => goals.map((goal) => `${id}/${goal.id}`));
  expect([...new Set(tasks.map(({ goal }) => goal))].sort()).toEqual(goals.sort());
});

it.each(Object.keys(domainWeights))('gives no goal of %s more than 2.1 times its even share', (name) => {
  const drawn = tasks.filter(({ domain }) => domain === name).map(({ goal }) => goal);
  const goals = [...new Set(drawn)];
  const limit = (2.1 * drawn.length) / goals.length;
  expect(goals.filter((goal) => drawn.filter((own) => own === goal).length > limit)).toEqual([]);
});

it('keeps the weights of the domains and about 114 minutes in every exam', () => {
  for (const plan of plans) {
    expect(Math.abs(sumNominalMinutes(plan.tasks) - 114), plan.title).toBeLessThanOrEqual(2);
    for (const [name, weight] of Object.entries(domainWeights))
      expect(sumOf(plan.tasks.map((task) => (task.domain === name ? task.weight : 0))), plan.title).toBe(weight);
  }
});

const listGoals = ({ tasks }: ExamPlan): string[] =>
  tasks
    .flatMap(({ lab }) => parseGeneratedId(lab) ?? [])
    .map((options) => `${options.family}/${outlineGeneratedTask(options).goal}`);

it('draws at least half of the generated tasks of every exam from the core goals', () => {
  for (const goals of plans.map(listGoals))
    expect(2 * goals.filter((goal) => goal in coreGoals).length, goals.join()).toBeGreaterThanOrEqual(goals.length);
});

it('has every core goal in at least a quarter of 100 exams', () => {
  const exams = plans.slice(0, 100).map(listGoals);
  const isRare = (goal: string): boolean => exams.filter((goals) => goals.includes(goal)).length < 25;
  expect(Object.keys(coreGoals).filter(isRare)).toEqual([]);
});

it('gives no task more than 9 points, and has at most one incident with two faults', () => {
  for (const { title, tasks } of plans) {
    expect(Math.max(...tasks.map(({ weight }) => weight)), title).toBeLessThanOrEqual(9);
    expect(tasks.filter(({ lab }) => /^incident-[23]-/.test(lab)).length, title).toBeLessThanOrEqual(1);
  }
});
