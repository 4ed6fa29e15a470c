// Tests which Pods kubectl drain refuses to evict.
import { expect, test } from 'vitest';
import { createKubectlTerminal, type KubectlTestTerminal } from '../../../node/containers/clusterSession.ts';

/** Runs the Pod `cache-0` on node01. */
function startPodWith(volume: string): KubectlTestTerminal {
  const terminal = createKubectlTerminal();
  terminal.apply(`
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node01}
      containers: [{name: nginx, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, ${volume}}]
`);
  return terminal;
}

const drain = 'drain node01 --pod-selector=app=cache';
const getPlacement = 'get pod cache-0 -o jsonpath={.status.phase}/{.spec.nodeName}';
const evicted = 'evicting pod default/cache-0\npod/cache-0 evicted\nnode/node01 drained\n';

test('a Pod with an emptyDir volume is evicted only with --delete-emptydir-data', () => {
  const { type } = startPodWith('emptyDir: {}');
  const refusal = 'cannot delete Pods with local storage (use --delete-emptydir-data to override): default/cache-0';
  expect(type(drain)).toBe(`node/node01 cordoned
error: unable to drain node "node01" due to error: ${refusal}, continuing command...
There are pending nodes to be drained:
 node01
${refusal}
[1]
`);
  expect(type(getPlacement)).toBe('Running/node01');
  expect(type(`${drain} --delete-emptydir-data`)).toBe(`node/node01 already cordoned\n${evicted}`);
  expect(type(getPlacement)).toBe('Pending/');
});

test('a Pod with a hostPath volume is evicted without the flag', () => {
  const { type } = startPodWith('hostPath: {path: /tmp}');
  expect(type(drain)).toBe(`node/node01 cordoned\n${evicted}`);
  expect(type(getPlacement)).toBe('Pending/');
});

test('a Pod without a controller needs --force only until it has finished', () => {
  const { type, apply } = createKubectlTerminal();
  apply(`
apiVersion: v1
kind: Pod
metadata: {name: once, labels: {app: cache}}
spec:
  nodeName: node01
  restartPolicy: Never
  containers: [{name: sleep, image: busybox, command: [sleep, '90']}]
`);
  expect(type(drain)).toContain(
    'cannot delete Pods that declare no controller (use --force to override): default/once',
  );
  type('wait pod once --for=jsonpath={.status.phase}=Succeeded --timeout=3m');
  expect(type(drain)).toBe(
    'node/node01 already cordoned\nevicting pod default/once\npod/once evicted\nnode/node01 drained\n',
  );
});
