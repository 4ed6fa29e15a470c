// Tests what a result has changed: the stars of skills, the estimate, and the best time.
import { expect, it } from 'vitest';
import type { ChangeSubject } from '#practice/progress/study/index.ts';
import { minute, Student } from './student.ts';

const listChanged = ({ progress }: Student, subject: ChangeSubject): string[] =>
  progress
    .changesOf(subject)
    .skills.filter(({ gain }) => gain > 0)
    .map(({ id, stars, gain }) => `${id} ${stars} +${gain}`);

const readStars = ({ progress }: Student, skill = 'rbac'): number | undefined =>
  progress.readiness().skills.find(({ id }) => id === skill)?.stars;

it('lists only what the latest attempt has earned', () => {
  const student = new Student();
  student.test('rbac');
  const id = student.test('helm');
  expect(listChanged(student, { kind: 'test', id })).toEqual(['helm 3 +3']);
  student.test(id);
  expect(listChanged(student, { kind: 'test', id })).toEqual([]);

  student.sleep();
  student.test(id, { points: 50 });
  student.attempt('ca-rbac-subresources');
  expect([listChanged(student, { kind: 'day' }), readStars(student, 'helm')]).toEqual([['rbac 4 +1'], 3]);
});

it('gives no star for drills, the solution, the solved part of a test, or a withdrawn result', () => {
  const student = new Student();
  student.drill('rbac');
  student.attempt('ca-rbac-subresources', { helped: true });
  student.test('rbac', { points: 90, lostSkills: ['helm'] });
  student.test('rbac', { withdrawn: true });

  expect(readStars(student)).toBe(0);
});

it('counts each task once, and keeps the fifth star for a test', () => {
  const student = new Student();
  const stars = [1, 1, 2, 3, 4, 5].map((seed) => {
    student.attempt(`gen-rbac-2-${seed}`, { hints: 2 });
    return readStars(student);
  });
  student.test('rbac');

  expect([...stars, readStars(student)]).toEqual([1, 1, 2, 3, 4, 4, 5]);
});

it.each(['dated', 'undated'])('neither adds nor removes a star when a tutorial is repeated: %s', (kind) => {
  const student = new Student();
  const { id } = student.store.tutorials().find(({ skills }) => skills.includes('rbac'))!;
  student.complete({ kind: 'tutorial', id });
  expect(listChanged(student, { kind: 'tutorial', id })).toContain('rbac 1 +1');

  if (kind === 'undated') student.store.changeProgress((draft) => void delete draft.tutorials);
  student.sleep();
  student.test('rbac');
  student.sleep(40);
  expect(readStars(student)).toBe(3);

  student.complete({ kind: 'tutorial', id });
  expect([listChanged(student, { kind: 'day' }), readStars(student)]).toEqual([[], 3]);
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
