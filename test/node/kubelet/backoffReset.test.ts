// Tests the ways to restart a crashing container without waiting for its back-off.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../initialClusters.ts';

it.each([
  ['true', false],
  ['systemctl restart kubelet', true],
  ['crictl rm $(sudo crictl ps -aq --name crash)', true],
])('`%s` restarts a container in back-off at once: %s', (command, isRestarted) => {
  const cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  const run = (script: string): string => runScript(cluster, script).stdout;
  const countRestarts = (): number => Number(run('kubectl get pod crash -o jsonpath={..restartCount}'));
  run(`kubectl run crash --image=busybox --overrides='{"spec": {"nodeName": "node01"}}' -- false; sleep 200`);
  const before = countRestarts();
  expect(runScript(cluster, `ssh node01 'sudo ${command}'; sleep 5`).stderr).toBe('');
  expect(before).toBeGreaterThan(3);
  expect(countRestarts() > before).toBe(isRestarted);
});
