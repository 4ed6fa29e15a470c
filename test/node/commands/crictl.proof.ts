// Tests a host's container runtime through crictl.
import { expect, it } from 'vitest';
import { discoveryFailureLog } from '../../clients/kubectl/discoveryErrors.ts';
import { expectMasked } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const rootOn = async (machine: string): Promise<TerminalDriver> => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  await user.type(`ssh ${machine}`);
  await user.type('sudo -i');
  return user;
};

const session = async (user: TerminalDriver, lines: readonly string[]): Promise<string> =>
  (await user.session(lines)).replace(/ +\n/g, '\n');

it('a stopped container and a removed Pod sandbox are recreated', async () => {
  const ps = "crictl ps -a | awk 'NR > 1 {print $(NF-5), $(NF-4), $(NF-3)}'";
  const pods = "crictl pods | awk 'NR > 1 {print $(NF-4), $(NF-1)}'";
  expectMasked(
    await session(await rootOn('node01'), [
      'crictl ps',
      'crictl stop $(crictl ps -q) | wc -l',
      ps,
      'sleep 3',
      ps,
      'crictl rm $(crictl ps -q) 2>&1 | cut -d" " -f3-4,6-',
      'crictl stopp $(crictl pods -q) | cut -c1-15',
      pods,
      'sleep 3',
      pods,
      'crictl rmp -f $(crictl pods -q) | wc -l',
      'sleep 3',
      pods,
    ]),
  ).toBe(`root@node01:~# crictl ps
CONTAINER           IMAGE               CREATED             STATE               NAME                ATTEMPT             POD ID              POD                 NAMESPACE
<id1>  <id2>  About an hour ago  Running  kube-proxy  0  <id3>  kube-proxy-<suffix1>  kube-system
root@node01:~# crictl stop $(crictl ps -q) | wc -l
1
root@node01:~# ${ps}
Exited kube-proxy 0
root@node01:~# sleep 3
root@node01:~# ${ps}
Running kube-proxy 1
Exited kube-proxy 0
root@node01:~# crictl rm $(crictl ps -q) 2>&1 | cut -d" " -f3-4,6-
msg="container \\"<id4>\\" running, please stop it first"
root@node01:~# crictl stopp $(crictl pods -q) | cut -c1-15
Stopped sandbox
root@node01:~# ${pods}
NotReady 0
root@node01:~# sleep 3
root@node01:~# ${pods}
Ready 1
NotReady 0
root@node01:~# crictl rmp -f $(crictl pods -q) | wc -l
3
root@node01:~# sleep 3
root@node01:~# ${pods}
Ready 0
`);
});

it('works while the API server is down', async () => {
  const user = await rootOn('controlplane');
  expectMasked(
    await session(user, [
      'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root',
      'sleep 5',
      'kubectl get nodes',
      "crictl ps --name 'api|etcd'",
      'crictl logs $(crictl ps -q --name etcd) 2>&1 | head -n 1 | jq -r .level',
      'crictl inspect -o go-template --template "{{.status.metadata.name | upper}} {{.status.state}}" $(crictl ps -q --name etcd)',
    ]),
  ).toBe(`root@controlplane:~# mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
root@controlplane:~# sleep 5
root@controlplane:~# kubectl get nodes
${discoveryFailureLog('https://172.30.1.2:6443', Date.parse('2026-03-02T10:00:05Z'))}The connection to the server 172.30.1.2:6443 was refused - did you specify the right host or port?
root@controlplane:~# crictl ps --name 'api|etcd'
CONTAINER           IMAGE               CREATED             STATE               NAME                ATTEMPT             POD ID              POD                 NAMESPACE
<id1>  <id2>  About an hour ago  Running  etcd  0  <id3>  etcd-controlplane  kube-system
root@controlplane:~# crictl logs $(crictl ps -q --name etcd) 2>&1 | head -n 1 | jq -r .level
warn
root@controlplane:~# crictl inspect -o go-template --template "{{.status.metadata.name | upper}} {{.status.state}}" $(crictl ps -q --name etcd)
ETCD CONTAINER_RUNNING
`);
});

