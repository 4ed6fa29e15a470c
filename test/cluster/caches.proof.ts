// The caches that make a procedure fail on a real cluster although every command succeeds.
import { expect, it } from 'vitest';
import { listNotices } from '#cluster/notices.ts';
import { openRootSession } from '../lib/settings/configure.ts';
import { etcdctl } from '../lib/settings/effects/row.ts';

it('keeps an immutable Secret on a node until its last Pod ends or the kubelet restarts', async () => {
  const { run } = await openRootSession();
  const recreate = (value: string) =>
    run(`kubectl delete secret s --ignore-not-found; kubectl create secret generic s --from-literal=V=${value}
      kubectl patch secret s -p '{"immutable":true}'`);
  const readInPod = (name: string, nodeName: string, seconds = 9999) => {
    const command = ['sh', '-c', `printenv V; sleep ${seconds}`];
    const spec = {
      nodeName,
      containers: [{ name, image: 'busybox', command, envFrom: [{ secretRef: { name: 's' } }] }],
    };
    return run(`kubectl run ${name} --image=busybox --restart=Never --overrides='${JSON.stringify({ spec })}' > /dev/null
      sleep 20; kubectl logs ${name}`);
  };
  await recreate('1');
  expect(await readInPod('first', 'node01')).toBe('1\n');
  await recreate('2');
  expect(await readInPod('beside', 'node01', 0)).toBe('1\n');
  expect(await readInPod('elsewhere', 'controlplane')).toBe('2\n');
  await run('kubectl delete pod first');
  expect(await readInPod('after', 'node01')).toBe('2\n');
  await recreate('3');
  await run('ssh node01 systemctl restart kubelet');
  expect(await readInPod('restarted', 'node01')).toBe('3\n');
});

it('updates the mount of a recreated immutable ConfigMap only after the kubelet restarts', async () => {
  const { run } = await openRootSession();
  const recreate = (value: string) =>
    run(`kubectl delete configmap c --ignore-not-found
      echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, immutable: true, data: {v: ${value}}}' | kubectl create -f -`);
  const readMount = () => run('sleep 100; kubectl exec web -- cat /c/v');
  const spec = {
    nodeName: 'node01',
    containers: [{ name: 'web', image: 'nginx', volumeMounts: [{ name: 'c', mountPath: '/c' }] }],
    volumes: [{ name: 'c', configMap: { name: 'c' } }],
  };
  await recreate('old');
  await run(`kubectl run web --image=nginx --overrides='${JSON.stringify({ spec })}'; sleep 20`);
  await recreate('new');
  expect(await readMount()).toBe('old');
  await run('ssh node01 systemctl restart kubelet');
  expect(await readMount()).toBe('new');
});

it.each([
  ['running', 'true', 1],
  ['stopped', 'mv kube-*.yaml ..; sleep 20', 0],
])('restores etcd while the API server is %s', async (_, stop, notices) => {
  const { run, cluster } = await openRootSession();
  await run(`${etcdctl('snapshot save /srv/a.db')}; kubectl create configmap late
    cd /etc/kubernetes/manifests; ${stop}
    etcdutl snapshot restore /srv/a.db --data-dir /var/lib/restored
    sed -i 's,path: /var/lib/etcd$,path: /var/lib/restored,' etcd.yaml; sleep 20; mv ../kube-*.yaml .; sleep 60`);
  expect(await run('kubectl get configmaps -o name')).toBe('configmap/kube-root-ca.crt\n');
  expect(listNotices(cluster.state).filter((notice) => notice.includes('stale cache'))).toHaveLength(notices);
});
