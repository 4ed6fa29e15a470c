// Tests systemctl and journalctl on hosts, and their effect on the node.
import { expect, it } from 'vitest';
import { expectMasked } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';
import { version } from '../../versions.ts';

const onNode = async (): Promise<TerminalDriver> => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh node01');
  return user;
};

it('stops, disables and restarts the kubelet', async () => {
  const fractions = [/(?<=:\d\d\.)\d{6}/g];
  const user = await onNode();
  const status = 'systemctl status kubelet -n 3 --no-pager | cut -c 1-100; echo ${PIPESTATUS[0]}';
  expectMasked(
    await user.session([
      status,
      'systemctl stop kubelet; echo $?',
      'sudo systemctl disable --now kubelet; echo $?',
      'sleep 5',
      status,
      'systemctl is-active kubelet; echo $?',
      'systemctl is-enabled kubelet; echo $?',
    ]),
    ...fractions,
  ).toBe(`candidate@node01:~$ ${status}
● kubelet.service - kubelet: The Kubernetes Node Agent
     Loaded: loaded (/usr/lib/systemd/system/kubelet.service; enabled; preset: enabled)
    Drop-In: /usr/lib/systemd/system/kubelet.service.d
             └─10-kubeadm.conf
     Active: active (running) since Mon 2026-03-02 08:43:30 UTC; 1h 16min ago
       Docs: https://kubernetes.io/docs/
   Main PID: 128 (kubelet)
      Tasks: 12 (limit: 4556)
     Memory: 38.6M (peak: 40.1M)
        CPU: 1min 22.620s
     CGroup: /system.slice/kubelet.service
             └─128 /usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --

Mar 02 08:45:00 node01 kubelet[128]: I0302 08:45:00.<n>     128 status_manager.go:277] "Starting 
Mar 02 08:45:00 node01 kubelet[128]: I0302 08:45:00.<n>     128 kubelet.go:2637] "Starting kubele
Mar 02 08:45:00 node01 kubelet[128]: E0302 08:45:00.<n>     128 kubelet.go:2661] "Skipping pod sy
0
candidate@node01:~$ systemctl stop kubelet; echo $?
Failed to stop kubelet.service: Interactive authentication required.
See system logs and 'systemctl status kubelet.service' for details.
1
candidate@node01:~$ sudo systemctl disable --now kubelet; echo $?
Removed "/etc/systemd/system/multi-user.target.wants/kubelet.service".
0
candidate@node01:~$ sleep 5
candidate@node01:~$ ${status}
○ kubelet.service - kubelet: The Kubernetes Node Agent
     Loaded: loaded (/usr/lib/systemd/system/kubelet.service; disabled; preset: enabled)
    Drop-In: /usr/lib/systemd/system/kubelet.service.d
             └─10-kubeadm.conf
     Active: inactive (dead) since Mon 2026-03-02 10:00:00 UTC; 5s ago
   Duration: 1h 16min 30s
       Docs: https://kubernetes.io/docs/
    Process: 128 ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_K
   Main PID: 128 (code=exited, status=0/SUCCESS)
        CPU: 1min 22.620s

Mar 02 10:00:00 node01 systemd[1]: Stopping kubelet.service - kubelet: The Kubernetes Node Agent...
Mar 02 10:00:00 node01 systemd[1]: kubelet.service: Deactivated successfully.
Mar 02 10:00:00 node01 systemd[1]: Stopped kubelet.service - kubelet: The Kubernetes Node Agent.
3
candidate@node01:~$ systemctl is-active kubelet; echo $?
inactive
3
candidate@node01:~$ systemctl is-enabled kubelet; echo $?
disabled
1
`);
  const ready = "kubectl get node node01 --no-headers | awk '{print $2}'";
  expect(
    await user.session([
      'exit',
      'sleep 40',
      ready,
      'sleep 10',
      ready,
      'ssh node01 sudo systemctl enable --now kubelet',
      'sleep 1',
      ready,
    ]),
  ).toBe(`candidate@node01:~$ exit
logout
Connection to node01 closed.
candidate@base:~$ sleep 40
candidate@base:~$ ${ready}
Ready
candidate@base:~$ sleep 10
candidate@base:~$ ${ready}
NotReady
candidate@base:~$ ssh node01 sudo systemctl enable --now kubelet
Created symlink /etc/systemd/system/multi-user.target.wants/kubelet.service → /usr/lib/systemd/system/kubelet.service.
candidate@base:~$ sleep 1
candidate@base:~$ ${ready}
Ready
`);
});

