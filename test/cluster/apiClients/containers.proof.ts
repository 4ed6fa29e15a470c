// Tests that kube-proxy, CoreDNS, controllers and add-ons stop working and log why if they cannot use the API server.
import { expect, it } from 'vitest';
import { apiServerManifest, createSession } from './session.ts';

const system = 'kubectl -n kube-system';
const restartApiServer = 'crictl stop $(crictl ps --name kube-apiserver -q) > /dev/null; sleep 90';
const recreateDns = `${system} delete pods -l k8s-app=kube-dns > /dev/null; sleep 60`;
const readyOf = (name: string): string => `${system} get deployment ${name} --no-headers | awk '{print $2}'`;
const lastLineOf = (workload: string): string => `${system} logs ${workload} --tail=1 2> /dev/null | cut -d] -f2-`;
const editProxyConfig = (from: string, to: string): string =>
  `${system} get cm kube-proxy -o yaml | sed s/${from}/${to}/ | kubectl replace -f -; ${system} delete pods -l k8s-app=kube-proxy; sleep 20`;
const createService = (name: string): string =>
  `kubectl run ${name} --image=nginx --port=80 --expose > /dev/null; sleep 20`;
const request = (name: string): string =>
  `curl -s -m 2 -o /dev/null -w '%{http_code}\\n' $(kubectl get service ${name} -o jsonpath={.spec.clusterIP})`;

it('kube-proxy keeps its old rules while its kubeconfig names the wrong port', async () => {
  const { run } = await createSession();
  await run(`${createService('oak')}; ${editProxyConfig(':6443', ':6444')}; ${createService('elm')}`);
  expect(await run(`${request('oak')}; ${request('elm')}`)).toBe('200\n000\n');
  expect(await run(lastLineOf('ds/kube-proxy'))).toMatchInlineSnapshot(`
    " "Failed to watch" err="failed to list *v1.Node: Get \\"https://172.30.1.2:6444/api/v1/nodes?limit=500&resourceVersion=0\\": dial tcp 172.30.1.2:6444: connect: connection refused" logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:177" type="*v1.Node"
    "
  `);
  expect(await run(`sleep 450; ${system} logs ds/kube-proxy --since=450s 2> /dev/null | grep -c v1.Service`)).toBe(
    '10\n',
  );
  await run(editProxyConfig(':6444', ':6443'));
  expect(await run(request('elm'))).toBe('200\n');
});

it('kube-proxy needs its permissions, and recovers without a restart', async () => {
  const { run } = await createSession();
  await run(
    `kubectl delete clusterrolebinding kubeadm:node-proxier; ${system} delete pods -l k8s-app=kube-proxy; sleep 20`,
  );
  expect(
    await run(`${createService('elm')}; ${request('elm')}; ${lastLineOf('ds/kube-proxy')}`),
  ).toMatchInlineSnapshot(`
    "000
     "Failed to watch" err="failed to list *v1.Node: nodes is forbidden: User \\"system:serviceaccount:kube-system:kube-proxy\\" cannot list resource \\"nodes\\" in API group \\"\\" at the cluster scope" logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:177" type="*v1.Node"
    "
  `);
  await run(
    'kubectl create clusterrolebinding p --clusterrole=system:node-proxier --serviceaccount=kube-system:kube-proxy',
  );
  expect(await run(`sleep 15; ${request('elm')}`)).toBe('200\n');
});

it('CoreDNS verifies the certificate for the address of the Service, but only on a new connection', async () => {
  const { run } = await createSession();
  await run(
    'cd /etc/kubernetes/pki; cp apiserver.crt /root; openssl req -new -key apiserver.key -subj /CN=api -out /tmp/r',
  );
  await run('echo subjectAltName=IP:172.30.1.2 > /tmp/e');
  await run('openssl x509 -req -in /tmp/r -CA ca.crt -CAkey ca.key -days 30 -extfile /tmp/e -out apiserver.crt');
  expect(await run(`sleep 60; ${system} logs -l k8s-app=kube-dns | grep -c ERROR`)).toBe('0\n');
  expect(await run(`${restartApiServer}; ${readyOf('coredns')}`)).toBe('2/2\n');
  expect(await run(`${recreateDns}; ${readyOf('coredns')}; ${lastLineOf('deploy/coredns')}`)).toMatchInlineSnapshot(`
    "0/2
     plugin/kubernetes: Failed to watch: failed to list *v1.Service: Get "https://10.96.0.1:443/api/v1/services?limit=500&resourceVersion=0": tls: failed to verify certificate: x509: certificate is valid for 172.30.1.2, not 10.96.0.1
    "
  `);
  expect(await run(`cp /root/apiserver.crt .; sleep 30; ${readyOf('coredns')}`)).toBe('2/2\n');
});

it('Pods connect to the address that the API server advertises', { tags: ['nightly'] }, async () => {
  const { run } = await createSession();
  await run(`sed -i s/advertise-address=172.30.1.2/advertise-address=172.30.1.99/ ${apiServerManifest}; sleep 90`);
  expect(await run(`${recreateDns}; ${readyOf('coredns')}; ${lastLineOf('deploy/coredns')}`)).toMatchInlineSnapshot(`
    "0/2
     plugin/kubernetes: Failed to watch: failed to list *v1.Service: Get "https://10.96.0.1:443/api/v1/services?limit=500&resourceVersion=0": dial tcp 10.96.0.1:443: connect: no route to host
    "
  `);
  expect(await run(`sed -i s/172.30.1.99/172.30.1.2/ ${apiServerManifest}; sleep 90; ${readyOf('coredns')}`)).toBe(
    '2/2\n',
  );
});

