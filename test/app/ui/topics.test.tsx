// Tests the ways from a topic to its set and to its tutorial's page.
import { expect, it, vi } from 'vitest';
import { readBuiltInCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { keys } from './window.tsx';

async function openWithoutExams() {
  const student = new Student({}, readBuiltInCatalog());
  student.progress.setGoal({ experience: 'some' });
  const start = vi.spyOn(student.session.exam, 'start').mockImplementation(() => {
    throw new Error('Not started.');
  });
  return { ...(await openHome(student, 80, 24)), start };
}

it('starts a set from the last row of a skill without a question', async () => {
  const { type, start } = await openWithoutExams();
  await type('\t', '\r', '\x1b[F', '\r');
  expect(start).toHaveBeenCalledWith('topic', expect.objectContaining({ skill: [expect.any(String)] }));
});

it('offers a set above the labs of a search, and says first if the topic has fewer tasks', async () => {
  const { app, frame, type, start } = await openWithoutExams();
  app.navigate('labs');
  await type('/drain');
  expect(frame()).toMatch(/\n {3}Five new tasks, timed: Cordon and drain nodes +new every time\n ▌ /);

  await type(keys.up, '\r', '\r');
  expect(frame()).toContain('This topic has too few');
  expect(start).not.toHaveBeenCalled();
});

it('opens the page of the selected tutorial with F8, and finds it by its topic', async () => {
  const { app, frame, type } = await openWithoutExams();
  app.navigate('tutorials');
  await type(keys.down, keys.f8);
  expect(frame()).toContain('Tutorial: Inspect a cluster');

  await type('/netpol');
  expect(frame()).toContain('Tutorial: Network policies');
});