it('the kubelet cannot start while the runtime is masked', async () => {
  const user = await onNode();
  expect(
    await user.session([
      'sudo systemctl mask --now containerd',
      'sudo systemctl start containerd; echo $?',
      'systemctl status containerd | head -3',
      'sudo systemctl restart kubelet; sleep 12',
      'systemctl is-active kubelet',
      'systemctl status kubelet | sed -n "5p;8p"',
      'journalctl -u kubelet -n 4 -o cat --no-pager | cut -c 1-150',
      'sudo systemctl unmask containerd; sudo systemctl start containerd; sleep 10; systemctl is-active kubelet',
    ]),
  ).toBe(`candidate@node01:~$ sudo systemctl mask --now containerd
Created symlink /etc/systemd/system/containerd.service → /dev/null.
candidate@node01:~$ sudo systemctl start containerd; echo $?
Failed to start containerd.service: Unit containerd.service is masked.
1
candidate@node01:~$ systemctl status containerd | head -3
○ containerd.service
     Loaded: masked (Reason: Unit containerd.service is masked.)
     Active: inactive (dead) since Mon 2026-03-02 10:00:00 UTC; now
candidate@node01:~$ sudo systemctl restart kubelet; sleep 12
candidate@node01:~$ systemctl is-active kubelet
activating
candidate@node01:~$ systemctl status kubelet | sed -n "5p;8p"
     Active: activating (auto-restart) (Result: exit-code) since Mon 2026-03-02 10:00:10 UTC; 2s ago
   Main PID: 649 (code=exited, status=1/FAILURE)
candidate@node01:~$ journalctl -u kubelet -n 4 -o cat --no-pager | cut -c 1-150
I0302 10:00:10.000000     649 watchdog_linux.go:137] "Systemd watchdog is not enabled or the interval is invalid, so health checking will not be start
E0302 10:00:10.000000     649 run.go:72] "command failed" err="failed to run Kubelet: validate service connection: validate CRI v1 runtime API for end
kubelet.service: Main process exited, code=exited, status=1/FAILURE
kubelet.service: Failed with result 'exit-code'.
candidate@node01:~$ sudo systemctl unmask containerd; sudo systemctl start containerd; sleep 10; systemctl is-active kubelet
Removed "/etc/systemd/system/containerd.service".
active
`);
});

it.each([
  [
    'a flag that is gone',
    'echo KUBELET_EXTRA_ARGS=--pod-infra-container-image=x | sudo tee /etc/default/kubelet > /dev/null',
    'failed to parse kubelet flag: unknown flag: --pod-infra-container-image',
  ],
  [
    'a wrong type',
    'echo \'maxPods: "many"\' | sudo tee -a /var/lib/kubelet/config.yaml > /dev/null',
    'json: cannot unmarshal string into Go struct field KubeletConfiguration.maxPods of type int32',
  ],
  [
    'no configuration',
    'sudo rm /var/lib/kubelet/config.yaml',
    'open /var/lib/kubelet/config.yaml: no such file or directory',
  ],
  [
    'no client CA',
    'sudo rm /etc/kubernetes/pki/ca.crt',
    'failed to run Kubelet: open /etc/kubernetes/pki/ca.crt: no such file or directory',
  ],
])('the kubelet exits: %s', async (_, breaks, words) => {
  const user = await onNode();
  await user.type(breaks);
  await user.type('sudo systemctl restart kubelet');
  const journal = await user.type('journalctl -u kubelet -n 3 -o cat');
  expect(journal).toContain('run.go:72] "command failed" err=');
  expect(journal.replaceAll('\\"', '"')).toContain(words);
  expect(await user.type('systemctl is-active kubelet')).toContain('\nactivating\n');
});

