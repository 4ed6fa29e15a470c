// Tests mock exam definitions and randomly generated exams.
import { describe, expect, it } from 'vitest';
import { readExams, readLabs } from '#app/content/labs.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { fillExamPlan } from '#practice/labs/exams/fill.ts';
import { domainWeights, drawExam, type ExamDomain, type Lab, loadExam } from '#practice/labs/index.ts';

it('mock exam weights total 100, and task times fit the limit except in the last exam', () => {
  expect(
    readExams().map(({ id, minutes, pass, tasks }) => [
      id,
      minutes,
      pass,
      tasks.length,
      tasks.reduce((sum, task) => sum + task.minutes, 0),
    ]),
  ).toEqual([
    ['mock-a', 120, 66, 17, 110],
    ['mock-b', 120, 66, 17, 113],
    ['mock-c', 120, 66, 16, 115],
    ['mock-d', 120, 66, 17, 144],
    ['mock-e', 120, 66, 16, 116],
  ]);
});

it('mock exam labs exist and are not shared, and domain weights match the curriculum', () => {
  const tasks = readExams().flatMap(({ tasks }) => tasks);
  const labs = readLabs().map(({ id, domain }) => `${domain}/${id}`);
  expect(tasks.filter(({ lab, domain }) => !labs.includes(`${domain}/${lab}`))).toEqual([]);
  expect(new Set(tasks.map(({ lab }) => lab)).size).toBe(tasks.length);
  for (const exam of readExams()) {
    const weigh = (domain: string): number =>
      exam.tasks.reduce((sum, task) => sum + (task.domain === domain ? task.weight : 0), 0);
    expect([exam.id, Object.fromEntries(Object.keys(domainWeights).map((domain) => [domain, weigh(domain)]))]).toEqual([
      exam.id,
      domainWeights,
    ]);
  }
});

it('no two consecutive tasks of a mock exam are from the same domain', () => {
  const repeated = readExams().flatMap(({ tasks }) => tasks.filter(({ domain }, i) => domain === tasks[i - 1]?.domain));
  expect(repeated).toEqual([]);
});

it('mock D is the hardest, with mostly hard labs', () => {
  const hard = readExams().map(
    ({ tasks }) => tasks.filter(({ lab }) => readLabs().find(({ id }) => id === lab)?.difficulty === 3).length,
  );
  expect(hard).toEqual([4, 1, 4, 12, 0]);
});

it('replaces missing labs from the same domain, deterministically by seed and without duplicates', () => {
  for (const plan of readExams()) {
    const { tasks, notes } = fillExamPlan(plan, readLabs(), 7, fnv32);
    expect(fillExamPlan(plan, readLabs(), 7, fnv32)).toEqual({ tasks, notes });
    expect(new Set(tasks.map(({ lab }) => lab)).size).toBe(tasks.length);
    for (const { n, lab } of tasks)
      expect(readLabs().find(({ id }) => id === lab)?.domain).toBe(plan.tasks.find((task) => task.n === n)?.domain);
    expect(notes.length).toBe(plan.tasks.filter(({ lab }) => !readLabs().some(({ id }) => id === lab)).length);
  }
});

const shape = (id: string, domain: ExamDomain, difficulty: 1 | 2 | 3, minutes: number): Lab =>
  ({ id, domain, difficulty, minutes }) as Lab;

/** A synthetic pool with the same number of labs and durations as the catalog. */
const pool = Object.entries({
  troubleshooting: 34,
  'cluster-architecture': 30,
  'services-networking': 24,
  'workloads-scheduling': 20,
  storage: 12,
}).flatMap(([domain, count]) =>
  Array.from({ length: count }, (_, i) =>
    shape(`${domain}-${i}`, domain as ExamDomain, ((i % 3) + 1) as 1 | 2 | 3, 3 + ((i * 5) % 10)),
  ),
);

describe('a generated exam', () => {
  const seeds = Array.from({ length: 150 }, (_, i) => i * 7919);

  it('fills 85 to 105 % of the time limit, with proportional domains and every difficulty', () => {
    for (const seed of seeds) {
      const { tasks } = drawExam(pool, seed, fnv32);
      const total = tasks.reduce((sum, { minutes }) => sum + minutes, 0);
      expect(total, `seed ${seed}`).toBeGreaterThanOrEqual(102);
      expect(total, `seed ${seed}`).toBeLessThanOrEqual(126);
      expect(new Set(tasks.map(({ lab }) => lab)).size).toBe(tasks.length);
      expect(tasks.reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
      expect(new Set(tasks.map(({ lab }) => pool.find(({ id }) => id === lab)?.difficulty)).size).toBe(3);
      for (const [domain, weight] of Object.entries(domainWeights)) {
        const own = tasks.filter((task) => task.domain === domain);
        expect(Math.abs(own.reduce((sum, task) => sum + task.weight, 0) - weight)).toBeLessThanOrEqual(own.length);
        expect(
          Math.abs(own.reduce((sum, { minutes }) => sum + minutes, 0) / total - weight / 100),
          `seed ${seed}, ${domain}`,
        ).toBeLessThan(0.08);
      }
    }
  });

  it('is identical for the same seed and differs between seeds', () => {
    expect(drawExam(pool, 3, fnv32)).toEqual(drawExam([...pool].reverse(), 3, fnv32));
    expect(
      new Set(seeds.map((seed) => JSON.stringify(drawExam(pool, seed, fnv32).tasks.map(({ lab }) => lab)))).size,
    ).toBe(seeds.length);
  });

  it('also fills the time limit with the built-in labs', () => {
    for (let seed = 0; seed < 200; seed++) {
      const total = drawExam(readLabs(), seed, fnv32).tasks.reduce((sum, { minutes }) => sum + minutes, 0);
      expect([seed, total >= 102, total <= 126]).toEqual([seed, true, true]);
    }
  });
});

describe('reports errors in an exam file with their position', () => {
  const good = `id: mock-x
title: X
minutes: 120
pass: 66
tasks:
  - {n: 1, lab: ts-a, weight: 60, minutes: 9, domain: troubleshooting}
  - {n: 2, lab: ts-b, weight: 40, minutes: 9, domain: storage}
`;
  it('accepts a valid file', () =>
    expect(loadExam('labs/exams/mock-x.yaml', good)).toMatchObject({
      id: 'mock-x',
      minutes: 120,
      tasks: [
        { n: 1, lab: 'ts-a' },
        { n: 2, weight: 40 },
      ],
    }));
  it.each([
    ['weight: 40', 'weight: 41', '6:3: the weights add up to 101, but must add up to 100'],
    ['lab: ts-b', 'lab: ts-a', '7:17: lab "ts-a" is already used by another task'],
    [
      'domain: storage',
      'domain: stores',
      '7:55: must be one of cluster-architecture, workloads-scheduling, services-networking, storage, troubleshooting',
    ],
    ['n: 2', 'n: 3', '7:9: must be 2'],
    ['id: mock-x', 'id: mock-y', '1:5: must match the file name "mock-x"'],
    ['pass: 66', 'pas: 66', '4:1: unknown field pas'],
  ])('%s -> %s', (from, to, message) => {
    expect(() => loadExam('labs/exams/mock-x.yaml', good.replace(from, to))).toThrow(
      `labs/exams/mock-x.yaml:${message}`,
    );
  });
});
