// Tests what a result has changed: the levels of skills, the estimate, and the best time.
import { expect, it } from 'vitest';
import { type ChangeSubject, levelOf } from '#practice/progress/study/index.ts';
import { minute, Student } from './student.ts';

const listChanges = ({ progress }: Student, subject: ChangeSubject): string[] =>
  progress.changesOf(subject).skills.map(({ id, from, level }) => [id, from, level].filter(Boolean).join(' '));

const readLevel = ({ progress }: Student): string =>
  levelOf(progress.readiness().skills.find(({ id }) => id === 'rbac')!);

it('names a rise only for the attempt that has caused it, and none for an exam', () => {
  const student = new Student();
  const id = student.test('helm');
  expect(listChanges(student, { kind: 'test', id })).toEqual(['helm notYet proven']);
  student.test(id);
  expect(listChanges(student, { kind: 'test', id })).toEqual(['helm proven']);

  student.test('helm', { points: 50 });
  student.sleep(5);
  expect(listChanges(student, { kind: 'test', id: student.test('helm') })).toEqual(['helm practiced proven']);
  student.takeExam('placement');
  expect(listChanges(student, { kind: 'exam', at: student.now })).toEqual([]);
});

type History = [name: string, level: string, act: (student: Student) => unknown];

const showRepair = (student: Student): void => student.session.reviews.recordAnswerShown('gen-rbac-2-1');

it.each<History>([
  ['drills', 'notYet', (student) => student.drill('rbac')],
  ['a withdrawn test', 'notYet', (student) => student.test('rbac', { withdrawn: true })],
  ['an unsolved lab', 'notYet', (student) => student.attempt('gen-rbac-2-1', { points: 90 })],
  ['a lab with a hint', 'learned', (student) => student.attempt('gen-rbac-2-1', { hints: 1 })],
  ['a lab with the solution', 'learned', (student) => student.attempt('gen-rbac-2-1', { helped: true })],
  [
    'a test that lost points elsewhere',
    'practiced',
    (student) => student.test('rbac', { points: 90, lostSkills: ['helm'] }),
  ],
])('%s: %s', (_, level, act) => {
  const student = new Student();
  act(student);
  expect(readLevel(student)).toBe(level);
});

it.each<History>([
  ['an unsolved attempt', 'practiced', (student) => student.attempt('gen-rbac-2-1', { points: 0 })],
  ['a hint', 'learned', (student) => student.attempt('gen-rbac-2-1', { points: 0, hints: 1 })],
  ['a lost test', 'learned', (student) => student.test('gen-rbac-2-1', { points: 40 })],
  ['a shown repair', 'learned', showRepair],
])('a lab on the same subject after %s is %s, and practiced on the next day', (_, level, act) => {
  const student = new Student();
  act(student);
  student.attempt('gen-rbac-2-2');
  const dots = student.progress.snapshot().todaysGains.map(({ kind }) => kind === 'solvedAlone');
  expect([readLevel(student), dots]).toEqual([level, [level === 'practiced']]);

  student.sleep();
  student.attempt('gen-rbac-2-3');
  expect(readLevel(student)).toBe('practiced');
});

it('keeps a shown repair in an export, once for each day, and leaves an earlier solve alone', () => {
  const student = new Student();
  student.attempt('gen-rbac-2-2');
  showRepair(student);
  student.now += minute;
  showRepair(student);

  const other = new Student();
  other.now = student.now;
  for (const _ of [1, 2]) other.progress.imported(student.progress.exported(), 'progress.json');
  expect([other.store.readProgress().shownAnswers, readLevel(other)]).toEqual([
    [{ lab: 'gen-rbac-2-1', at: student.now - minute }],
    'practiced',
  ]);
});

it.each(['dated', 'undated'])('raises no level when a tutorial is repeated: %s', (kind) => {
  const student = new Student();
  const { id } = student.store.tutorials().find(({ skills }) => skills.includes('rbac'))!;
  student.complete({ kind: 'tutorial', id });
  expect(listChanges(student, { kind: 'tutorial', id })).toContain('rbac notYet learned');

  if (kind === 'undated') student.store.changeProgress((draft) => void delete draft.tutorials);
  student.sleep(40);
  student.complete({ kind: 'tutorial', id });
  expect(listChanges(student, { kind: 'tutorial', id })).toContain('rbac learned');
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