it('unit file changes take effect after daemon-reload', async () => {
  const user = await onNode();
  const file = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';
  expect(
    await user.session([
      `sudo sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, ${file}`,
      'sudo systemctl restart kubelet',
      'systemctl is-active kubelet',
      'sudo systemctl daemon-reload; sudo systemctl restart kubelet',
      'journalctl -u kubelet -n 4 -o cat',
      'systemctl cat kubelet | tail -2',
    ]),
  ).toBe(`candidate@node01:~$ sudo sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, ${file}
candidate@node01:~$ sudo systemctl restart kubelet
Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. Run 'systemctl daemon-reload' to reload units.
candidate@node01:~$ systemctl is-active kubelet
active
candidate@node01:~$ sudo systemctl daemon-reload; sudo systemctl restart kubelet
candidate@node01:~$ journalctl -u kubelet -n 4 -o cat
kubelet.service: Failed to locate executable /usr/local/bin/kubelet: No such file or directory
kubelet.service: Failed at step EXEC spawning /usr/local/bin/kubelet: No such file or directory
kubelet.service: Main process exited, code=exited, status=203/EXEC
kubelet.service: Failed with result 'exit-code'.
candidate@node01:~$ systemctl cat kubelet | tail -2
ExecStart=
ExecStart=/usr/local/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`);
});

it('reports unknown units and lists units', async () => {
  const user = await onNode();
  expect(
    await user.session([
      'systemctl status foo; echo $?',
      'systemctl is-active foo; echo $?',
      'systemctl is-enabled foo; echo $?',
      'sudo systemctl restart foo; echo $?',
      'sudo systemctl stop foo; echo $?',
      'sudo systemctl enable foo; echo $?',
      'systemctl cat foo; echo $?',
      'systemctl frob',
      'systemctl list-units --type=service',
      'systemctl list-unit-files',
      'journalctl -u foo',
      'journalctl --since tomorrow',
      'journalctl -k -o cat | head -1',
    ]),
  ).toBe(`candidate@node01:~$ systemctl status foo; echo $?
Unit foo.service could not be found.
4
candidate@node01:~$ systemctl is-active foo; echo $?
inactive
4
candidate@node01:~$ systemctl is-enabled foo; echo $?
not-found
4
candidate@node01:~$ sudo systemctl restart foo; echo $?
Failed to restart foo.service: Unit foo.service not found.
5
candidate@node01:~$ sudo systemctl stop foo; echo $?
Failed to stop foo.service: Unit foo.service not loaded.
5
candidate@node01:~$ sudo systemctl enable foo; echo $?
Failed to enable unit: Unit file foo.service does not exist.
1
candidate@node01:~$ systemctl cat foo; echo $?
No files found for foo.service.
1
candidate@node01:~$ systemctl frob
Unknown command verb frob.
candidate@node01:~$ systemctl list-units --type=service
  UNIT                     LOAD   ACTIVE SUB     DESCRIPTION
  containerd.service       loaded active running containerd container runtime
  cron.service             loaded active running Regular background program processing daemon
  kubelet.service          loaded active running kubelet: The Kubernetes Node Agent
  ssh.service              loaded active running OpenBSD Secure Shell server
  systemd-journald.service loaded active running Journal Service
  systemd-resolved.service loaded active running Network Name Resolution

LOAD   = Reflects whether the unit definition was properly loaded.
ACTIVE = The high-level unit activation state, i.e. generalization of SUB.
SUB    = The low-level unit activation state, values depend on unit type.
6 loaded units listed. Pass --all to see loaded but inactive units, too.
To show all installed unit files use 'systemctl list-unit-files'.
candidate@node01:~$ systemctl list-unit-files
UNIT FILE                STATE   PRESET
containerd.service       enabled enabled
cron.service             enabled enabled
kubelet.service          enabled enabled
ssh.service              enabled enabled
systemd-journald.service static  -
systemd-resolved.service enabled enabled

6 unit files listed.
candidate@node01:~$ journalctl -u foo
-- No entries --
candidate@node01:~$ journalctl --since tomorrow
-- No entries --
candidate@node01:~$ journalctl -k -o cat | head -1
Linux version 6.1.0-37-amd64 (debian-kernel@lists.debian.org) #1 SMP PREEMPT_DYNAMIC Debian 6.1.140-1 (2025-05-22)
`);
});

