// Tests the ha profile's load balancer: HAProxy on a dedicated host in front of three API servers.
import { expect, it } from 'vitest';
import { openRootShell } from '../../node/commands/kubeadm/rootShell.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it('serves while any API server is up, and fails once it is stopped', { tags: ['nightly'] }, async () => {
  const user = new TerminalDriver(initialClusterState('ha'));
  const screen = await user.session([
    'ssh node01',
    'curl -s --cacert /etc/kubernetes/pki/ca.crt https://lb:6443/livez; echo; curl -sk https://172.30.1.10:6443/livez; echo',
    'exit',
    'alias through="kubectl -s https://172.30.1.10:6443 get nodes -o name"; through | wc -l',
    'ssh controlplane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 60; kubectl get node node01 --no-headers | grep -q " Ready" && echo True; through | wc -l',
    'ssh lb',
    'ss -ltn | grep 6443; grep -c " server " /etc/haproxy/haproxy.cfg; sudo systemctl stop haproxy; ss -ltn | grep -c 6443',
    'exit',
    'through 2>&1 | tail -n 1; curl -sk https://172.30.1.10:6443/livez; echo $?',
  ]);
  expect(screen).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node01
    candidate@node01:~$ curl -s --cacert /etc/kubernetes/pki/ca.crt https://lb:6443/livez; echo; curl -sk https://172.30.1.10:6443/livez; echo
    ok
    ok
    candidate@node01:~$ exit
    logout
    Connection to node01 closed.
    candidate@base:~$ alias through="kubectl -s https://172.30.1.10:6443 get nodes -o name"; through | wc -l
    4
    candidate@base:~$ ssh controlplane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 60; kubectl get node node01 --no-headers | grep -q " Ready" && echo True; through | wc -l
    True
    4
    candidate@base:~$ ssh lb
    candidate@lb:~$ ss -ltn | grep 6443; grep -c " server " /etc/haproxy/haproxy.cfg; sudo systemctl stop haproxy; ss -ltn | grep -c 6443
    LISTEN 0      4096         0.0.0.0:6443      0.0.0.0:*          
    4
    0
    candidate@lb:~$ exit
    logout
    Connection to lb closed.
    candidate@base:~$ through 2>&1 | tail -n 1; curl -sk https://172.30.1.10:6443/livez; echo $?
    The connection to the server 172.30.1.10:6443 was refused - did you specify the right host or port?
    7
    "
  `);
});

it('is the endpoint of the worker node, which is NotReady only while the load balancer is down', async () => {
  const user = new TerminalDriver(initialClusterState('ha'));
  const status = "kubectl -s https://172.30.1.3:6443 get node node01 --no-headers | awk '{print $2}'";
  const run = async (line: string): Promise<string> => (await user.type(line)).replace(/^[^\n]*\n/, '');
  expect(await run('ssh node01 sudo grep server: /etc/kubernetes/kubelet.conf')).toBe(
    '    server: https://172.30.1.10:6443\n',
  );
  expect(await run(`ssh lb sudo systemctl stop haproxy; sleep 90; ${status}`)).toBe('NotReady\n');
  expect(await run(`ssh lb sudo systemctl start haproxy; sleep 30; ${status}`)).toBe('Ready\n');
});

it('proxies TLS and plain traffic when run in a container', async () => {
  const user = await openRootShell('controlplane');
  const sections = [
    'defaults',
    '  mode http',
    'frontend in',
    '  bind *:8080',
    '  default_backend web',
    'backend web',
    '  server a web:80 check',
    'listen api',
    '  mode tcp',
    '  bind :6443',
    '  server b 172.30.1.2:6443',
  ];
  const container = {
    name: 'lb',
    image: 'haproxy:3.2',
    volumeMounts: [{ name: 'conf', mountPath: '/usr/local/etc/haproxy' }],
  };
  await user.session([
    'kubectl run web --image registry.k8s.io/e2e-test-images/agnhost:2.53 --port 80 --expose -- netexec --http-port 80; kubectl wait --for condition=Ready pod web',
    `printf '${sections.join('\\n')}\\n' > haproxy.cfg; kubectl create configmap lb --from-file haproxy.cfg`,
    `kubectl run lb --image haproxy:3.2 --overrides '${JSON.stringify({ spec: { volumes: [{ name: 'conf', configMap: { name: 'lb' } }], containers: [container] } })}'; kubectl wait --for condition=Ready pod lb; sleep 1`,
    "IP=$(kubectl get pod lb -o jsonpath='{.status.podIP}')",
  ]);
  const asked =
    'curl -s $IP:8080/hostname; echo; curl -s --cacert /etc/kubernetes/pki/ca.crt --resolve kubernetes:6443:$IP https://kubernetes:6443/livez; echo';
  expect(await user.type(`${asked}; kubectl delete pod web --now; curl -s $IP:8080 | head -n 1`)).toMatch(
    /\nweb\nok\npod "web" deleted.*\n<html><body><h1>503 Service Unavailable<\/h1>\n$/,
  );
  const lost = JSON.stringify({
    spec: { volumes: [{ name: 'conf', configMap: { name: 'lost' } }], containers: [{ ...container, name: 'lost' }] },
  });
  expect(
    await user.session([
      `sed -i s/web:/nobody:/ haproxy.cfg; kubectl create configmap lost --from-file haproxy.cfg; kubectl run lost --image haproxy:3.2 --overrides '${lost}'; sleep 8`,
      'kubectl logs lost | grep ALERT',
    ]),
  ).toContain(`
[ALERT]    (1) : config : [/usr/local/etc/haproxy/haproxy.cfg:7] : 'server web/a' : could not resolve address 'nobody'.
[ALERT]    (1) : config : Failed to initialize server(s) addr.
`);
});
