// Tests the core path, the tests of due skills, and the exams that the plan keeps unseen.
import { describe, expect, it } from 'vitest';
import { listCoreLabs } from '#practice/study/corePath.ts';
import { StudyModel } from '#practice/study/index.ts';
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

it('the plan follows the core path, and does not assign the labs of the first mock exam before it', () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'some', examDate: '2026-04-13' });
  const core = listCoreLabs(new StudyModel(student.store));
  const labs = student
    .study(18)
    .days.flat()
    .filter(({ reason }) => reason === 'new')
    .map(({ id }) => id);
  expect(labs.slice(0, 40).filter((id) => !core.has(id))).toEqual([]);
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
  const listAbout = (student: Student, skill: string): string[] =>
    student.days.flatMap((items, day) =>
      items
        .filter(
          ({ id, cause }) =>
            id === 'ca-rbac-subresources' || ('skill' in cause && cause.skill === skill && 'daysAgo' in cause),
        )
        .map(({ id, cause }) => `${day} ${id.replace(/\d+$/, 'N')} ${cause.kind}`),
    );

  it('is tested with a new task some days after its failed lab was repeated', () => {
    const student = new Student();
    student.progress.setGoal({ experience: 'some', minutes: 90 });
    student.attempt('ca-rbac-subresources', { points: 100, helped: true });
    expect(student.progress.plan().items.find(({ reason }) => reason === 'failed')?.why).toBe(
      'Solved with the solution. It returns tomorrow.',
    );
    expect(student.progress.tomorrow().items.map(({ id }) => id)).toContain('ca-rbac-subresources');
    student.sleep();
    expect(listAbout(student.study(4), 'rbac')).toEqual([
      '0 ca-rbac-subresources failed-lab',
      '2 gen-rbac-2-N failed-skill',
    ]);
  });

  it.each([
    ['ca-rbac-subresources', 'rbac', /^gen-rbac-2-\d+$/],
    ['ts-coredns-corefile', 'dns-failures', /^incident-1-/],
  ])('that is due after %s gets a new task instead of that lab', (lab, skill, pattern) => {
    const student = new Student();
    student.progress.setGoal({ experience: 'some', minutes: 90 });
    student.attempt(lab);
    student.sleep(20);
    const { items } = student.progress.plan();
    expect(items.map(({ id }) => id)).not.toContain(lab);
    expect(items.find(({ cause }) => cause.kind === 'due-skill' && cause.skill === skill)?.id).toMatch(pattern);
  });

  it('has new tasks until its shapes and labs run out', () => {
    const student = new Student();
    const ids: string[] = [];
    for (let task = student.progress.newTaskFor('helm'); task; task = student.progress.newTaskFor('helm')) {
      student.attempt(task.id);
      ids.push(task.id);
    }
    expect(ids.map((id) => id.slice(0, 3))).toEqual([...Array(8).fill('gen'), 'ca-', 'ca-']);
    expect(student.progress.readiness().unseen.tasks).toBe(ids.length);
  });
});

it('the placement test takes 20 minutes, spans several domains, and leaves the mock exams unseen', () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'exam-soon' });
  expect(student.progress.plan().items[0]).toMatchObject({ kind: 'exam', id: 'placement', minutes: 20 });
  const { tasks, remaining } = student.session.exam.start('placement');
  expect(remaining).toBe(20 * 60_000);
  expect(new Set(tasks.map(({ lab }) => lab.domain)).size).toBeGreaterThanOrEqual(4);
  const inExams = fixedCatalog.exams.flatMap((exam) => exam.tasks.map(({ lab }) => lab));
  expect(tasks.filter(({ lab }) => inExams.includes(lab.id))).toEqual([]);
  student.session.exam.finish();
  expect(
    student.progress
      .plan()
      .items.filter(({ kind }) => kind === 'exam')
      .map(({ cause }) => cause.kind),
  ).toEqual(['abandoned']);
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
