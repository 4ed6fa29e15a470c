// Tests full frames of the tutorial list, a step that hides its commands, and the screen after a tutorial.
import { expect, it } from 'vitest';
import { finishTutorial } from '#app/ui/screens/results/tutorial.tsx';
import { openTutorial } from '#app/ui/screens/sandbox/open.ts';
import { renderMissedPredictions } from '#app/ui/screens/tutorial/text.ts';
import { stripStyles } from '#app/ui/text/width.ts';
import { maskDiagram } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { readBuiltInCatalog } from '../../practice/progress/study/catalog.ts';
import { Student } from '../../practice/progress/study/student.ts';
import { openHome } from './study.ts';
import { openTutorialList } from './tutorialList.ts';
import { keys, sizes, waitForStableFrame } from './window.tsx';

it.each(sizes)('leads from the list to the end of a tutorial at %dx%d', async (columns, rows) => {
  const { frame, type, finish } = await openTutorialList(columns, rows);
  expect(frame()).toMatchSnapshot('list');
  await type('\r');
  expect(frame()).toMatchSnapshot('challenge');
  await type('kubectl get pods\r');
  expect(frame()).not.toContain('kubectl run sessions');
  await type(`${keys.menu}s`);
  expect(frame()).toContain('$ kubectl run sessions --image=redis:7');
  await finish();
  expect(frame()).toMatchSnapshot('finished');
});

it('hides the commands of a step until the user asks for its answer', async () => {
  const { frame, type, app } = await openTutorialList(80, 24);
  openTutorial(app, 'deployments');
  await type('', keys.f3);
  expect(frame()).toMatchSnapshot();
  expect(frame()).not.toContain('kubectl create deployment catalog');
  await type(keys.f4);
  expect(frame()).toContain(' $ kubectl create deployment catalog');
});

it('records that the answer was shown only for the challenge', async () => {
  const { type, app, store } = await openTutorialList(80, 24);
  for (const id of ['pods', 'deployments']) {
    openTutorial(app, id);
    await type('', keys.f4);
  }

  const { pods, deployments } = store.readProgress().tutorials ?? {};
  expect([pods?.challengeShownAt, deployments?.challengeShownAt]).toEqual([0, undefined]);
});

it('opens the challenge without help after "I know this", and returns to the first step', {
  tags: ['nightly'],
}, async () => {
  const { frame, type, app } = await openTutorialList(80, 24);
  openTutorial(app, 'rbac');
  await type('');
  const first = frame();
  expect(first).toContain('F2 I know this');

  await type(keys.f2, keys.f3, keys.f5, `${keys.menu}k`);
  await type(keys.escape);
  expect(frame()).toMatchSnapshot();
  await type(keys.f4);
  expect(frame()).toBe(first);
});

it('shows the screens and their menus in Korean', async () => {
  const { frame, type, finish } = await openTutorialList(80, 24, 'ko');
  expect(frame()).toMatchSnapshot('list');
  await type('\r', keys.menu);
  expect(frame()).toMatchSnapshot('challenge');
  await type(keys.escape);
  await finish();
  await type(keys.menu);
  expect(frame()).toMatchSnapshot('finished');
});

it('names the host of a step, and completes the step with the output of a command', async () => {
  const { frame, type, deps, app } = await openTutorialList(80, 24);
  openTutorial(app, 'node');
  await type('');
  expect(frame()).toContain(' This step runs on node01. Run ssh node01 first.\n');
  deps.shell.remoteHost = 'node01';
  await type('ssh node01\r');
  expect(frame()).not.toMatch(/first\.|Not complete/);
  await type('something else\r');
  expect(frame()).not.toContain('Not complete');
  await type('systemctl status kubelet\r');
  expect(frame()).toContain(' Not complete yet. The step needs a different output. Press F3 for a hint.\n');
  await type('kubelet.service Active: active\r');
  expect(frame()).toContain(' ✓ Check the kubelet\n');
});

it('shows an earlier step as complete with F5, and returns to the current one with F7', async () => {
  const { frame, type } = await openTutorialList(80, 24);
  await type('\r');
  const current = frame();
  await type(keys.f5);
  expect(frame()).toMatch(/^ TUTORIAL .*\n\n ✓ /);
  await type(keys.f7);
  expect(frame()).toBe(current);
});