it('a deleted Node returns when its kubelet restarts', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const lines = [
    'kubectl delete node node02',
    'sleep 60',
    'kubectl get nodes',
    'ssh node02 sudo systemctl restart kubelet',
    'sleep 20',
    'kubectl get nodes node02',
  ];
  expect(await user.session(lines)).toBe(`candidate@base:~$ kubectl delete node node02
node "node02" deleted
candidate@base:~$ sleep 60
candidate@base:~$ kubectl get nodes
NAME           STATUS   ROLES           AGE   VERSION
controlplane   Ready    control-plane   76m   v${version}
node01         Ready    <none>          76m   v${version}
candidate@base:~$ ssh node02 sudo systemctl restart kubelet
candidate@base:~$ sleep 20
candidate@base:~$ kubectl get nodes node02
NAME     STATUS   ROLES    AGE   VERSION
node02   Ready    <none>   20s   v${version}
`);
});

it('a kubelet cannot reach the API server if its kubeconfig has the wrong port', async () => {
  const user = await onNode();
  const node = "kubectl get node node01 --no-headers | awk '{print $2}'";
  const port = (from: number, to: number): string =>
    `ssh node01 "sudo sed -i s/:${from}/:${to}/ /etc/kubernetes/kubelet.conf; sudo systemctl restart kubelet"`;
  expect(
    await user.session([
      'exit',
      port(6443, 6553),
      `sleep 20; ${node}`,
      `sleep 40; ${node}`,
      'ssh node01 "systemctl is-active kubelet; journalctl -u kubelet | grep -o \'dial tcp [^\\\\]*\' | sort -u"',
      port(6553, 6443),
      `sleep 5; ${node}`,
    ]),
  ).toBe(`candidate@node01:~$ exit
logout
Connection to node01 closed.
candidate@base:~$ ssh node01 "sudo sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf; sudo systemctl restart kubelet"
candidate@base:~$ sleep 20; kubectl get node node01 --no-headers | awk '{print $2}'
Ready
candidate@base:~$ sleep 40; kubectl get node node01 --no-headers | awk '{print $2}'
NotReady
candidate@base:~$ ssh node01 "systemctl is-active kubelet; journalctl -u kubelet | grep -o 'dial tcp [^\\\\]*' | sort -u"
active
dial tcp 172.30.1.2:6553: connect: connection refused" interval="7s"
dial tcp 172.30.1.2:6553: connect: connection refused" node="node01"
candidate@base:~$ ssh node01 "sudo sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf; sudo systemctl restart kubelet"
candidate@base:~$ sleep 5; kubectl get node node01 --no-headers | awk '{print $2}'
Ready
`);
});

it('vacuums no journal, because none is archived', async () => {
  const user = await onNode();
  const line = "sudo journalctl --vacuum-size 100M 2>&1 | sed -E 's/[0-9a-f]{32}/ID/'; journalctl --vacuum-size=lots";
  expect(await user.session([line])).toBe(`candidate@node01:~$ ${line}
Vacuuming done, freed 0B of archived journals from /var/log/journal.
Vacuuming done, freed 0B of archived journals from /run/log/journal.
Vacuuming done, freed 0B of archived journals from /var/log/journal/ID.
Failed to parse vacuum size: lots
`);
});