it('reads the runtime endpoint from its config file and reports the endpoints it tried', async () => {
  const fields = `sed 's/^time="[^"]*" //'`;
  expect(
    await session(await rootOn('node01'), [
      'crictl config --set timeout=5; crictl config --get timeout',
      'crictl config --set colour=red 2>&1 | cut -d" " -f2-',
      `crictl -r unix:///run/crio/crio.sock version 2>&1 | ${fields}`,
      'systemctl stop containerd',
      `crictl images 2>&1 | ${fields}`,
      'ctr images ls',
      'systemctl start containerd',
      'mv /etc/crictl.yaml /root',
      `crictl version 2>&1 | ${fields}`,
    ]),
  ).toBe(`root@node01:~# crictl config --set timeout=5; crictl config --get timeout
5
root@node01:~# crictl config --set colour=red 2>&1 | cut -d" " -f2-
level=fatal msg="no configuration option named colour"
root@node01:~# crictl -r unix:///run/crio/crio.sock version 2>&1 | ${fields}
level=fatal msg="validate service connection: validate CRI v1 runtime API for endpoint \\"unix:///run/crio/crio.sock\\": rpc error: code = Unavailable desc = connection error: desc = \\"transport: Error while dialing: dial unix /run/crio/crio.sock: connect: no such file or directory\\""
root@node01:~# systemctl stop containerd
root@node01:~# crictl images 2>&1 | ${fields}
level=fatal msg="validate service connection: validate CRI v1 image API for endpoint \\"unix:///run/containerd/containerd.sock\\": rpc error: code = Unavailable desc = connection error: desc = \\"transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory\\""
root@node01:~# ctr images ls
ctr: cannot access socket /run/containerd/containerd.sock: stat /run/containerd/containerd.sock: no such file or directory
root@node01:~# systemctl start containerd
root@node01:~# mv /etc/crictl.yaml /root
root@node01:~# crictl version 2>&1 | ${fields}
level=warning msg="Config \\"/etc/crictl.yaml\\" does not exist, trying next: \\"/usr/bin/crictl.yaml\\""
level=warning msg="runtime connect using default endpoints: [unix:///run/containerd/containerd.sock unix:///run/crio/crio.sock unix:///var/run/cri-dockerd.sock]. As the default settings are now deprecated, you should set the endpoint instead."
Version:  0.1.0
RuntimeName:  containerd
RuntimeVersion:  v2.2.0
RuntimeApiVersion:  v1
`);
});

it('prints usage for invalid commands', async () => {
  expect(
    await session(await rootOn('node01'), [
      'crictl stopp -f x 2>/dev/null',
      'crictl get pods; echo $?',
      'crictl rmp --help',
      'crictl ps --state gone',
    ]),
  ).toBe(`root@node01:~# crictl stopp -f x 2>/dev/null
Incorrect Usage: flag provided but not defined: -f

NAME:
   crictl stopp - Stop one or more running pods

USAGE:
   crictl stopp [command options] POD-ID [POD-ID...]

COMMANDS:
   help, h  Shows a list of commands or help for one command

OPTIONS:
   --help, -h  show help
root@node01:~# crictl get pods; echo $?
No help topic for 'get'
3
root@node01:~# crictl rmp --help
NAME:
   crictl rmp - Remove one or more pods

USAGE:
   crictl rmp [command options] POD-ID [POD-ID...]

OPTIONS:
   --all, -a    Remove all pods (default: false)
   --force, -f  Force removal of the pod sandbox, disregarding if running (default: false)
   --help, -h   show help
root@node01:~# crictl ps --state gone
2026/03/02 10:00:00 --state should be one of created, running, exited or unknown
`);
});

it('requires root', async () => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  await user.type('ssh node01');
  expect(
    await session(user, ['crictl ps 2>&1 | grep -o "connect: .*d"', 'sudo crictl ps -q | wc -l']),
  ).toBe(`candidate@node01:~$ crictl ps 2>&1 | grep -o "connect: .*d"
connect: permission denied
candidate@node01:~$ sudo crictl ps -q | wc -l
1
`);
});

it('Pods can be created manually when no kubelet removes them', async () => {
  const user = await rootOn('node01');
  const container = `{"metadata": {"name": "busy"}, "image": {"image": "busybox"}, "log_path": "busy.log", "command": ["sh", "-c", "echo hello; sleep 60; echo bye"]}`;
  await session(user, [
    "printf 'metadata: {name: box, namespace: default}\\nlog_directory: /tmp\\n' > pod.yaml",
    `echo '${container}' > container.json`,
    'systemctl stop kubelet',
  ]);
  const names = "crictl ps -a | awk 'NR > 1 {print $(NF-5), $(NF-4)}'";
  expect(
    await session(user, [
      'crictl create $(crictl runp pod.yaml) container.json pod.yaml 2>&1 | grep -o "code = [A-Za-z]*"',
      'crictl pull busybox | cut -c1-20',
      'crictl create $(crictl pods --name box -q) container.json pod.yaml | wc -l',
      names,
      'crictl start $(crictl ps -aq --name busy) | wc -l',
      'crictl logs -f $(crictl ps -q --name busy)',
      names,
      'systemctl start kubelet; sleep 3',
      names,
    ]),
  ).toBe(`root@node01:~# crictl create $(crictl runp pod.yaml) container.json pod.yaml 2>&1 | grep -o "code = [A-Za-z]*"
code = NotFound
root@node01:~# crictl pull busybox | cut -c1-20
Image is up to date
root@node01:~# crictl create $(crictl pods --name box -q) container.json pod.yaml | wc -l
1
root@node01:~# ${names}
Created busy
Running kube-proxy
root@node01:~# crictl start $(crictl ps -aq --name busy) | wc -l
1
root@node01:~# crictl logs -f $(crictl ps -q --name busy)
hello
bye
root@node01:~# ${names}
Exited busy
Running kube-proxy
root@node01:~# systemctl start kubelet; sleep 3
root@node01:~# ${names}
Running kube-proxy
`);
});
