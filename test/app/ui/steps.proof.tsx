// Tests full frames of a course and a scenario at 80x24, without function keys.
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { readScenarioOrCourse } from '#app/content/scenarios.ts';
import { entryPoints } from '#app/ui/screens/home/entryPoints.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { bakery, writeDirectory, writeScenario } from '../../practice/labs/scenarios/fixture.ts';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

/** The shell is a fake that repeats each line, so only the scenario's scripts change the cluster. */
async function openPlayed(directory: string) {
  const opened = openTestApp(80, 24);
  Object.assign(opened.deps, { session: new Session(createMemorySessionStore([], initialClusterState, () => 0)) });
  entryPoints.play(opened.app, readScenarioOrCourse(directory));
  await waitForStableFrame();
  return { ...opened, menu: (...letters: string[]) => opened.type(...letters.map((letter) => keys.menu + letter)) };
}

it('leads from the course through the steps and back', { tags: ['nightly'] }, async () => {
  const { frame, type, menu } = await openPlayed(dirname(bakery));
  expect(frame()).toMatchSnapshot('course');
  await type('\r');
  expect(frame()).toMatchSnapshot('introduction');
  await menu('n', 'c', 'h', 'i', 'i');
  expect(frame()).toMatchSnapshot('failed check, with the solution unfolded and typed');
  await menu('k');
  await type('\r');
  await menu('i', 'i');
  expect(frame()).toMatchSnapshot('second step');
  await menu('p');
  expect(frame()).toMatch(/^ SCENARIO .* 1\/2\n/);
  await menu('n', 'n');
  expect(frame()).toContain('The bakery is open.');
  await menu('b');
  expect(frame()).toContain('0 of 1 completed');
});

it('interrupts the running command for a block that asks for it', async () => {
  const { frame, type, menu } = await openPlayed(
    writeScenario({ 'step.md': '`watch`{{exec}} `id`{{exec interrupt}}' }),
  );
  await menu('i');
  await type('\r');
  await menu('i');
  expect(frame()).toContain('watching\n^C\ncandidate@base:~$ id\n');
});

it('names what is missing before it starts, and what failed afterward', async () => {
  const { frame, type } = await openPlayed(writeScenario({ 'background.sh': 'set -e\nistioctl install' }));
  expect(frame()).toMatchSnapshot('preflight');
  await type('\r');
  expect(frame()).toMatchSnapshot('setup error');
});

it('continues a lab file only while it is unchanged', async () => {
  const text = 'task: Write one.\nchecks: [{kind: file, path: ~/a, conditions: [{that: "true", expect: it}]}]';
  const path = join(writeDirectory({ 'own.yaml': text }), 'own.yaml');
  const { app, frame, type } = await openPlayed(path);
  const playAgain = async (): Promise<void> => {
    entryPoints.play(app, readScenarioOrCourse(path));
    await waitForStableFrame();
  };
  await playAgain();
  expect(frame()).toContain('Continuing where you left off.');
  writeFileSync(path, text.replace('one', 'two'));
  await playAgain();
  expect(frame()).toMatchSnapshot();
  await type('y');
  expect(frame()).toContain('Write two.');
});

it('shows the whole error of a setup', async () => {
  const text = `task: Write one.
checks: [{kind: file, path: ~/a, conditions: [{that: "true", expect: it}]}]
prepare: [kubectl create deployment web --image=nginx --namespace=default --replica=2]`;
  const { frame } = await openPlayed(join(writeDirectory({ 'own.yaml': text }), 'own.yaml'));
  expect(frame()).toMatchSnapshot();
});