it('reports the overall system state', async () => {
  const user = await onNode();
  expect(
    await user.session([
      'systemctl --failed; systemctl is-system-running',
      "printf '[Service]\\nRestart=no\\n' | sudo tee /usr/lib/systemd/system/kubelet.service.d/no.conf > /dev/null",
      'echo KUBELET_KUBEADM_ARGS=--nope | sudo tee /var/lib/kubelet/kubeadm-flags.env > /dev/null',
      'sudo systemctl daemon-reload; sudo systemctl restart kubelet; sleep 1',
      'systemctl --failed; systemctl is-system-running',
      'systemctl status | grep -v Since: | head -n 10',
      'journalctl --list-boots | cut -c 1-4,37-; journalctl --disk-usage',
    ]),
  ).toBe(`candidate@node01:~$ systemctl --failed; systemctl is-system-running
  UNIT LOAD ACTIVE SUB DESCRIPTION
0 loaded units listed.
running
candidate@node01:~$ printf '[Service]\\nRestart=no\\n' | sudo tee /usr/lib/systemd/system/kubelet.service.d/no.conf > /dev/null
candidate@node01:~$ echo KUBELET_KUBEADM_ARGS=--nope | sudo tee /var/lib/kubelet/kubeadm-flags.env > /dev/null
candidate@node01:~$ sudo systemctl daemon-reload; sudo systemctl restart kubelet; sleep 1
candidate@node01:~$ systemctl --failed; systemctl is-system-running
  UNIT            LOAD   ACTIVE SUB    DESCRIPTION
● kubelet.service loaded failed failed kubelet: The Kubernetes Node Agent

LOAD   = Reflects whether the unit definition was properly loaded.
ACTIVE = The high-level unit activation state, i.e. generalization of SUB.
SUB    = The low-level unit activation state, values depend on unit type.
1 loaded units listed.
degraded
candidate@node01:~$ systemctl status | grep -v Since: | head -n 10
● node01
    State: degraded
    Units: 6 loaded (incl. loaded aliases)
     Jobs: 0 queued
   Failed: 1 units
  systemd: 252.38-1~deb12u1
   CGroup: /
           ├─init.scope
           │ └─1 /sbin/init
           ├─kubepods.slice
candidate@node01:~$ journalctl --list-boots | cut -c 1-4,37-; journalctl --disk-usage
IDX  FIRST ENTRY                 LAST ENTRY
  0  Mon 2026-03-02 08:43:30 UTC Mon 2026-03-02 10:00:00 UTC
Archived and active journals take up 8.0M in the file system.
`);
});

