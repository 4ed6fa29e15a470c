// Tests which exams and tests can move the estimate.
import { expect, it } from 'vitest';
import { Student } from './student.ts';

function createCandidate(): Student {
  const student = new Student();
  student.progress.setGoal({ experience: 'exam-soon' });
  return student;
}

function readRange({ progress }: Student) {
  const { expected, low, high } = progress.readiness();
  return { expected, low, high };
}

const needsFirstExam = ({ progress }: Student): boolean =>
  progress.plan().items.some(({ id, reason }) => id === 'placement' && reason !== 'done');

const needsRecentExam = ({ progress }: Student): boolean =>
  progress.readiness().missing.some(({ kind }) => kind === 'exam-minutes');

it('takes a set neither as the first exam nor as a recent one, although it proves skills', () => {
  const student = createCandidate();
  student.takeExam('topic', 100);

  expect([readRange(student).expected, needsFirstExam(student), needsRecentExam(student)]).toEqual([null, true, true]);
  expect(student.progress.readiness().skills.some(({ state }) => state === 'proven')).toBe(true);
});

it.each([0, 100])('keeps the estimate after a set with %i points', (points) => {
  const student = createCandidate();
  student.takeExam('placement', 50);
  const before = readRange(student);
  student.takeExam('topic', points);

  expect(readRange(student)).toEqual(before);
});

it('gains little from further tests of one skill', () => {
  const student = createCandidate();
  student.takeExam('placement', 50);
  const [, second = 0, ...later] = Array.from({ length: 8 }, () => {
    student.test('helm');
    return readRange(student).expected ?? 0;
  });

  expect(later.at(-1)! - second).toBeLessThanOrEqual(2);
});

it.each([
  [80, false],
  [50, true],
])('after a hard exam with %i points, needs the first exam, an estimate and a recent exam: %s', (points, needs) => {
  const student = createCandidate();
  student.takeExam('hard', points);

  expect([needsFirstExam(student), readRange(student).expected === null, needsRecentExam(student)]).toEqual(
    Array(3).fill(needs),
  );
});

it('does not lower an estimate with a passed hard exam, which is the recent exam', () => {
  const student = createCandidate();
  student.takeExam('placement', 100);
  const before = readRange(student);
  student.takeExam('hard', 70);

  expect([readRange(student), needsRecentExam(student)]).toEqual([before, false]);
});
