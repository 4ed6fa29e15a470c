// Tests that the report of an exam blames the user only for what the user did.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { formatGeneratedId } from '#practice/families/id.ts';
import type { ExamPlan } from '#practice/labs/index.ts';
import { findMistakes } from '#practice/session/exams/mistakes.ts';
import { taskOfGoal } from '../../families/seeds.ts';
import { Candidate } from './candidate.ts';

function findTask(family: string, goal: string): string {
  const goals = listTaskFamilies().find(({ id }) => id === family)?.goals ?? [];
  return formatGeneratedId(taskOfGoal(family, goals.find(({ id }) => id === goal)!));
}

it.each([
  ['edit a Deployment', [findTask('gen-workloads', 'sidecar'), findTask('gen-services', 'pod-dns')]],
  ['start with excess permissions', [findTask('gen-rbac', 'audit')]],
])('names no mistake in tasks that %s and were only read', (_, labs) => {
  const tasks = labs.map((lab, i): ExamPlan['tasks'][number] => ({
    n: i + 1,
    lab,
    weight: 50,
    minutes: 6,
    domain: 'workloads-scheduling',
  }));
  const plan = { id: 'read', title: 'Read', minutes: 30, pass: 66, tasks };
  const candidate = new Candidate([], plan, { incidents: readIncidentCatalog() });
  for (const [i] of tasks.entries()) candidate.open(i + 1);
  candidate.leave();
  const report = candidate.session.exam.finish();
  expect(report.tasks.map(({ points }) => points)).toEqual(labs.map(() => 0));
  expect(report.faults).toEqual([]);
});

it('keeps the unwritten file in the report of an exam from before diagnoses', () => {
  const findings = [{ message: 'The file does not exist.', slip: 'unwritten' }];
  const results = [
    { kind: 'object', passed: true, weight: 60, points: 60, findings: [] },
    { kind: 'file', passed: false, weight: 40, points: 0, findings },
  ];
  const model = { progress: { exams: [], attempts: [] }, skills: new Map() };
  const listFaults = (saved: object) => {
    const tasks = [{ n: 1, lab: 'answer', opened: true, points: 60, time: 300, minutes: 5, results, ...saved }];
    return findMistakes({ tasks } as never, model as never).map(({ fault }) => fault);
  };

  expect([listFaults({}), listFaults({ attempted: true, slips: [] })]).toEqual([['unwritten'], []]);
});
