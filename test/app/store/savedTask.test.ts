// Tests that a task which an earlier release opened keeps its rules.
import { expect, it } from 'vitest';
import { migrateLab } from '#app/store/migrations.ts';
import { generateTask } from '#practice/families/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const { hidesFault: _, ...template } = generateTask({ family: 'gen-workloads', level: 3, seed: 8 });
const withTask = (task: string): Lab => ({ ...template, task });
const immutableTask = withTask(
  'Update its configuration in the immutable ConfigMap `site`.\n\nDo not modify the Deployment, except to restart it.',
);

it.each([
  ['1.1.0', 6, true],
  ['1.2.0', 6, undefined],
])('a task that begins with "Fix", saved by %s', (version, format, hidesFault) => {
  expect(migrateLab(withTask('Fix the Role.'), { format, version }).hidesFault).toBe(hidesFault);
});

it('only the task that a restart had to solve keeps the kubelet without a cache', () => {
  const by = { format: 6, version: '1.2.0' };
  expect(migrateLab(immutableTask, by).legacyBehaviors).toEqual(['uncachedImmutableSources']);
  expect(migrateLab(template, by).legacyBehaviors).toBeUndefined();
});

it.each([
  [6, 'new'],
  [7, 'old'],
])('in a task of format %i, a Pod reads the %s data of a recreated immutable ConfigMap', async (format, data) => {
  const lab = { ...migrateLab(immutableTask, { format }), profile: 'standard' as const, prepare: [], checks: [] };
  const user = new TerminalDriver(prepareLabCluster(lab, initialClusterState(lab.profile)).state);
  const spec = {
    nodeName: 'node01',
    containers: [{ name: 'app', image: 'nginx', envFrom: [{ configMapRef: { name: 'site' } }] }],
  };
  for (const value of ['old', 'new']) {
    const map = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'site' },
      immutable: true,
      data: { VALUE: value },
    };
    await user.type(`echo '${JSON.stringify(map)}' | kubectl replace --force -f -`);
    await user.type(`kubectl run ${value} --image=nginx --overrides='${JSON.stringify({ spec })}'; sleep 30`);
  }
  expect((await user.type('kubectl exec new -- printenv VALUE')).split('\n')[1]).toBe(data);
});
