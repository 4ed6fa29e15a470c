// Tests the first picture of the course, and its end.
import { expect, it, vi } from 'vitest';
import { finishTutorial } from '#app/ui/screens/results/tutorial.tsx';
import { openTutorial } from '#app/ui/screens/sandbox/open.ts';
import { maskDiagram } from '../../masks.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { openTutorialList } from './tutorialList.ts';
import { waitForStableFrame } from './window.tsx';

it('draws the components after the first command of the course, also at 80x24', async () => {
  const { frame, type, run, app } = await openTutorialList(80, 24);
  openTutorial(app, 'first');
  await type('');
  await run('kubectl create deployment hello --image=nginx --replicas=2');
  expect(maskDiagram(frame())).toMatchSnapshot();
});

it('ends the course with the last tutorial, but not when that is repeated', async () => {
  const student = new Student();
  student.progress.setGoal({ experience: 'new' });
  const { tutorial } = student.session;
  for (const { id } of student.store.tutorials().slice(0, -1)) student.complete({ kind: 'tutorial', id });
  const current = tutorial.current();
  vi.spyOn(tutorial, 'current').mockReturnValue(current);
  vi.spyOn(tutorial, 'finish').mockImplementation(() => {
    student.complete({ kind: 'tutorial', id: current.lab.id });
    return false;
  });

  const { app, frame } = await openHome(student, 80, 24);
  app.show(finishTutorial(app));
  await waitForStableFrame();
  expect(frame()).toMatchSnapshot();

  app.show(finishTutorial(app));
  await waitForStableFrame();
  expect(frame()).not.toContain('finished the course');
});
