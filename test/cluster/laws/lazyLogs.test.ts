// Tests the logs of programs that are simulated lazily and depend on each other.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../initialClusters.ts';

it('logs the last line of Pods that wait for each other and then exit', () => {
  const cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  const script =
    'for n in a b; do until ping -c 1 $n.crew >/dev/null 2>&1; do sleep 1; done; done; echo aboard; sleep 20';
  const { stdout } = runScript(
    cluster,
    `kubectl create service clusterip crew --clusterip=None >/dev/null
    for pod in a b; do
      kubectl run $pod --image=busybox --restart=Never --labels=app=crew \\
        --overrides='{"spec": {"subdomain": "crew", "hostname": "'$pod'"}}' -- sh -c '${script}' >/dev/null
    done
    sleep 60
    kubectl get pods -o jsonpath='{.items[*].status.phase}{"\\n"}'
    kubectl logs -l app=crew`,
  );
  expect(stdout).toBe('Succeeded Succeeded\naboard\naboard\n');
});