it('Pods trust the CA that the controller manager publishes', async () => {
  const { run } = await createSession();
  await run(
    "sed -i '/--root-ca-file/s,ca.crt,etcd/ca.crt,' /etc/kubernetes/manifests/kube-controller-manager.yaml; sleep 60",
  );
  const subject = "kubectl get cm kube-root-ca.crt -o jsonpath='{.data.ca\\.crt}' | openssl x509 -noout -subject";
  expect(
    await run(`${subject}; ${recreateDns}; ${readyOf('coredns')}; ${lastLineOf('deploy/coredns')}`),
  ).toMatchInlineSnapshot(`
    "subject=CN = etcd-ca
    0/2
     plugin/kubernetes: Failed to watch: failed to list *v1.Service: Get "https://10.96.0.1:443/api/v1/services?limit=500&resourceVersion=0": tls: failed to verify certificate: x509: certificate signed by unknown authority
    "
  `);
});

it('nothing that uses a ServiceAccount works while the API server verifies tokens with another key', async () => {
  const { run } = await createSession();
  await run('cd /etc/kubernetes/pki; cp sa.pub /root; openssl rsa -in ca.key -pubout -out sa.pub');
  await run(`${restartApiServer}; kubectl create deployment web --image=nginx; sleep 60`);
  const state = 'kubectl get pods --no-headers 2> /dev/null | wc -l; kubectl top nodes &> /dev/null; echo $?';
  expect(await run(state)).toBe('0\n1\n');
  const workloads = ['kube-controller-manager-controlplane', 'deploy/coredns', 'ds/kube-proxy'];
  expect(await run(workloads.map(lastLineOf).join('; '))).toMatchInlineSnapshot(`
    " "Failed while getting a Node to retry updating node health. Probably Node was deleted" err="Unauthorized" logger="node-lifecycle-controller"
     plugin/kubernetes: Failed to watch: failed to list *v1.Service: Unauthorized
     "Failed to watch" err="failed to list *v1.Node: Unauthorized" logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:177" type="*v1.Node"
    "
  `);
  expect(await run(`cat /root/sa.pub >> sa.pub; ${restartApiServer}; sleep 60; ${state}`)).toBe('1\n0\n');
});

it('metrics-server accepts the names that the API server has ever published', async () => {
  const { run } = await createSession();
  const names = `${system} get cm extension-apiserver-authentication -o jsonpath={.data.requestheader-allowed-names}; echo`;
  const available =
    "kubectl get apiservice v1beta1.metrics.k8s.io -o jsonpath='{.status.conditions[0].message}' | sed 's/.*: //'; echo";
  await run(`sed -i s/allowed-names=front-proxy-client/allowed-names=aggregator/ ${apiServerManifest}; sleep 90`);
  expect(await run(`${names}; ${available}`)).toBe('["front-proxy-client","aggregator"]\nall checks passed\n');
  await run(`${system} delete cm extension-apiserver-authentication`);
  expect(await run(`${names}; ${available}`)).toBe('["aggregator"]\n401\n');
  await run(`sed -i s/allowed-names=aggregator/allowed-names=front-proxy-client/ ${apiServerManifest}; sleep 90`);
  expect(await run(available)).toBe('all checks passed\n');
});

it('the logs of a node can be listed after metrics-server was evicted from it', async () => {
  const { run, open } = await createSession();
  const node = await open(await run(`${system} get pods -l k8s-app=metrics-server -o jsonpath={..nodeName}`));
  await node('systemctl stop kubelet; sleep 480');
  expect(await node('ls /var/log/pods | grep -c metrics-server')).toBe('1\n');
});

it('etcd logs its lost peers and elections until it has a quorum again', { tags: ['nightly'] }, async () => {
  const { run, open } = await createSession('ha');
  const peers = [await open('controlplane2'), await open('controlplane3')];
  const recent = `sleep 30; crictl logs --since 10s $(crictl ps --name etcd -q) 2>&1 | jq -r '.error // .msg' | sed -E 's/^[0-9a-f]{8,}|[0-9]+$/N/g' | sort -u`;
  for (const peer of peers) await peer('mv /etc/kubernetes/manifests/etcd.yaml .');
  expect(await run(recent)).toMatchInlineSnapshot(`
    "N became pre-candidate at term N
    N is starting a new election at term N
    dial tcp 172.30.1.3:2380: connect: connection refused
    dial tcp 172.30.1.4:2380: connect: connection refused
    "
  `);
  await peers[0]?.('mv etcd.yaml /etc/kubernetes/manifests');
  expect(await run(recent)).toBe('dial tcp 172.30.1.4:2380: connect: connection refused\n');
  await peers[1]?.('mv etcd.yaml /etc/kubernetes/manifests');
  expect(await run(recent)).toBe('');
});
