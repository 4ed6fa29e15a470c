// Tests that the settings and files of a host affect the cluster's components, and that they recover after a repair.
import { expect, it } from 'vitest';
import { expectMasked } from '../masks.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';

const apiServerManifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const kubeletConfig = '/var/lib/kubelet/config.yaml';

const runPod = (name: string, node: string, rest = '--image=busybox -- sleep 1d'): string =>
  `kubectl run ${name} --overrides='{"spec":{"nodeName":"${node}"}}' ${rest} > /dev/null`;
const statusOf = (pod: string): string => `kubectl get pod ${pod} --no-headers | awk '{print $3}'`;
const nodeStatuses = "kubectl get nodes --no-headers | awk '{print $2}' | xargs";
const memoryPressure = `kubectl get node node01 -o jsonpath='{.status.conditions[?(@.type=="MemoryPressure")].reason}{"\\n"}'`;
const lastWarning = (pod: string): string =>
  `kubectl get events --field-selector involvedObject.name=${pod},type=Warning -o jsonpath='{.items[0].message}{"\\n"}'`;

/** A root shell on the control plane node, with the Pod `oak` on node01. `on` runs a line as root on node01. */
async function createSession() {
  const controlPlane = new TerminalDriver(initialClusterState('standard'));
  const worker = new TerminalDriver(controlPlane.cluster);
  await controlPlane.session(['ssh controlplane', 'sudo -i']);
  await worker.session(['ssh node01', 'sudo -i']);
  const outputOf = (terminal: TerminalDriver) => async (line: string) =>
    (await terminal.type(line)).replace(/^.*\n/, '');
  const run = outputOf(controlPlane);
  await run(`${runPod('oak', 'node01')}; sleep 20`);
  return { run, on: outputOf(worker) };
}

it('a firewall on the kubelet port stops exec, logs and metrics', async () => {
  const { run, on } = await createSession();
  await on('iptables -I INPUT -p tcp --dport 10250 -j REJECT');
  expect(await run('kubectl exec oak -- true')).toMatchInlineSnapshot(`
    "error: unable to upgrade connection: error dialing backend: dial tcp 172.30.2.2:10250: connect: connection refused
    "
  `);
  await on('iptables -F INPUT; iptables -I INPUT -p tcp --dport 10250 -j DROP; sleep 30');
  expect(await run(`kubectl logs oak; kubectl top node node01 2> /dev/null | wc -l; ${nodeStatuses}`)).toBe(
    'Error from server: Get "https://172.30.2.2:10250/containerLogs/default/oak/oak": dial tcp 172.30.2.2:10250: i/o timeout\n0\nReady Ready Ready\n',
  );
  await on('iptables -F INPUT');
  expect(await run('kubectl exec oak -- echo ok; kubectl top node node01 --no-headers | wc -l')).toBe('ok\n1\n');
});

it('a kubelet that is bound to loopback is reachable only from its own host, until it is restarted', async () => {
  const { run, on } = await createSession();
  const listening = "ss -ltnH | awk '/10250/ {print $4}'";
  await on(`echo address: 127.0.0.1 >> ${kubeletConfig}; systemctl restart kubelet; sleep 10`);
  await on(`sed -i /^address/d ${kubeletConfig}`);
  expect(await on(`${listening}; journalctl -u kubelet | grep -o 'listen" .*' | tail -1`)).toBe(
    '127.0.0.1:10250\nlisten" address="127.0.0.1" port=10250\n',
  );
  expect(await on('curl -sk https://127.0.0.1:10250/pods; echo')).toBe('Unauthorized\n');
  expect(await run(`kubectl logs oak; curl -sk https://node01:10250/pods; echo $?; ${nodeStatuses}`)).toBe(
    'Error from server: Get "https://172.30.2.2:10250/containerLogs/default/oak/oak": dial tcp 172.30.2.2:10250: connect: connection refused\n7\nReady Ready Ready\n',
  );
  expect(await on(`systemctl restart kubelet; sleep 10; ${listening}`)).toBe('*:10250\n');
  expect(await run('kubectl exec oak -- echo ok')).toBe('ok\n');
});

