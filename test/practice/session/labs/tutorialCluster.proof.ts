// Tests that a tutorial with a profile runs on its own cluster, and that the saved sandbox survives it.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { TutorialWatcher } from '#app/cluster/tutorialWatcher.ts';
import { readTutorials } from '#app/content/labs.ts';
import { closeOrphanedCluster, createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { isTutorial, loadLab } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { Session } from '#practice/session/index.ts';
import { currentRelease, previousRelease } from '#releases/index.ts';

const source = `{kind: tutorial, id: own, order: 99, title: T, summary: T, minutes: 1, skills: [pods], drills: [d], lab: l,
  test: [t], kubernetes: current, profile: old, prepare: [kubectl create configmap prepared], steps: [
  {id: one, title: T, text: T, explanation: T, solution: kubectl get nodes, output: [node01]},
  {id: two, title: T, text: T, explanation: T, solution: kubectl get cm, output: [NAME], prepare: [kubectl create cm two]}]}`;

/** Opens the tutorial `own` in a lab home whose sandbox has the ConfigMap `mine`. */
function openOwnTutorial() {
  const home = mkdtempSync(join(tmpdir(), 'cka-lab-tutorial-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const lease = openLab(home);
  const tutorials = [...readTutorials().slice(0, 1), loadLab('tutorials/own', { 'lab.yaml': source })].filter(
    isTutorial,
  );
  const store = { ...createDiskSessionStore(home, lease), tutorials: () => tutorials };
  const kubectl = (line: string): string =>
    store.withCluster((cluster) => createLabWorld(cluster).kubectl(line.split(' '), {}).stdout);
  const listConfigMaps = (): string[] => kubectl('get cm -o name').match(/(?<=\/)\w+$/gm) ?? [];
  kubectl('create configmap mine');
  const session = new Session(store);
  session.tutorial.enter('own');
  return { home, lease, session, tutorial: session.tutorial, listConfigMaps };
}

it('suspends and resumes the cluster, and restores the sandbox at the end', { tags: ['nightly'] }, () => {
  const { home, lease, session, tutorial, listConfigMaps } = openOwnTutorial();
  closeOrphanedCluster(home, () => lease);
  expect(listConfigMaps()).toEqual(['prepared']);
  tutorial.recordCommand({ line: 'hostname', output: 'node01', status: 0 });
  new TutorialWatcher(lease, session, () => {}).close();
  expect(tutorial.current().steps.done).toBe('here');
  expect(() => session.refuseWhenBusy()).toThrow('The tutorial own is in progress on its own cluster.');
  expect([session.stop(), listConfigMaps()]).toEqual([{ id: 'own' }, ['mine']]);
  expect(() => tutorial.move(1)).toThrow('Another cluster is in use.');
  tutorial.enter('own');
  tutorial.move(1);
  tutorial.enter('first');
  expect(listConfigMaps()).toEqual(['mine']);
  tutorial.enter('own');
  expect([tutorial.current().steps.page, listConfigMaps()]).toEqual([2, ['prepared', 'two']]);
  tutorial.restart(() => expect.unreachable());
  expect([tutorial.current().steps.page, listConfigMaps()]).toEqual([1, ['prepared']]);
  tutorial.finish();
  expect([tutorial.isOnOwnCluster, listConfigMaps()]).toEqual([false, ['mine']]);
});

it('resumes after a lab and after an exam', () => {
  const { session, tutorial, listConfigMaps } = openOwnTutorial();
  tutorial.move(1);
  session.start('st-default-class');
  expect(() => tutorial.enter('own')).toThrow('A lab or an exam is in progress.');
  session.stop();
  expect(listConfigMaps()).toEqual(['mine']);
  tutorial.enter('own');
  expect(listConfigMaps()).toEqual(['prepared', 'two']);
  session.exam.start('mock-a');
  session.exam.finish();
  expect([tutorial.isOnOwnCluster, listConfigMaps()]).toEqual([false, ['mine']]);
  tutorial.enter('own');
  expect([tutorial.current().steps.page, listConfigMaps()]).toEqual([2, ['prepared', 'two']]);
});

it('resumes on the host where the user left it, but restarts on the base host', () => {
  const { session, tutorial } = openOwnTutorial();
  const shells = ['base', 'node01'].map((host) => ({ host, user: 'candidate', cwd: '/tmp' }));
  session.saveTerminal({ shells });
  session.stop();
  expect(session.terminal()).toBeUndefined();
  expect(session.progress.exported()).not.toContain('node01');
  tutorial.enter('own');
  tutorial.enter('own');
  expect(session.terminal()).toEqual({ shells });
  tutorial.restart(() => expect.unreachable());
  expect(session.terminal()).toBeUndefined();
});

it('restores and skips steps on either cluster, and keeps the clock of the sandbox running', () => {
  const { lease, session, tutorial, listConfigMaps } = openOwnTutorial();
  expect([tutorial.skipStep(), tutorial.restoreStep(), listConfigMaps()]).toEqual([true, true, ['prepared', 'two']]);
  tutorial.enter('first');
  session.saveTerminal({ shells: [{ host: 'base', user: 'candidate', cwd: '/tmp', history: ['cd /tmp'] }] });
  expect([tutorial.skipStep(), tutorial.current().steps.page, listConfigMaps()]).toEqual([true, 2, ['mine']]);
  expect(session.terminal()?.shells).toEqual([
    { host: 'base', user: 'candidate', cwd: '/home/candidate', history: ['cd /tmp'] },
  ]);
  expect(withLease(lease, () => lease.due() - lease.cluster.now)).toBeGreaterThanOrEqual(0);
});

it('keeps the version of a started tutorial after another one was chosen', () => {
  const { home, lease, session } = openOwnTutorial();
  onTestFinished(() => void vi.unstubAllEnvs());
  session.stop();
  const { tutorial } = new Session(createDiskSessionStore(home, lease));
  tutorial.enter('upgrade');
  const started = tutorial.current().lab;
  tutorial.enter('first');

  vi.stubEnv('CKA_LAB_KUBERNETES', previousRelease(currentRelease).name);
  tutorial.enter('upgrade');
  expect(tutorial.current().lab).toBe(started);
});
