// Tests which saved slips recur, and what the plan does in the last two weeks.
import { expect, it } from 'vitest';
import type { SavedSlip, SlipKind } from '#practice/labs/slips.ts';
import { planSprint } from '#practice/progress/study/drillRounds.ts';
import { isPending, StudyModel } from '#practice/progress/study/index.ts';
import { fixedCatalog } from './catalog.ts';
import { Student } from './student.ts';

const labs = fixedCatalog.labs.map(({ id }) => id);
const slip = (kind: SlipKind, points = 0): SavedSlip => ({ kind, points, command: 'k get po' });
const listShown = ({ progress }: Student): string[] =>
  progress.snapshot().slips.map(({ kind, count }) => `${kind} ${count}`);

function studentWith(...answers: SavedSlip[][]): Student {
  const student = new Student();
  for (const [i, slips] of answers.entries()) student.attempt(labs[i] ?? '', { slips });
  return student;
}

it('shows three kinds, the costliest first, and then the most frequent', () => {
  const all = [slip('name'), slip('file'), slip('value', 10), slip('error')];
  const student = studentWith(all, all, [slip('file'), slip('error'), slip('anew', 90)], [slip('error')]);
  expect(listShown(student)).toEqual(['value 2', 'error 4', 'file 3']);
});

it('counts a task once, and no disputed result', () => {
  const student = studentWith([slip('name')]);
  student.attempt(labs[0] ?? '', { slips: [slip('name')] });
  student.attempt(labs[1] ?? '', { slips: [slip('name')], withdrawn: true });
  expect(listShown(student)).toEqual([]);
});

it('takes the kinds of older results, except omissions', () => {
  const student = new Student();
  for (const lab of labs.slice(0, 2))
    student.attempt(lab, { faults: ['machine', 'reboot', 'unwritten', 'check/probe'] });
  expect(listShown(student)).toEqual(['machine 2']);
  expect(student.progress.snapshot().slips[0]?.examples.map(({ command }) => command)).toEqual([undefined, undefined]);
});

it('takes only work without ticks as evidence that a kind is gone', () => {
  const student = studentWith([slip('name')], [slip('name')]);
  for (const lab of labs.slice(2, 14)) student.attempt(lab, { ticked: true });
  // A continued repair saves no slips.
  for (const lab of labs.slice(24, 36)) student.attempt(lab, { untimed: true });
  expect(listShown(student)).toEqual(['name 2']);

  for (const lab of labs.slice(14, 24)) student.attempt(lab, {});
  expect(listShown(student)).toEqual([]);
});

it('keeps a kind that drills cannot show, however many drills follow', () => {
  const student = studentWith([slip('unapplied'), slip('name')], [slip('unapplied'), slip('name')]);
  for (let i = 0; i < 30; i++) student.drill('dr-role');
  expect(listShown(student)).toEqual(['unapplied 2']);
});

it('merges the slips of an export, and refuses an unknown kind', () => {
  const from = studentWith([slip('name')], [slip('name')]);
  const to = studentWith([], []);
  to.progress.imported(from.progress.exported(), 'p.json');
  expect(listShown(to)).toEqual(['name 2']);
  const other = studentWith([slip('luck' as SlipKind)]);
  expect(() => to.progress.imported(other.progress.exported(), 'p.json')).toThrow(
    'invalid data (attempts.0.slips.0.kind',
  );
});

it('begins the day before the exam with the habits', () => {
  const student = studentWith(...Array(2).fill([slip('name', 20), slip('unapplied', 10)]));
  student.progress.setGoal({ experience: 'some', examDate: '2026-03-05' });
  const listHabits = () => student.progress.plan().items.map(({ id, cause }) => cause.kind === 'slip-habit' && id);
  student.sleep();
  expect(listHabits().filter(Boolean)).toEqual([]);
  student.sleep();
  expect(listHabits().slice(0, 3)).toEqual(['slip-name', labs[1], false]);
  student.drill('dr-role');
  expect(listHabits().filter(Boolean)).toEqual(['slip-name', labs[1]]);
});