it('a node that cannot connect to the API server is NotReady, and then starts the Pods that it missed', async () => {
  const { run, on } = await createSession();
  await on('iptables -I OUTPUT -p tcp --dport 6443 -j DROP');
  expect(await run(`${runPod('elm', 'node01')}; sleep 60; ${nodeStatuses}; ${statusOf('elm')}`)).toBe(
    'Ready NotReady Ready\nPending\n',
  );
  expect(await on('journalctl -u kubelet | grep "ensure lease" | cut -d] -f3 | uniq')).toMatchInlineSnapshot(`
    " "Failed to ensure lease exists, will retry" err="Get \\"https://172.30.1.2:6443/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node01?timeout=10s\\": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)" interval="7s"
    "
  `);
  await on('iptables -F OUTPUT');
  expect(await run(`sleep 30; ${nodeStatuses}; ${statusOf('elm')}`)).toBe('Ready Ready Ready\nRunning\n');
});

it('kubelets need the Node authorizer, while their Pods keep running', { tags: ['nightly'] }, async () => {
  const { run, on } = await createSession();
  await run(
    `${runPod('web', 'node01', '--image=nginx')}; sleep 20; ip=$(kubectl get pod web -o jsonpath={.status.podIP})`,
  );
  expect(await run(`sed -i s/=Node,RBAC/=RBAC/ ${apiServerManifest}; sleep 120; ${nodeStatuses}`)).toBe(
    'NotReady NotReady NotReady\n',
  );
  expect(await on('journalctl -u kubelet | grep "ensure lease" | tail -1 | cut -d] -f3')).toMatchInlineSnapshot(`
    " "Failed to ensure lease exists, will retry" err="leases.coordination.k8s.io \\"node01\\" is forbidden: User \\"system:node:node01\\" cannot get resource \\"leases\\" in API group \\"coordination.k8s.io\\" in the namespace \\"kube-node-lease\\"" interval="7s"
    "
  `);
  expect(await run('kubectl logs oak; curl -s $ip | grep -o -m1 Welcome')).toMatchInlineSnapshot(`
    "Error from server (InternalError): Internal error occurred: Authorization error (user=kube-apiserver-kubelet-client, verb=get, resource=nodes, subresource(s)=[proxy])
    Welcome
    "
  `);
  expect(await run(`sed -i s/=RBAC/=Node,RBAC/ ${apiServerManifest}; sleep 120; ${nodeStatuses}`)).toBe(
    'Ready Ready Ready\n',
  );
  expect(await run('kubectl exec oak -- echo ok')).toBe('ok\n');
});

it('the API server needs its client certificate and its permission to use a kubelet', async () => {
  const { run } = await createSession();
  await run('kubectl delete clusterrolebinding kubeadm:apiserver-kubelet-client');
  expect(await run('kubectl logs oak; kubectl exec oak -- true')).toMatchInlineSnapshot(`
    "Error from server (Forbidden): Forbidden (user=kube-apiserver-kubelet-client, verb=get, resource=nodes, subresource(s)=[proxy]) ( pods/log oak)
    error: unable to upgrade connection: Forbidden (user=kube-apiserver-kubelet-client, verb=create, resource=nodes, subresource(s)=[proxy])
    "
  `);
  await run(
    'kubectl create clusterrolebinding k --clusterrole=system:kubelet-api-admin --user=kube-apiserver-kubelet-client',
  );
  expect(await run('kubectl exec oak -- echo ok')).toBe('ok\n');
  expect(
    await run(`sed -i /kubelet-client-/d ${apiServerManifest}; sleep 90; kubectl logs oak`),
  ).toMatchInlineSnapshot(`
    "error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log oak))
    "
  `);
});

