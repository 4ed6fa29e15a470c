// Tests that a tutorial asks before it deletes or changes the user's own work in the sandbox, and only then.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { readTutorials } from '#app/content/labs.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { Session } from '#practice/session/index.ts';
import { SandboxConflict } from '#practice/session/labs/tutorialOwnership.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';

function openSandbox() {
  const home = mkdtempSync(join(tmpdir(), 'cka-lab-tutorial-'));
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(home, { recursive: true });
  });
  const store = createDiskSessionStore(home, openLab(home));
  const type = (line: string): string =>
    store.withCluster((cluster) => runScript(cluster, line).stdout, { skipsTime: true });
  return { store, type, tutorial: new Session(store).tutorial };
}

function catchConflict(action: () => unknown): SandboxConflict {
  try {
    action();
  } catch (error) {
    if (error instanceof SandboxConflict) return error;
    throw error;
  }
  return expect.unreachable('the tutorial did not ask');
}

it('names an earlier Namespace before each action that would delete it, and deletes it only if allowed', {
  tags: ['nightly'],
}, () => {
  const { type, tutorial } = openSandbox();
  type('kubectl create namespace accounting; kubectl create configmap my-course -n accounting');
  tutorial.enter('inspect');

  for (const action of ['testOut', 'cancelTestOut', 'restoreStep', 'skipStep', 'finish'] as const)
    expect(catchConflict(() => tutorial[action]()).names).toEqual(['Namespace accounting']);
  expect(type('kubectl get configmap my-course -n accounting -o name')).toBe('configmap/my-course\n');
  expect(tutorial.current().steps.page).toBe(1);

  catchConflict(() => tutorial.testOut()).allow();
  expect([tutorial.testOut(), tutorial.cancelTestOut(), tutorial.finish()]).toEqual([true, true, true]);
  expect(type('kubectl get configmap -A -o name | grep my-course')).toBe('');
});

it('owns what the user creates during it, but not between two visits or during an absence', () => {
  const { type, tutorial } = openSandbox();
  tutorial.enter('inspect');
  type('kubectl create configmap during -n bookshop');
  tutorial.recordActivity();
  type('kubectl create configmap between -n bookshop');
  tutorial.enter('inspect');
  type('kubectl create configmap absent -n bookshop');
  vi.advanceTimersByTime(11 * 60_000);
  tutorial.recordActivity();

  expect(catchConflict(() => tutorial.finish()).names).toEqual([
    'ConfigMap bookshop/between',
    'ConfigMap bookshop/absent',
  ]);
  expect(tutorial.finish({ keepsObjects: true })).toBe(false);
  expect(type('kubectl get configmap between -n bookshop -o name')).toBe('configmap/between\n');
});

it.each([
  [
    'services',
    'kubectl create deployment menu --image=httpd --dry-run=client -o yaml | kubectl apply -f -',
    'Deployment default/menu',
  ],
  ['scheduling', 'kubectl label node node01 disk=nvme', 'Node node01 (label disk=nvme)'],
  ['first', 'kubectl cordon node02', 'Node node02 (cordon)'],
  ['pods', 'echo mine > sessions.yaml', 'base:/home/candidate/sessions.yaml'],
])('asks in the tutorial %s after `%s`', (id, line, name) => {
  const { type, tutorial } = openSandbox();
  type(line);
  const skipAll = (): void => {
    tutorial.enter(id);
    tutorial.testOut();
  };
  expect(catchConflict(skipAll).names).toEqual([name]);
});

it('asks a beginner nothing', { tags: ['nightly'] }, () => {
  const { tutorial } = openSandbox();
  for (const { id } of readTutorials().filter(({ hasOwnCluster }) => !hasOwnCluster)) {
    tutorial.enter(id);
    tutorial.testOut();
    tutorial.enter(id);
    tutorial.skipStep();
    expect([id, tutorial.finish()]).toEqual([id, true]);
  }
});

it('counts keys, and an editor for up to half an hour, as work', () => {
  const { store, tutorial } = openSandbox();
  vi.setSystemTime(new Date(Date.now() + 86_400_000).setHours(9));
  tutorial.enter('editor');
  for (const [minutes, wasInEditor] of [
    [3, false],
    [12, true],
    [12, false],
    [40, true],
  ] as const) {
    vi.advanceTimersByTime(minutes * 60_000);
    tutorial.recordActivity({ wasInEditor });
  }
  expect(store.readProgress().tutorials?.editor?.worked?.time).toBe(15 * 60_000);
});
