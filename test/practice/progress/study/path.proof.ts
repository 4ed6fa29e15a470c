// Tests the core path, the tests of due skills, and the exams that the plan keeps unseen.
import { describe, expect, it } from 'vitest';
import { listCoreLabs } from '#practice/progress/study/corePath.ts';
import { StudyModel, type StudyPlan } from '#practice/progress/study/index.ts';
import { fixedCatalog, readBuiltInCatalog } from './catalog.ts';
import { Student } from './student.ts';

const firstExamLabs = fixedCatalog.exams[0]?.tasks.map(({ lab }) => lab) ?? [];

it('the core path has about 60 built-in labs, and covers every skill', () => {
  const catalog = readBuiltInCatalog();
  const core = listCoreLabs(new StudyModel(new Student({}, catalog).store));
  const covered = catalog.labs.flatMap(({ id, skills = [] }) => (core.has(id) ? skills : []));
  expect(catalog.skills.filter(({ id }) => !covered.includes(id))).toEqual([]);
  expect(Math.abs(core.size - 60)).toBeLessThanOrEqual(8);
});

it('the plan does not assign the labs of the first mock exam before it', () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', examDate: '2026-04-13' });
  const labs = student
    .study(18)
    .days.flat()
    .filter(({ reason }) => reason === 'new')
    .map(({ id }) => id);
  expect(labs.filter((id) => firstExamLabs.includes(id))).toEqual([]);
  expect(student.progress.plan().mockExams.map(({ id }) => id)).toEqual(['mock-a', 'generated', 'generated', 'mock-e']);
  student.takeExam('mock-a');
  expect(student.session.exam.report().unseen.tasks).toBe(firstExamLabs.length);
});

it('budgets twice the target time for a beginner, and otherwise the time that the user takes', () => {
  function neededBy(student: Student, experience: 'new' | 'some'): number {
    student.progress.setGoal({ experience, examDate: '2026-04-13' });
    const { labs = 1, needed = 0 } = student.progress.plan().time ?? {};
    const tutorials = experience === 'new' ? fixedCatalog.tutorials.reduce((sum, { minutes }) => sum + minutes, 0) : 0;
    return (needed - tutorials) / labs;
  }
  const slow = new Student({ pace: 1.5 });
  slow.takeExam('mock-e');
  const usual = neededBy(new Student(), 'some');
  expect(neededBy(new Student(), 'new') / usual).toBeCloseTo(2, 1);
  expect(neededBy(slow, 'some') / usual).toBeCloseTo(1.5, 1);
});

describe('a skill', () => {
  function takeFirstTests(student: Student): void {
    for (const skill of ['helm', 'volumes', 'jobs', 'ingress', 'kubelet']) student.test(skill);
  }

  const listRetests = (student: Student): string[] =>
    student.days.flatMap((items, day) =>
      items.filter(({ cause }) => cause.kind === 'retest').map(({ id }) => `${day} ${id.replace(/\d+$/, 'N')}`),
    );

  it('is tested on the day after its lab was solved without the solution', () => {
    const student = new Student();
    student.progress.setGoal({ experience: 'some', minutes: 90 });
    takeFirstTests(student);
    student.attempt('ca-rbac-subresources', { points: 100, helped: true });
    expect(student.progress.plan().items.find(({ reason }) => reason === 'failed')?.why).toBe(
      'Solved with the solution. It returns tomorrow.',
    );
    expect(student.progress.tomorrow().items.map(({ id }) => id)).toContain('ca-rbac-subresources');
    student.sleep();
    student.attempt('ca-rbac-subresources');
    const listTests = ({ items }: StudyPlan): string[] =>
      items.flatMap(({ kind, cause, why }) => (kind === 'test' && cause.kind !== 'unmet-topic' ? why : []));
    expect([student.progress.plan(), student.progress.tomorrow()].map(listTests)).toEqual([
      [],
      ['This task on "Roles and bindings" is new to you. As in the exam, look up what you need.'],
    ]);
  });

  it('is practiced after lost points, and tested again after three days', () => {
    const student = new Student();
    student.progress.setGoal({ experience: 'some', minutes: 90 });
    takeFirstTests(student);
    const failed = student.test('rbac', { points: 40 });
    student.sleep();
    expect(student.study(4).days[0]?.find(({ id }) => id === failed)).toMatchObject({ kind: 'lab', reason: 'retry' });
    expect(listRetests(student)).toEqual(['2 gen-rbac-2-N']);
  });

  it.each([
    ['rbac', /^gen-rbac-2-\d+$/],
    ['dns-failures', /^incident-1-/],
  ])('such as %s gets a new test when it is due', (skill, pattern) => {
    const student = new Student();
    student.progress.setGoal({ experience: 'some', minutes: 240 });
    takeFirstTests(student);
    const first = student.test(skill);
    student.sleep(14);
    const item = student.progress.plan().items.find(({ cause }) => cause.kind === 'due-skill' && cause.skill === skill);
    expect(item).toMatchObject({ kind: 'test', id: expect.stringMatching(pattern) });
    expect(item?.id).not.toBe(first);
  });
});

it.each([{}, { tasks: 5 }])('a random exam prefers unseen tasks, unless a seed is given (%j)', (size) => {
  function countSeen(options: { seed?: number }): number {
    const student = new Student();
    for (const [i, { id }] of student.store.labs().entries()) if (i % 2 === 0) student.attempt(id);
    const { tasks } = student.session.exam.start('random', { ...size, ...options });
    const report = student.session.exam.finish();
    expect(report.tasks.filter(({ seen }) => !seen)).toHaveLength(report.unseen.tasks);
    return tasks.length - report.unseen.tasks;
  }
  expect(countSeen({})).toBe(0);
  expect(countSeen({ seed: 3 })).toBeGreaterThan(0);
});