it.each([
  [80, 24],
  [120, 30],
])('takes a prediction, and shows what the components did at %dx%d', { tags: ['nightly'] }, async (columns, rows) => {
  const { frame, type, run, app } = await openTutorialList(columns, rows);
  openTutorial(app, 'first');
  await type('');
  await run('kubectl create deployment hello --image=nginx --replicas=2');
  await type(keys.f7);
  app.session.tutorial.recordCommand({ line: 'kubectl get pods', output: 'hello-a 1/1 Running', status: 0 });
  await type('true\r', keys.f7, '7', '1');
  expect(frame()).toMatch(/ 1 None .* 3 Two new Pods\n.*:~\$ 71\n/s);
  await type('\x15', '1');
  expect(frame()).toContain(' ● You chose "None".\n');
  await run('kubectl delete pod -l app=hello');
  expect(maskDiagram(frame())).toMatchSnapshot();
});

it('widens a box for its text, and lists the actions if the boxes would cut them', async () => {
  const { frame, type, run, app } = await openTutorialList(120, 30);
  const readPicture = (): string | undefined => /Enlarge\n(.*?)\n\n/s.exec(maskDiagram(frame()))?.[1];
  openTutorial(app, 'first');
  await type('');
  await run(`kubectl create configmap ${'a'.repeat(30)}`);
  expect(readPicture()).toMatchSnapshot();
  await run(`kubectl create configmap ${'a'.repeat(70)}`);
  expect(readPicture()).toBe(` 1 you   create ConfigMap ${'a'.repeat(70)}`);
});

it('skips a prediction when the user runs a command', { tags: ['nightly'] }, async () => {
  const { frame, type, app } = await openTutorialList(80, 24);
  openTutorial(app, 'first');
  await type('', `${keys.menu}k`, '\r', `${keys.menu}k`, '\r', 'cat notes\r');
  expect(frame()).toContain('Which Pods will exist afterward?');
  await type('ls\r', '1');
  expect(frame()).not.toMatch(/Which Pods|You chose/);
});

it("shows the scheduler's scores and the path of a log, and repeats a missed prediction", async () => {
  const { frame, type, app, run, runner } = await openTutorialList(80, 24);
  runner.enter('request');
  for (let step = 1; step < 4; step++) {
    runner.skipStep();
    if (runner.current().steps.done) runner.move(1);
  }
  app.work('tutorial', 'tutorial/request');
  await type('', '1');
  await run('kubectl apply -f /home/candidate/tutorial/picky.yaml');
  expect(frame()).toMatchSnapshot('scores');
  await type(keys.f7);
  await run('kubectl logs picky');
  expect(frame()).toMatchSnapshot('log');
  expect(
    renderMissedPredictions(runner.current().lab, { score: 0, get: 0 }, app.textStyle(100)).map(stripStyles),
  ).toEqual(['~ How the scheduler scores nodes: Where will the Pod run? The answer is "On node01".']);
});

it('leads from the end of a tutorial to the lost task that offered it, and not to a repaired one', async () => {
  const student = new Student({}, readBuiltInCatalog());
  const [repaired, lost] = ['gen-cluster-2-42110', 'gen-rbac-2-755404'];
  student.progress.setGoal({ experience: 'some' });
  student.test(repaired, { points: 40 });
  student.attempt(repaired);
  student.test(lost, { points: 0 });

  const { id, steps } = student.session.tutorial.find(student.progress.findLessonAfter('test', lost)!.id);
  const { app, frame } = await openHome(student, 120, 35);
  student.store.enter(initialClusterState('standard'));
  student.store.changeProgress((draft) => {
    draft.walk = { walk: id, step: steps.at(-1)!.id, done: 'here' };
  });
  app.show(finishTutorial(app));
  await waitForStableFrame();

  expect(frame()).toMatch(new RegExp(`▌ Lab +${student.outline(lost).title} `));
  expect(frame()).not.toContain(student.outline(repaired).title);
});
