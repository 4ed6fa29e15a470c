// Commands of the built-in solutions on a host with the wrong role, with the whole answer of `why`.
import { expect, it } from 'vitest';
import { findHostMismatch } from '#cluster/hostRoles.ts';
import type { Cluster } from '#cluster/index.ts';
import { commandInShell, commandOnHost, copyCluster, traceCommand } from '#practice/diagnosis/why/context.ts';
import { askWhy, newSandbox, runSetup } from './sandbox.ts';

const sandbox = newSandbox();
const typeOn = (host: string, line: string) => commandInShell({ host, user: 'candidate', cwd: '/tmp' }, line);

it.each([
  ['base', 'sudo journalctl -u kubelet | tail'],
  ['base', 'sudo crictl ps'],
  ['base', 'sudo cat /var/lib/kubelet/config.yaml'],
  ['base', 'sudo kubeadm upgrade plan'],
  ['base', 'sudo vi /var/lib/kubelet/config.yaml'],
  ['base', 'ps aux | grep kubelet'],
  ['node01', 'sudo kubeadm certs renew all'],
  ['node01', 'sudo kubeadm token create --print-join-command'],
  ['node01', 'sudo crictl ps -a --name kube-apiserver'],
  ['node01', 'sudo ls /etc/kubernetes/pki/etcd'],
  ['node01', 'sudo etcdctl snapshot save /tmp/etcd.db'],
])('names the login for a command on %s: %s', (host, line) => {
  expect(askWhy(sandbox, '', { command: typeOn(host, line), isLatest: true })).toMatchSnapshot();
});

it('names only the host of the task', () => {
  const cluster = copyCluster(sandbox.state);
  cluster.state.examTask = { host: 'node02', otherTasks: {} };
  const command = typeOn('base', 'systemctl status kubelet');
  expect(askWhy(cluster, '', { command, isLatest: true })).toMatchSnapshot();
});

it.each([
  ['base', 'ssh node01 sudo systemctl restart kubelet'],
  ['base', 'systemctl status ssh; cat /etc/missing'],
  ['base', 'echo kubelet | grep kubelet'],
  ['controlplane', 'sudo kubeadm join 172.30.1.2:6443'],
  ['node01', 'sudo kubeadm upgrade node'],
  ['node01', 'sudo kubeadm certs renew --help'],
  ['node01', 'sudo crictl ps | grep -v etcd'],
  ['node01', 'sudo rm /var/lib/kubelet/config.yaml; sudo cat /var/lib/kubelet/config.yaml'],
  ['controlplane', 'sudo rm /etc/kubernetes/admin.conf; sudo kubeadm upgrade plan'],
])('accepts a command on %s: %s', (host, line) => {
  const cluster = copyCluster(sandbox.state);
  const trace = traceCommand(cluster, typeOn(host, line));
  expect(findHostMismatch(cluster.state, trace)?.needed).toBeUndefined();
});

const horn = '/etc/kubernetes/horn.yaml';

/** Only the task's host, node02, has the file. */
function openTask(setup = ''): Cluster {
  const cluster = copyCluster(sandbox.state);
  runSetup(cluster, `ssh node02 sudo touch ${horn}\n${setup}`);
  cluster.state.attempt = { id: 1, place: '', host: 'node02' };
  return cluster;
}

it.each([
  ['controlplane', `sudo cat ${horn}`],
  ['node01', 'cd /etc/kubernetes; cat horn.yaml'],
  ['node01', `sudo nano ${horn}`],
  ['base', `ssh controlplane sudo ls ${horn}`],
])("names the task's host for its file on %s: %s", (host, line) => {
  expect(askWhy(openTask(), '', { command: typeOn(host, line), isLatest: true })).toMatchSnapshot();
});

it.each([
  ['node01', 'sudo rm /var/lib/kubelet/config.yaml; sudo cat /var/lib/kubelet/config.yaml'],
  ['node01', `grep -qs a ${horn}`],
  ['controlplane', 'cat /etc/kubernetes/missing.yaml'],
  ['node02', 'sudo vi /etc/kubernetes/new.yaml'],
])('accepts a missing file in a task, on %s: %s', (host, line) => {
  const cluster = openTask();
  const trace = traceCommand(cluster, typeOn(host, line));
  expect(findHostMismatch(cluster.state, trace)?.needed).toBeUndefined();
});

it.each([
  ['was reset', 'ssh node01 sudo kubeadm reset -f; sleep 10'],
  ['has no Node', 'kubectl delete node node01'],
])('names the host that %s after kubeadm join on the control plane node', (_, setup) => {
  const command = typeOn('controlplane', 'sudo $(sudo kubeadm token create --print-join-command)');
  expect(askWhy(openTask(setup), '', { command, isLatest: true })).toMatchSnapshot();
});

it('shows no trace of a node on the base host', () => {
  const line = 'sudo journalctl -u kubelet -u containerd; which kubeadm kubelet crictl ctr containerd kubectl';
  expect(traceCommand(copyCluster(sandbox.state), commandOnHost('base', line)).output).toBe(
    '-- No entries --\n/usr/bin/kubectl\n',
  );
});
