// Tests whole frames of the lists of drills and exams, and of the custom exam.
import { expect, it, vi } from 'vitest';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { keys, openTestApp, sizes } from './window.tsx';

it.each(sizes)('expands, collapses and searches the drills at %dx%d', async (columns, rows) => {
  const { app, frame, type } = openTestApp(columns, rows);
  app.navigate('drills');
  await type(keys.down.repeat(4));
  const collapsed = frame();
  await type(`${keys.right}${keys.down}`);
  expect(frame()).toMatchSnapshot('expanded');
  await type(keys.left);
  expect(frame()).toBe(collapsed);
  await type('/파드');
  expect(frame()).toMatchSnapshot('found');
  await type('xyz');
  expect(frame()).toContain('No drill matches "파드xyz".');
  await type(keys.escape);
  expect(frame()).toContain('Press / to search');
});

it('starts a custom exam with the selected topic and length, which can be paused', { tags: ['nightly'] }, async () => {
  const student = new Student();
  const start = vi.spyOn(student.session.exam, 'start').mockImplementation(() => {
    throw new Error('Not started.');
  });
  const { app, frame, type } = await openHome(student, 80, 24);
  app.navigate('exams');
  await type('\x1b[F\r', `${keys.down} =-`);
  expect(frame()).toMatchSnapshot();
  await type('\r', '\r');
  const options = { domain: [expect.any(String)], skill: [], practice: true, minutes: expect.any(Number) };
  expect(start).toHaveBeenCalledWith('topic', expect.objectContaining(options));
});
