// Tests what a result has changed: the states of skills, the estimate, and the best time.
import { expect, it } from 'vitest';
import type { ChangeSubject } from '#practice/progress/study/index.ts';
import { minute, Student } from './student.ts';

const listChanged = ({ progress }: Student, subject: ChangeSubject): string[] =>
  progress
    .changesOf(subject)
    .skills.filter(({ before, state }) => before !== state)
    .map(({ id, before, state }) => `${id} ${before} ${state}`);

it('lists only what the latest attempt has changed', () => {
  const student = new Student();
  student.test('rbac');
  const id = student.test('helm');
  expect(listChanged(student, { kind: 'test', id })).toEqual(['helm not-started proven']);
  student.test(id);
  expect(listChanged(student, { kind: 'test', id })).toEqual([]);
  student.test(id, { points: 50 });
  expect(listChanged(student, { kind: 'test', id })).toEqual(['helm proven practiced']);
});

it('reports no change for drills or a task without a result, and only a try for a lab that needed the solution', () => {
  const student = new Student();
  student.drill('rbac');
  expect(listChanged(student, { kind: 'day' })).toEqual([]);
  student.attempt('ca-rbac-subresources', { helped: true });
  expect(listChanged(student, { kind: 'day' })).toEqual(['rbac not-started tried']);
  expect(listChanged(student, { kind: 'lab', id: 'ts-kubelet-stopped' })).toEqual([]);
});

it('gives the estimates that the user saw before and after a test, and none for practice', () => {
  const student = new Student();
  const readScore = () => {
    const { expected, low, high } = student.progress.readiness();
    return { expected, low, high };
  };
  student.takeExam('placement');
  expect(student.progress.changesOf({ kind: 'exam', at: student.now }).estimate).toBeUndefined();
  student.takeExam('mock-a');
  const first = readScore();
  expect(student.progress.changesOf({ kind: 'exam', at: student.now }).estimate).toEqual({ after: first });
  student.sleep(20);
  const before = readScore();
  const id = student.test('helm', { points: 0 });
  expect(student.progress.changesOf({ kind: 'test', id }).estimate).toEqual({ before, after: readScore() });
  student.attempt(id);
  expect(student.progress.changesOf({ kind: 'lab', id }).estimate).toBeUndefined();
});

it('reports an old exam as it was on its day', () => {
  const student = new Student();
  student.takeExam('mock-a');
  const subject = { kind: 'exam', at: student.now } as const;
  const changes = student.progress.changesOf(subject);
  student.sleep(30);
  student.test('helm', { points: 0 });
  expect(student.progress.changesOf(subject)).toEqual(changes);
});

it('compares a lab with its own solves, and a test with the solved tests of its skill', () => {
  const student = new Student();
  const lab = 'ca-rbac-subresources';
  student.attempt(lab, { time: minute, helped: true });
  student.attempt(lab, { time: 5 * minute });
  expect(student.progress.changesOf({ kind: 'lab', id: lab }).best).toBeUndefined();
  student.attempt(lab, { time: 4 * minute });
  expect(student.progress.changesOf({ kind: 'lab', id: lab }).best).toBe(5 * minute);
  student.test('helm', { time: minute });
  student.test('rbac', { time: 2 * minute, points: 90 });
  student.test('rbac', { time: 6 * minute });
  const id = student.test('rbac', { time: 3 * minute });
  expect(student.progress.changesOf({ kind: 'test', id }).best).toBe(6 * minute);
});
