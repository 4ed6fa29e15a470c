// Tests that a task of an earlier release is graded like a new one.
import { expect, it } from 'vitest';
import { migrateLab } from '#app/store/migrations.ts';
import type { Lab } from '#practice/labs/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { createProofRuns } from '../../practice/labs/learner.ts';
import { getTask } from '../../tasks/catalog.ts';

const withoutKeys = (lab: Lab, ...keys: string[]): Lab =>
  JSON.parse(JSON.stringify(lab, (key, value) => (keys.includes(key) ? undefined : value)));

it.each(['gen-services/expose-clusterip', 'gen-scheduling/namespace-limits', 'sn-ingress-paths', 'wl-vpa-policy'])(
  'gives a saved %s the marks of a new one',
  (id) => {
    const lab = getTask(id).load(0);
    const saved = withoutKeys(lab, 'slight', 'allowRecreate');

    expect(saved.checks).not.toEqual(lab.checks);
    expect(migrateLab(saved, { format: 15 }).checks).toEqual(lab.checks);
  },
);

it('compares with the baseline that was recorded without allowRecreate', () => {
  const lab = getTask('gen-services/headless').load(0);
  const run = createProofRuns(withoutKeys(lab, 'allowRecreate')).fork();
  runScript(run.cluster, `kubectl scale statefulset --all --replicas=0 -n ${lab.namespace}`);

  expect(run.listFailures(lab.checks.filter(({ id }) => id === 'unchanged'))).toHaveLength(1);
});