it('a kubelet with serverTLSBootstrap serves once its request is approved, and can then be verified', {
  tags: ['nightly'],
}, async () => {
  const { run, on } = await createSession();
  await run(runPod('elm', 'node02'));
  await on(`echo serverTLSBootstrap: true >> ${kubeletConfig}; systemctl restart kubelet; sleep 10`);
  const requests = 'kubectl get csr --no-headers | grep kubelet-serving';
  expect(await run(`${requests} | awk '{print $4, $NF}'; kubectl logs oak`)).toMatchInlineSnapshot(`
    "system:node:node01 Pending
    Error from server: Get "https://172.30.2.2:10250/containerLogs/default/oak/oak": remote error: tls: internal error
    "
  `);
  expect(await on('journalctl -u kubelet | grep -o "no serving.*"')).toBe(
    'no serving certificate available for the kubelet"\n',
  );
  await run(`kubectl certificate approve $(${requests} | cut -d' ' -f1); sleep 5`);
  await run(
    `sed -i '/- kube-apiserver$/a\\    - --kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt' ${apiServerManifest}`,
  );
  expect(await run('sleep 90; kubectl exec oak -- echo ok; kubectl logs elm')).toMatchInlineSnapshot(`
    "ok
    Error from server: Get "https://172.30.2.3:10250/containerLogs/default/elm/elm": tls: failed to verify certificate: x509: cannot validate certificate for 172.30.2.3 because it doesn't contain any IP SANs
    "
  `);
  await run(
    "kubectl get deploy -n kube-system metrics-server -o yaml | sed '/- --kubelet-insecure-tls/d' | kubectl replace -f -",
  );
  expect(
    await run('sleep 120; kubectl top node --no-headers | awk \'{print $1, $2 == "<unknown>"}\''),
  ).toMatchInlineSnapshot(`
    "node01 0
    controlplane 1
    node02 1
    "
  `);
});

it('Pod traffic needs IP forwarding, and Service traffic within a node needs bridge netfilter', async () => {
  const { run, on } = await createSession();
  const server = '--image=nginx --port=80 --expose';
  await run(`${runPod('near', 'node01', server)}; ${runPod('far', 'node02', server)}; sleep 30`);
  const targets = ['pod near', 'svc near', 'pod far'].map(
    (object) => `$(kubectl get ${object} -o jsonpath={.status.podIP}{.spec.clusterIP})`,
  );
  const requests = `for ip in ${targets.join(' ')}; do kubectl exec oak -- wget -qO- -T1 $ip 2>&1 | grep -oE -m1 'Welcome|timed out'; done`;
  await on('sysctl -w net.ipv4.ip_forward=0');
  expect(await run(requests)).toBe('Welcome\ntimed out\ntimed out\n');
  await on('sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=0');
  expect(await run(requests)).toBe('Welcome\ntimed out\nWelcome\n');
  await on('sysctl -w net.bridge.bridge-nf-call-iptables=1');
  expect(await run(requests)).toBe('Welcome\nWelcome\nWelcome\n');
});

it("image pulls use the node's resolver and firewall", async () => {
  const { run, on } = await createSession();
  await on('cp /etc/resolv.conf /root; echo nameserver 10.9.9.9 > /etc/resolv.conf');
  await run(`${runPod('elm', 'node01', '--image=httpd:2.4')}; sleep 30`);
  expectMasked(await run(lastWarning('elm'))).toMatchInlineSnapshot(`
    "Failed to pull image "httpd:2.4": rpc error: code = Unknown desc = failed to pull and unpack image "docker.io/library/httpd:2.4": failed to resolve image: failed to do request: Head "https://registry-1.docker.io/v2/library/httpd/manifests/2.4": dial tcp: lookup registry-1.docker.io on 10.9.9.9:53: read udp 172.30.2.2:<port1>->10.9.9.9:53: i/o timeout
    "
  `);
  await on('cp /root/resolv.conf /etc; iptables -I OUTPUT -p tcp --dport 443 -j REJECT');
  expect(await on('crictl pull httpd:2.4 2>&1 | grep -o -m1 "dial tcp.*refused"')).toMatchInlineSnapshot(`
    "dial tcp 203.0.113.199:443: connect: connection refused
    "
  `);
  await on('iptables -F OUTPUT');
  expect(await run(`sleep 120; ${statusOf('elm')}`)).toBe('Running\n');
});

it('a sandbox needs every CNI plugin, and reinstalling the package restores them', async () => {
  const { run, on } = await createSession();
  await on('rm /opt/cni/bin/bridge');
  expect(
    await run(`${runPod('elm', 'node01')}; sleep 20; ${lastWarning('elm')} | cut -d: -f4-`),
  ).toMatchInlineSnapshot(`
    " plugin type="flannel" failed (add): failed to delegate add: failed to find plugin "bridge" in path [/opt/cni/bin]
    "
  `);
  await on('apt-get update; apt-get install -y --reinstall kubernetes-cni');
  expect(await run(`sleep 30; ${statusOf('elm')}`)).toBe('Running\n');
});

