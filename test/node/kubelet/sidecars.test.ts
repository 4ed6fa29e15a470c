// Tests a native sidecar that fails after the application has started.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../initialClusters.ts';

function runPod(sidecar: string, application: string): string {
  const define = (name: string, script: string) => ({
    name,
    image: 'busybox:1.37',
    command: ['sh', '-c', script],
    volumeMounts: [{ name: 'logs', mountPath: '/logs' }],
  });
  const spec = {
    initContainers: [{ ...define('side', sidecar), restartPolicy: 'Always' }],
    containers: [define('app', application)],
    volumes: [{ name: 'logs', emptyDir: {} }],
  };
  const script = `kubectl run app --image=busybox --overrides='${JSON.stringify({ spec })}' >/dev/null; sleep 130
    kubectl get pod app --no-headers | awk '{ print $2, $4 }'
    kubectl get pod app -o jsonpath='{.status.conditions[?(@.type=="Initialized")].status}'`;
  return runScript(new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z')), script).stdout;
}

it('leaves the Pod initialized', () => {
  expect(runPod('sleep 5; exit 1', 'sleep 3600')).toBe('1/2 4\nTrue');
});

it("finds the application's log at its next start", () => {
  expect(runPod('tail -f /logs/a', 'sleep 3; while true; do date >> /logs/a; sleep 1; done')).toBe('2/2 2\nTrue');
});
