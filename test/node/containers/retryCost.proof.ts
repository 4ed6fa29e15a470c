// The cost of loops that retry over the network, in reports of work, which do not depend on the computer's speed.
// @module-tag nightly
import { expect, it } from 'vitest';
import { runCancelable, withCancellation } from '#lib/sim/index.ts';
import { createKubectlTerminal } from './clusterSession.ts';

function measureCost(action: () => void): number {
  let reports = 0;
  withCancellation(
    () => ++reports < 0,
    () => runCancelable(action),
  );
  return reports;
}

it('a loop that waits for a Service costs no more as it ages, although probes keep syncing its Pod', () => {
  const { apply, cluster, type } = createKubectlTerminal();
  apply(`
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  restartPolicy: Never
  containers:
  - name: c
    image: busybox
    command: [sh, -c, 'until ping -c 1 depot >/dev/null 2>&1; do sleep 2; done']
    readinessProbe: {exec: {command: [test, -e, /ready]}}`);
  const advance = (seconds: number): number => measureCost(() => cluster.advance(cluster.now + seconds * 1000));
  const young = advance(100);
  advance(200);
  expect(advance(100)).toBeLessThan(1.5 * young);
  type('run depot --image=nginx --port=80');
  type('expose pod depot --cluster-ip=None');
  advance(60);
  expect(type('get pod client -o jsonpath={.status.phase}')).toBe('Succeeded');
});
