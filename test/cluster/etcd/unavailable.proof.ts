// Tests an API server without etcd, as seen by clients, the runtime and the journal, until etcd returns.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const newest = (state: string): string => `$(crictl ps -aq --state ${state} --name kube-apiserver | head -n 1)`;

async function expectScreens(...lines: readonly (readonly [line: string, screen: string])[]): Promise<void> {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  for (const line of ['ssh controlplane', 'sudo -i']) await user.type(line);
  for (const [line, screen] of lines) expect(await user.type(line)).toBe(`root@controlplane:~# ${line}\n${screen}`);
}

const manifests = '/etc/kubernetes/manifests';
const refused = (port: number): string => `dial tcp 127.0.0.1:${port}: connect: connection refused\n`;

it('keeps running until its liveness probe fails, then cannot start again', () =>
  expectScreens(
    [`mv ${manifests}/etcd.yaml /root; sleep 30`, ''],
    ['curl -sk https://127.0.0.1:6443/livez | grep -v "^.+"', '[-]etcd failed: reason withheld\nlivez check failed\n'],
    [
      'kubectl get pods --request-timeout=5s; date +%T',
      'Unable to connect to the server: net/http: request canceled (Client.Timeout exceeded while awaiting headers)\n10:00:35\n',
    ],
    [
      "kubectl get cm --request-timeout=1s -v=0 2>&1 | cut -d: -f1; kubectl get --raw '/api/v1/nodes?resourceVersion=0' | jq -M '.items | length'",
      'Unable to connect to the server\n3\n',
    ],
    [
      'kubectl create cm a; date +%T',
      'error: failed to create configmap: Timeout: request did not complete within requested timeout - context deadline exceeded\n10:01:10\n',
    ],
    [`sleep 30; crictl inspect ${newest('Exited')} | jq -Mr '.status | .exitCode, .reason'`, '1\nError\n'],
    [`crictl logs ${newest('Exited')} 2>&1 | grep -o 'dial tcp.*refused' | sort -u`, refused(2379)],
    [
      `crictl logs ${newest('Exited')} 2>&1 | tail -n 1 | cut -d] -f2`,
      ' "command failed" err="context deadline exceeded"\n',
    ],
    [
      `journalctl -u kubelet -o cat | grep -o 'back-off 10s restarting failed container=kube-apiserver'`,
      'back-off 10s restarting failed container=kube-apiserver\n',
    ],
    [
      `mv /root/etcd.yaml ${manifests}; sleep 60; kubectl get pods -n kube-system -l tier=control-plane --no-headers | awk '{print $2}' | sort -u`,
      '1/1\n',
    ],
  ));

it('uses the etcd address and CA from its flags', () =>
  expectScreens(
    [
      `sed -i 's/127.0.0.1:2379/127.0.0.1:2389/' ${manifests}/kube-apiserver.yaml; sleep 5; kubectl get --raw /livez; date +%T`,
      'Unable to connect to the server: net/http: TLS handshake timeout\n10:00:15\n',
    ],
    [`sleep 10; crictl logs ${newest('Exited')} 2>&1 | grep -o 'dial tcp.*refused' | sort -u`, refused(2389)],
    [
      `sed -i 's/127.0.0.1:2389/127.0.0.1:2379/; s#etcd-cafile=.*#etcd-cafile=/etc/kubernetes/pki/ca.crt#' ${manifests}/kube-apiserver.yaml; sleep 25`,
      '',
    ],
    [
      `crictl logs ${newest('Exited')} 2>&1 | grep -o 'tls: .*authority' | sort -u`,
      'tls: failed to verify certificate: x509: certificate signed by unknown authority\n',
    ],
    [
      `sed -i 's#etcd-cafile=.*#etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt#' ${manifests}/kube-apiserver.yaml; sleep 5; kubectl get --raw /livez`,
      'ok',
    ],
  ));

it.each([
  ['apiserver-etcd-client', 'remote error: tls: expired certificate'],
  ['etcd-server', 'tls: failed to verify certificate: x509: certificate has expired'],
])('keeps its connection when %s expires, but cannot connect after a restart', (name, error) => {
  const restart = `mv ${manifests}/kube-apiserver.yaml /root; sleep 30; mv /root/kube-apiserver.yaml ${manifests}; sleep 30`;
  const renew = `kubeadm certs renew ${name}`;
  return expectScreens(
    [
      "echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, certificateValidityPeriod: 5m}' > short.yaml",
      '',
    ],
    [`${renew} --config short.yaml > /dev/null 2>&1; ${restart}`, ''],
    ['sleep 400; kubectl get --raw /livez', 'ok'],
    [`${restart}; crictl logs ${newest('Exited')} 2>&1 | grep -o '${error}' | sort -u`, `${error}\n`],
    [
      `sed -i s/5m/1h/ short.yaml; ${renew} --config short.yaml > /dev/null 2>&1; ${restart}; kubectl get --raw /livez`,
      'ok',
    ],
  );
});