it('restarts a service with a missing executable as configured, until the start limit is hit', async () => {
  const user = await onNode();
  const unit =
    '[Service]\\nExecStart=/opt/lamp.sh\\nRestart=on-failure\\nRestartSec=1\\n\\n[Unit]\\nDescription=Lamp\\nStartLimitBurst=2\\n';
  expect(
    await user.session([
      `printf "${unit}" | sudo tee /etc/systemd/system/lamp.service > /dev/null`,
      'sudo systemctl start lamp; echo $?',
      'systemctl status lamp -n 0',
      'sleep 3; systemctl is-active lamp',
      'journalctl -u lamp -o cat',
      'echo "sleep 1d" | sudo tee /opt/lamp.sh; sudo systemctl reset-failed lamp; sudo systemctl start lamp; journalctl -u lamp -n 3 -o cat | head -1',
      "sudo chmod +x /opt/lamp.sh; sudo sed -i '1i #!/bin/sh' /opt/lamp.sh; sudo systemctl start lamp; systemctl is-active lamp",
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@node01:~$ printf "[Service]\\nExecStart=/opt/lamp.sh\\nRestart=on-failure\\nRestartSec=1\\n\\n[Unit]\\nDescription=Lamp\\nStartLimitBurst=2\\n" | sudo tee /etc/systemd/system/lamp.service > /dev/null
    candidate@node01:~$ sudo systemctl start lamp; echo $?
    0
    candidate@node01:~$ systemctl status lamp -n 0
    ● lamp.service - Lamp
         Loaded: loaded (/etc/systemd/system/lamp.service; static)
         Active: activating (auto-restart) (Result: exit-code) since Mon 2026-03-02 10:00:00 UTC; now
        Process: 640 ExecStart=/opt/lamp.sh (code=exited, status=203/EXEC)
       Main PID: 640 (code=exited, status=203/EXEC)
            CPU: 20ms
    candidate@node01:~$ sleep 3; systemctl is-active lamp
    failed
    candidate@node01:~$ journalctl -u lamp -o cat
    Started lamp.service - Lamp.
    lamp.service: Failed to locate executable /opt/lamp.sh: No such file or directory
    lamp.service: Failed at step EXEC spawning /opt/lamp.sh: No such file or directory
    lamp.service: Main process exited, code=exited, status=203/EXEC
    lamp.service: Failed with result 'exit-code'.
    lamp.service: Scheduled restart job, restart counter is at 1.
    Started lamp.service - Lamp.
    lamp.service: Failed to locate executable /opt/lamp.sh: No such file or directory
    lamp.service: Failed at step EXEC spawning /opt/lamp.sh: No such file or directory
    lamp.service: Main process exited, code=exited, status=203/EXEC
    lamp.service: Failed with result 'exit-code'.
    lamp.service: Scheduled restart job, restart counter is at 2.
    lamp.service: Start request repeated too quickly.
    lamp.service: Failed with result 'exit-code'.
    Failed to start lamp.service - Lamp.
    candidate@node01:~$ echo "sleep 1d" | sudo tee /opt/lamp.sh; sudo systemctl reset-failed lamp; sudo systemctl start lamp; journalctl -u lamp -n 3 -o cat | head -1
    sleep 1d
    lamp.service: Failed at step EXEC spawning /opt/lamp.sh: Permission denied
    candidate@node01:~$ sudo chmod +x /opt/lamp.sh; sudo sed -i '1i #!/bin/sh' /opt/lamp.sh; sudo systemctl start lamp; systemctl is-active lamp
    active
    "
  `);
});

it("edits a drop-in and shows the unit's effective settings", async () => {
  const user = new TerminalDriver(initialClusterState('standard'), undefined, (text) =>
    text.replace('contents of the file\n', '$&[Service]\nRestartSec=3\n'),
  );
  await user.type('ssh node01');
  expect(
    await user.session([
      'systemctl edit kubelet',
      'sudo systemctl edit kubelet',
      'systemctl cat kubelet | tail -3',
      'systemctl show kubelet -p RestartUSec -p NeedDaemonReload',
      'sudo EDITOR=true systemctl edit cron',
      'sudo systemctl edit lamp',
      'systemctl list-dependencies kubelet',
      'systemctl list-dependencies --reverse kubelet',
      'systemctl list-timers',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@node01:~$ systemctl edit kubelet
    Failed to create directories for "/etc/systemd/system/kubelet.service.d/override.conf": Permission denied
    candidate@node01:~$ sudo systemctl edit kubelet
    candidate@node01:~$ systemctl cat kubelet | tail -3
    # /etc/systemd/system/kubelet.service.d/override.conf
    [Service]
    RestartSec=3
    candidate@node01:~$ systemctl show kubelet -p RestartUSec -p NeedDaemonReload
    RestartUSec=3s
    NeedDaemonReload=no
    candidate@node01:~$ sudo EDITOR=true systemctl edit cron
    Editing "/etc/systemd/system/cron.service.d/override.conf" canceled: temporary file is empty.
    candidate@node01:~$ sudo systemctl edit lamp
    No files found for lamp.service.
    Run 'systemctl edit --force --full lamp.service' to create a new unit.
    candidate@node01:~$ systemctl list-dependencies kubelet
    kubelet.service
    ● ├─system.slice
    ● ├─network-online.target
    ● └─sysinit.target
    ●   └─systemd-journald.service
    candidate@node01:~$ systemctl list-dependencies --reverse kubelet
    kubelet.service
    ● └─multi-user.target
    ●   └─graphical.target
    candidate@node01:~$ systemctl list-timers
    NEXT LEFT LAST PASSED UNIT ACTIVATES

    0 timers listed.
    Pass --all to see loaded but inactive timers, too.
    "
  `);
});
