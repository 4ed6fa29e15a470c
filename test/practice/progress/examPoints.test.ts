// Tests that the rounded points of checks and tasks add up.
import { expect, it } from 'vitest';
import { seededInt } from '#lib/sim/index.ts';
import { addCheckPoints, addTaskPoints, roundToTenth } from '#practice/progress/examPoints.ts';
import type { TaskRecord } from '#practice/progress/index.ts';

const sum = (numbers: readonly number[]): number => roundToTenth(numbers.reduce((a, b) => a + b));

function drawTask(seed: number, n: number): TaskRecord {
  const results = [33, 27, 25, 15].map((weight) => {
    const passed = seededInt(2, seed, `${n}/${weight}`) === 0;
    return { id: 'check', kind: 'object', title: '', weight, points: passed ? weight : 0, passed, findings: [] };
  });
  const points = sum(results.map((result) => result.points));

  return {
    n,
    lab: '',
    title: '',
    domain: 'storage',
    competency: '',
    weight: 3 + (n % 7),
    minutes: 5,
    time: 0,
    opened: true,
    flagged: false,
    answered: false,
    points,
    results,
  };
}

it('rounds to tenths without changing any total', () => {
  for (let seed = 0; seed < 50; seed++) {
    const tasks = addTaskPoints(Array.from({ length: 17 }, (_, n) => drawTask(seed, n)));
    expect(sum(tasks.map(({ earned }) => earned))).toBe(
      roundToTenth(sum(tasks.map(({ weight, points }) => weight * points)) / 100),
    );

    for (const task of tasks) {
      const checks = addCheckPoints(task).map(({ passed, inExam }) => ({ passed, ...inExam! }));
      expect(Math.abs(task.earned - (task.weight * task.points) / 100)).toBeLessThan(0.1);
      expect([sum(checks.map(({ points }) => points)), sum(checks.map(({ weight }) => weight))]).toEqual([
        task.earned,
        task.weight,
      ]);
      expect(checks.filter(({ passed, points, weight }) => points !== (passed ? weight : 0))).toEqual([]);
    }
  }
});
