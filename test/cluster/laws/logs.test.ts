// Tests that past log lines never change, regardless of later cluster changes, and that reading a log makes no
// requests.
import { describe, expect, test } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';

const manifest = `
apiVersion: v1
kind: ConfigMap
metadata: {name: words}
data: {word: first}
---
apiVersion: v1
kind: Pod
metadata: {name: shop, labels: {app: shop}}
spec: {containers: [{name: c, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers: [{name: c, image: busybox, command: [sh, -c, 'n=0; while true; do n=$((n+1)); echo $n $(cat /words/word); sleep 10; done'], volumeMounts: [{name: words, mountPath: /words}]}]
  volumes: [{name: words, configMap: {name: words}}]
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  containers: [{name: c, image: busybox, command: [sh, -c, 'while true; do wget -qO /dev/null -T 2 shop && echo well || echo nobody; sleep 10; done']}]
`;

const { type, pass, apply, cluster } = createKubectlTerminal();
apply(manifest);
pass(300);

const kept = (pod: string, before: string): void => expect(type(`logs ${pod}`).slice(0, before.length)).toBe(before);

describe('past log lines are stable', () => {
  test('when a ConfigMap that was read is changed, and when it is deleted', () => {
    const before = type('logs reader');
    expect(before.split('\n').slice(0, 3)).toEqual(['1 first', '2 first', '3 first']);
    type(`patch configmap words -p '{"data":{"word":"second"}}'`);
    pass(200);
    kept('reader', before);
    expect(type('logs reader --tail=1')).toMatch(/^\d+ second\n$/);
    type('delete configmap words');
    pass(60);
    kept('reader', before);
  });

  test('when the cluster changed before the log was read', () => {
    const before = type('logs client --tail=1');
    type('delete service shop');
    pass(100);
    const lines = type('logs client').trimEnd().split('\n');
    expect(before).toBe('well\n');
    expect(lines.slice(3, 30).every((line) => line === 'well')).toBe(true);
    expect(lines.at(-1)).toBe('nobody');
  });

  test('when the cluster was saved and loaded in between', () => {
    const before = type('logs reader');
    const again = new Cluster(JSON.parse(JSON.stringify(cluster.state)) as ClusterState);
    again.advance(again.now + 25_000);
    pass(25);
    const read = (one: Cluster): unknown =>
      one.transport?.request({
        method: 'GET',
        path: '/api/v1/namespaces/default/pods/reader/log',
        credential: { kind: 'component', user: 'admin', groups: ['system:masters'] },
      }).body;
    expect(read(again)).toBe(read(cluster));
    kept('reader', before);
  });
});
