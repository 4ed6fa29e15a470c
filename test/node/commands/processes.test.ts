// Tests a host's process list and the effects of killing processes.
import { expect, it } from 'vitest';
import type { ClusterState } from '#cluster/index.ts';
import { type HostState, processesOf } from '#linux/host/index.ts';
import { discoveryFailureLog } from '../../clients/kubectl/discoveryErrors.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const rootOn = async (node: string): Promise<TerminalDriver> => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.session([`ssh ${node}`, 'sudo -i']);
  return user;
};

it('lists all processes on a worker', async () => {
  const user = await rootOn('node01');
  expect(
    await user.session([
      'ps -o user,pid,ppid,comm -p 1',
      'ps -eo user=,comm= > list; sort -u list',
      'ps -o comm= -p $(ps -o ppid= -p $(pgrep -x coredns))',
      'ps',
    ]),
  ).toBe(`root@node01:~# ps -o user,pid,ppid,comm -p 1
USER         PID    PPID COMMAND
root           1       0 systemd
root@node01:~# ps -eo user=,comm= > list; sort -u list
65532    coredns
65535    pause
candida+ metrics-server
root     bash
root     containerd
root     containerd-shim
root     cron
root     flanneld
root     kube-proxy
root     kubelet
root     netpol
root     ps
root     sshd
root     systemd
root     systemd-journal
root     systemd-resolve
root@node01:~# ps -o comm= -p $(ps -o ppid= -p $(pgrep -x coredns))
containerd-shim
root@node01:~# ps
    PID TTY          TIME CMD
   3999 pts/0    00:00:00 bash
   4000 pts/0    00:00:00 ps
`);
});

it('systemd restarts a killed kubelet', async () => {
  const user = await rootOn('node01');
  expect(
    await user.session([
      'pkill -9 -x kubelet; systemctl is-active kubelet',
      'systemctl status kubelet -n 2 --no-pager | sed -n "5p;8p;10,13p"',
      'sleep 11; systemctl is-active kubelet; journalctl -u kubelet -o cat | grep -A1 Scheduled',
      'kill $(pidof kubelet); sleep 11; journalctl -u kubelet -o cat | grep -A1 Deactivated',
    ]),
  ).toBe(`root@node01:~# pkill -9 -x kubelet; systemctl is-active kubelet
activating
root@node01:~# systemctl status kubelet -n 2 --no-pager | sed -n "5p;8p;10,13p"
     Active: activating (auto-restart) (Result: signal) since Mon 2026-03-02 10:00:00 UTC; now
   Main PID: 128 (code=killed, signal=KILL)

Mar 02 10:00:00 node01 systemd[1]: kubelet.service: Main process exited, code=killed, status=9/KILL
Mar 02 10:00:00 node01 systemd[1]: kubelet.service: Failed with result 'signal'.
root@node01:~# sleep 11; systemctl is-active kubelet; journalctl -u kubelet -o cat | grep -A1 Scheduled
active
kubelet.service: Scheduled restart job, restart counter is at 1.
Started kubelet.service - kubelet: The Kubernetes Node Agent.
root@node01:~# kill $(pidof kubelet); sleep 11; journalctl -u kubelet -o cat | grep -A1 Deactivated
kubelet.service: Deactivated successfully.
kubelet.service: Scheduled restart job, restart counter is at 2.
`);
});

it('the kubelet restarts a container whose process is killed', async () => {
  const user = await rootOn('controlplane');
  expect(
    await user.session([
      'pkill -9 -x kube-apiserver; kubectl get nodes; sleep 10',
      'kubectl get pod -n kube-system kube-apiserver-controlplane',
      `kubectl get pod -n kube-system kube-apiserver-controlplane -o jsonpath='{.status.containerStatuses[0].lastState.terminated.exitCode}{"\\n"}'`,
      'kill 1; kill 99999; su candidate -c "kill $(pidof etcd)" 2>&1 | sed s/$(pidof etcd)/PID/',
    ]),
  ).toBe(`root@controlplane:~# pkill -9 -x kube-apiserver; kubectl get nodes; sleep 10
${discoveryFailureLog('https://172.30.1.2:6443', Date.parse('2026-03-02T10:00:00Z'))}The connection to the server 172.30.1.2:6443 was refused - did you specify the right host or port?
root@controlplane:~# kubectl get pod -n kube-system kube-apiserver-controlplane
NAME                          READY   STATUS    RESTARTS      AGE
kube-apiserver-controlplane   0/1     Running   1 (10s ago)   75m
root@controlplane:~# kubectl get pod -n kube-system kube-apiserver-controlplane -o jsonpath='{.status.containerStatuses[0].lastState.terminated.exitCode}{"\\n"}'
137
root@controlplane:~# kill 1; kill 99999; su candidate -c "kill $(pidof etcd)" 2>&1 | sed s/$(pidof etcd)/PID/
-bash: kill: (99999) - No such process
bash: line 1: kill: (PID) - Operation not permitted
`);
});

/** Returns the host as an older version saved it, without PIDs. */
function withoutPids(host: HostState): HostState {
  const copy = structuredClone(host);
  delete copy.lastPid;
  for (const unit of Object.values(copy.units)) delete unit.pid;
  for (const { sandbox, containers } of Object.values(copy.pods)) {
    delete sandbox?.pid;
    for (const { run } of Object.values(containers)) delete run?.pid;
  }
  return copy;
}

const machinesOf = ({ base, hosts }: ClusterState): HostState[] =>
  [base, ...hosts].flatMap((host) => [host, withoutPids(host)]);

it.each(['standard', 'plain'] as const)('every process has a unique PID and a running parent: %s', (profile) => {
  const state = initialClusterState(profile);
  for (const host of machinesOf(state)) {
    const processes = processesOf(host, state.sim.now);
    const pids = processes.map(({ pid }) => pid);
    expect(new Set(pids).size).toBe(pids.length);
    for (const { ppid } of processes) expect([0, ...pids]).toContain(ppid);
  }
});
