// Tests the slips and the weak skills on the home screen.
import { expect, it, vi } from 'vitest';
import { createCarelessStudent, openHome } from './study.ts';
import { keys } from './window.tsx';

const end = '\x1b[F';

it.each([
  [80, 24, 'en'],
  [120, 30, 'ko'],
])('shows the slips, and the examples of one, at %dx%d in %s', async (columns, rows, language) => {
  const student = createCarelessStudent();
  const start = vi.spyOn(student.session.drills, 'start').mockImplementation(() => {
    throw new Error('the student has no cluster');
  });
  const { frame, type } = await openHome(student, columns, rows, language);
  const home = frame();
  expect(home).toMatchSnapshot('home');
  await type(end, keys.down, keys.down);
  expect(frame()).toMatch(/▌ .*vim deploy\.yaml/);
  await type(keys.up, '\r');
  expect(frame()).toMatchSnapshot('slip');
  await type('\r');
  expect(start).toHaveBeenCalledWith('slip-namespace', expect.any(Number));
});

it('returns from the slips to the list, and describes a slip whose sentence this release lacks', async () => {
  const { frame, type } = await openHome(createCarelessStudent(), 80, 24);
  await type(end, keys.down, keys.down, '\r');
  expect(frame()).toContain('An edit was not applied, or not followed by a restart.');
  await type(keys.escape, keys.up, keys.up);
  expect(frame()).toMatch(/▌ .*Your slips/s);
});

it('begins with the habits on the day before the exam', async () => {
  const student = createCarelessStudent();
  student.sleep(6);
  const { frame, type } = await openHome(student, 80, 24);
  expect(frame()).toMatchSnapshot();
  await type('\r');
  expect(frame()).toContain('Type the namespace before the verb');
});

it('starts a test from the Exams tab', async () => {
  const student = createCarelessStudent();
  const startTest = vi.spyOn(student.session, 'startTest').mockImplementation(() => {
    throw new Error('the student has no cluster');
  });
  const { type } = await openHome(student, 80, 24);
  await type('5', end, keys.up + keys.up, '\r');
  expect(startTest.mock.calls).toEqual([[student.progress.pickTest().task.id]]);
});

it('lets the minutes fall with work that is not on the list', async () => {
  const student = createCarelessStudent();
  student.sleep();
  const { app, frame, type } = await openHome(student, 80, 24);
  const readMinutes = (): number => Number(/(\d+) min left/.exec(frame())?.[1]);
  expect(readMinutes()).toBeGreaterThan(10);
  student.test('ca-rbac-subresources', { time: 50 * 60_000 });
  app.navigate('home');
  await type('');
  expect(readMinutes()).toBe(10);
});