it('marks a skill that lost points until it is practiced', () => {
  const student = new Student();
  const listLost = () =>
    student.progress.readiness().skills.flatMap(({ id, hasLostPoints }) => (hasLostPoints ? id : []));
  student.test('rbac', { points: 60 });
  expect(listLost()).toEqual(['rbac']);
  student.attempt('ca-rbac-subresources');
  expect(listLost()).toEqual([]);
});

it('tests the untested skills when time is short, and gives labs only for those that fail', () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'exam-soon', examDate: '2026-03-09', minutes: 120 });
  student.takeExam('placement');
  student.test('rbac', { points: 0 });
  student.sleep();
  const { items } = student.progress.plan();
  const snapshot = student.progress.snapshot();
  expect(items.filter(({ kind }) => kind === 'lab').map((item) => snapshot.listSkillsOf(item)[0])).toEqual(['rbac']);
  const tests = items.filter(({ kind }) => kind === 'test');
  const countIn = (domain: string): number => tests.filter((item) => item.domain === domain).length;
  expect(tests.length).toBeGreaterThan(12);
  expect(tests[0]?.domain).toBe('troubleshooting');
  expect(countIn('troubleshooting')).toBeGreaterThan(2 * countIn('storage'));
});

it('ends the day once a test and its repair have spent its minutes', () => {
  const student = new Student();
  student.progress.setGoal({ minutes: 60 });
  const { items } = student.progress.plan();
  const lab = fixedCatalog.labs.find(({ id }) => !items.some((item) => item.id === id))!;
  student.attempt(lab.id, { mode: 'test', points: 40, time: 50 * 60_000 });
  expect(student.progress.plan().minutesLeft).toBe(10);

  student.attempt(lab.id, { time: 10 * 60_000 });
  const plan = student.progress.plan();
  expect(plan.minutesLeft).toBe(0);
  expect(new Set(plan.items.filter(isPending).map(({ optional }) => optional))).toEqual(new Set([true]));
  expect(plan.items[0]?.why).toBe('You scored 40 of 100, and then repaired the task.');
});

it('keeps a missed mock exam above the exercises, but not on the day before the exam', () => {
  const student = new Student();
  student.progress.setGoal({ minutes: 60, examDate: '2026-03-22' });
  student.complete(student.progress.plan().items[0]!);
  const readDay = (days: number) => {
    student.sleep(days);
    const [first, ...others] = student.progress.plan().items.filter(({ kind }) => kind !== 'page');
    return { isMock: first?.kind === 'exam', optional: first?.optional, hasOthers: others.length > 0 };
  };

  expect([3, 2, 14].map(readDay)).toEqual([
    { isMock: true, optional: undefined, hasOthers: true },
    { isMock: true, optional: true, hasOthers: true },
    { isMock: false, optional: undefined, hasOthers: true },
  ]);
});

it('keeps the first exam for a user who has only drilled while a mock exam was due', () => {
  const student = new Student();
  student.drill('dr-uncordon');
  student.sleep(10);
  student.progress.setGoal({ experience: 'some', examDate: '2026-03-24' });
  const exams = student.progress.plan().items.filter(({ kind }) => kind === 'exam');
  expect(exams.map(({ id }) => id)).toEqual(['placement']);
});

it('gives the record as the reason for a sprint', () => {
  const student = new Student();
  for (const { id } of fixedCatalog.drills) student.drill(id);
  student.drill('sprint');
  student.store.changeProgress(({ drills }) => {
    for (const run of drills) run.par = (2 * run.time) / 1000;
  });
  expect(planSprint(new StudyModel(student.store))?.cause).toEqual({ kind: 'sprint-record', record: 200 });
});

it('plans drills for a slip that has cost points only once it has occurred twice', () => {
  const student = new Student();
  const loseToSlip = (skill: string): string[] => {
    student.test(skill, { points: 0, slips: [slip('name', 100)], lostSkills: [skill] });
    student.sleep();
    return student.progress.plan().items.flatMap(({ id, cause }) => (cause.kind === 'slip-habit' ? id : []));
  };
  student.progress.setGoal({ experience: 'some', minutes: 60 });

  expect(loseToSlip('rbac')).toEqual([]);
  expect(loseToSlip('services')).toEqual(['slip-name']);
});