it('a memory threshold that is crossed evicts Pods and rejects BestEffort ones', async () => {
  const { run, on } = await createSession();
  await on(`echo "evictionHard: {memory.available: 99%}" >> ${kubeletConfig}; systemctl restart kubelet; sleep 60`);
  await run(`${runPod('elm', 'node01')}; sleep 5`);
  expectMasked(
    await run(
      `${memoryPressure}; kubectl get pod oak elm -o jsonpath='{range .items[*]}{.status.message}{"\\n"}{end}'`,
    ),
  ).toMatchInlineSnapshot(`
    "KubeletHasInsufficientMemory
    The node was low on resource: memory. Threshold quantity: 4081527522, available: <usage>. Container oak was using <usage>, request is 0, has larger consumption of memory. 
    Pod was rejected: The node had condition: [MemoryPressure]. 
    "
  `);
  await on(`sed -i /evictionHard/d ${kubeletConfig}; systemctl restart kubelet; sleep 5`);
  expect(await run(memoryPressure)).toBe('KubeletHasSufficientMemory\n');
});

it("a Pod that uses up the node's memory is evicted", async () => {
  const { run } = await createSession();
  await run(runPod('hog', 'node01', '--image=polinux/stress --command -- stress --vm 1 --vm-bytes 3700M --vm-hang 1'));
  const reasons = `kubectl get pod hog oak -o jsonpath='{range .items[*]}{.status.phase} {.status.reason}{"\\n"}{end}'`;
  expect(await run(`sleep 60; ${memoryPressure}; ${reasons}`)).toBe(
    'KubeletHasInsufficientMemory\nFailed Evicted\nRunning \n',
  );
  expect(await run(`sleep 330; ${memoryPressure}`)).toBe('KubeletHasSufficientMemory\n');
});

it('etcd does not start with a damaged database file until a snapshot is restored', { tags: ['nightly'] }, async () => {
  const { run } = await createSession();
  const pki = '/etc/kubernetes/pki/etcd';
  await run(`etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save /root/s.db`);
  await run('echo damaged > /var/lib/etcd/member/snap/db; crictl stop $(crictl ps -q --name etcd); sleep 60');
  expect(await run('crictl logs $(crictl ps -aq --name etcd | head -1) 2>&1 | tail -1')).toBe(
    'panic: failed to open database\n',
  );
  await run('rm -r /var/lib/etcd; etcdutl snapshot restore /root/s.db --data-dir /var/lib/etcd; sleep 400');
  expect(await run(statusOf('oak'))).toBe('Running\n');
});

it('kube-proxy reports its mode, and writes Service chains only in iptables mode', async () => {
  const { run } = await createSession();
  const inspect = 'curl -s localhost:10249/proxyMode; echo; iptables-save | grep -c "^:KUBE-SVC-NPX"';
  expect(await run(inspect)).toBe('iptables\n1\n');
  await run(
    `kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/mode: iptables/mode: nftables/' | kubectl replace -f -`,
  );
  expect(await run(`sleep 90; ${inspect}`)).toBe('iptables\n1\n');
  await run('kubectl -n kube-system rollout restart ds kube-proxy; sleep 90');
  expect(await run(inspect)).toBe('nftables\n0\n');
});

it('CoreDNS logs the requests that are denied, and becomes ready once they are allowed', async () => {
  const { run } = await createSession();
  const pods = '-n kube-system -l k8s-app=kube-dns';
  const readiness = `kubectl get pods ${pods} --no-headers | awk '{print $2}' | xargs`;
  await run(`kubectl delete clusterrolebinding system:coredns; kubectl delete pods ${pods}; sleep 60`);
  expect(await run(`${readiness}; kubectl logs ${pods} --tail=-1 | grep ERROR | sort -u`)).toMatchInlineSnapshot(`
    "0/1 0/1
    [ERROR] plugin/kubernetes: Failed to watch: failed to list *v1.EndpointSlice: endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:kube-system:coredns" cannot list resource "endpointslices" in API group "discovery.k8s.io" at the cluster scope
    [ERROR] plugin/kubernetes: Failed to watch: failed to list *v1.Service: services is forbidden: User "system:serviceaccount:kube-system:coredns" cannot list resource "services" in API group "" at the cluster scope
    "
  `);
  await run('kubectl create clusterrolebinding dns --clusterrole=system:coredns --serviceaccount=kube-system:coredns');
  expect(await run(`sleep 30; ${readiness}`)).toBe('1/1 1/1\n');
});
