// Tests a kubelet that cannot use the API server: what it logs, what it still does, and how it recovers.
import { expect, it } from 'vitest';
import { apiServerManifest, createSession, nodeStatuses, recentMessages, runPod } from './session.ts';

const kubeconfig = '/etc/kubernetes/kubelet.conf';
const certificate = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const selfSigned = 'openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out c -days 30 2> /dev/null -subj';
const attemptOf = (name: string): string =>
  `crictl ps -a --name '^${name}$' -o json | jq -M '[.containers[].metadata.attempt] | max'`;

it('checks the address, TLS, authentication and authorization in that order', async () => {
  const { run, on } = await createSession();
  const restart = `systemctl restart kubelet; sleep 60; ${recentMessages}`;
  await on(
    `cp ${kubeconfig} good.conf; cp ${certificate} good.pem; ${selfSigned} /O=system:nodes/CN=system:node:node01`,
  );
  await on(`cat c k > ${certificate}; echo KUBELET_EXTRA_ARGS=--hostname-override=worker1 > /etc/default/kubelet`);
  await on(`sed -i 's,certificate-authority-data: .*,certificate-authority: /root/c,; s/:6443/:6444/' ${kubeconfig}`);
  expect(await on(restart)).toMatchInlineSnapshot(`
    " "Failed to ensure lease exists, will retry" err="Get \\"https://172.30.1.2:6444/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/worker1?timeout=10s\\": dial tcp 172.30.1.2:6444: connect: connection refused" interval="7s"
     "Unable to register node with API server" err="Post \\"https://172.30.1.2:6444/api/v1/nodes\\": dial tcp 172.30.1.2:6444: connect: connection refused" node="worker1"
    "
  `);
  expect(await on(`sed -i s/:6444/:6443/ ${kubeconfig}; ${restart}`)).toMatchInlineSnapshot(`
    " "Failed to ensure lease exists, will retry" err="Get \\"https://172.30.1.2:6443/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/worker1?timeout=10s\\": tls: failed to verify certificate: x509: certificate signed by unknown authority" interval="7s"
     "Unable to register node with API server" err="Post \\"https://172.30.1.2:6443/api/v1/nodes\\": tls: failed to verify certificate: x509: certificate signed by unknown authority" node="worker1"
    "
  `);
  expect(await on(`cp good.conf ${kubeconfig}; ${restart}`)).toMatchInlineSnapshot(`
    " "Failed to ensure lease exists, will retry" err="Unauthorized" interval="7s"
     "Unable to register node with API server" err="Unauthorized" node="worker1"
    "
  `);
  expect(await on(`cat good.pem > ${certificate}; ${restart}`)).toMatchInlineSnapshot(`
    " "Failed to ensure lease exists, will retry" err="leases.coordination.k8s.io \\"worker1\\" is forbidden: User \\"system:node:node01\\" cannot get resource \\"leases\\" in API group \\"coordination.k8s.io\\" in the namespace \\"kube-node-lease\\": can only access node lease with the same name as the requesting node" interval="7s"
     "Unable to register node with API server, error getting existing node" err="nodes \\"worker1\\" is forbidden: User \\"system:node:node01\\" cannot get resource \\"nodes\\" in API group \\"\\" at the cluster scope: node 'node01' cannot read 'worker1', only its own Node object" node="worker1"
    "
  `);
  expect(await run(nodeStatuses)).toBe('Ready NotReady Ready\n');
  expect(await on(`rm /etc/default/kubelet; ${restart}`)).toBe('');
  expect(await run(nodeStatuses)).toBe('Ready Ready Ready\n');
});

it('does not read its kubeconfig again while it runs', async () => {
  const { run, on } = await createSession();
  await on(`sed -i s/:6443/:6444/ ${kubeconfig}`);
  expect(await run(`crictl stop $(crictl ps --name kube-apiserver -q) > /dev/null; sleep 120; ${nodeStatuses}`)).toBe(
    'Ready Ready Ready\n',
  );
});

it('restarts containers and logs the outage while the API server is down', async () => {
  const { run, on } = await createSession();
  await run(runPod('alder', '--image=busybox -- sleep 60'));
  await run(`sleep 15; mv ${apiServerManifest} .; sleep 170`);
  expect(await on(attemptOf('alder'))).toBe('2\n');
  expect(await on(recentMessages)).toMatchInlineSnapshot(`
    " "Error updating node status, will retry" err="error getting node \\"node01\\": Get \\"https://172.30.1.2:6443/api/v1/nodes/node01?timeout=10s\\": dial tcp 172.30.1.2:6443: connect: connection refused"
     "Failed to ensure lease exists, will retry" err="Get \\"https://172.30.1.2:6443/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node01?timeout=10s\\": dial tcp 172.30.1.2:6443: connect: connection refused" interval="7s"
    "
  `);
  expect(await on("journalctl -u kubelet --until '20 sec ago' --since '90 sec ago' | grep -c 'ensure lease'")).toMatch(
    /^1[01]\n$/,
  );
  // A restarted kubelet has no Pods in its cache.
  expect(await on(`systemctl restart kubelet; sleep 180; ${attemptOf('alder')}`)).toBe('2\n');
  await run(`mv kube-apiserver.yaml ${apiServerManifest}; sleep 40`);
  expect(await run("kubectl get pod alder -o jsonpath='{.status.containerStatuses[0].restartCount}'; echo")).toBe(
    '3\n',
  );
  expect(await on(`sleep 30; ${recentMessages} | grep -c 6443`)).toBe('0\n');
});

it('does not see changes to its Pods while a firewall isolates it', async () => {
  const { run, on } = await createSession();
  await run(`${runPod('elm')}; ${runPod('oak')}; sleep 20`);
  await on('iptables -I OUTPUT -p tcp --dport 6443 -j DROP');
  await run('kubectl set image pod/elm elm=httpd; kubectl delete pod oak --wait=false');
  await on("crictl stop $(crictl ps --name 'elm|oak' -q); sleep 20");
  const images = "crictl ps --name 'elm|oak' -o json | jq -r '.containers[].imageRef' | uniq -c | awk '{print $1}'";
  expect(await on(images)).toBe('2\n');
  await on('iptables -F OUTPUT; sleep 60');
  expect(await run("kubectl get pods -o jsonpath='{.items[*].status.containerStatuses[*].image}'; echo")).toBe(
    'docker.io/library/httpd:latest\n',
  );
});

it('runs standalone without its drop-in', async () => {
  const { run, on } = await createSession();
  await on('mv /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf .; systemctl daemon-reload');
  expect(await on('systemctl restart kubelet; sleep 60; systemctl is-active kubelet; crictl ps -q')).toBe('active\n');
  expect(await on('journalctl -u kubelet -o cat | grep -i standalone | cut -d] -f2')).toMatchInlineSnapshot(`
    " "Standalone mode, no API client"
     "Kubelet is running in standalone mode, will skip API server sync"
    "
  `);
  expect(await run(nodeStatuses)).toBe('Ready NotReady Ready\n');
  await on('mv 10-kubeadm.conf /usr/lib/systemd/system/kubelet.service.d; systemctl daemon-reload');
  await on('systemctl restart kubelet; sleep 60');
  expect(await run(`${nodeStatuses}; kubectl get pods -A --no-headers | grep -vc Running`)).toBe(
    'Ready Ready Ready\n0\n',
  );
});
