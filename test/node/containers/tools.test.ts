// Tests the tools that hosts and containers share, run in a container: which data is the container's and which is the
// node's.
import { expect, it } from 'vitest';
import { getKernelInfo } from '#linux/host/index.ts';
import { expectMasked } from '../../masks.ts';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, apply, pass, cluster } = createKubectlTerminal();

apply(`
apiVersion: v1
kind: Pod
metadata: {name: small}
spec:
  nodeName: node01
  volumes: [{name: memory, emptyDir: {medium: Memory, sizeLimit: 16Mi}}]
  containers:
  - name: small
    image: busybox
    command: [sleep, infinity]
    volumeMounts: [{name: memory, mountPath: /mem}]
    resources: {limits: {cpu: 500m, memory: 64Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: node01
  shareProcessNamespace: true
  containers: [{name: web, image: "nginx:alpine"}, {name: beside, image: debian, command: [sleep, infinity]}]
---
apiVersion: v1
kind: Pod
metadata: {name: node}
spec:
  nodeName: node01
  hostPID: true
  hostNetwork: true
  volumes: [{name: root, hostPath: {path: /}}]
  containers: [{name: node, image: busybox, command: [sleep, infinity], volumeMounts: [{name: root, mountPath: /host}]}]
`);

const screenOf = (lines: readonly string[]): string => lines.map((line) => `$ ${line}\n${type(line)}`).join('');

it('BusyBox tools use their specific output formats', () => {
  // top sorts by CPU usage, which is nearly equal for the two processes.
  const topRows = /^( +37 +0 root .*\n)( +1 +0 root .*\n)/m;
  expectMasked(
    screenOf([
      "exec small -- sh -c 'ps | cat'",
      'exec small -- ps -o pid,user,comm,rss=SIZE',
      'exec small -- top -bn1',
      'exec small -- free -m',
      'exec small -- df -h / /mem',
      "exec small -- sh -c 'mount | grep -v overlay | head -3; mount | grep /mem'",
      'exec small -- ip a show eth0',
      'exec small -- ip route',
      'exec small -- netstat -rn',
      'exec small -- killall nginx',
      "exec small -- sh -c 'pkill -0 sleep; echo $?; busybox nproc'",
    ]).replace(topRows, '$2$1'),
    /(?<=root +sleep +)\d+$/gm,
  ).toBe(`$ exec small -- sh -c 'ps | cat'
PID   USER     TIME  COMMAND
    1 root      0:00 sleep infinity
   37 root      0:00 sh -c ps | cat
   38 root      0:00 ps
   39 root      0:00 cat
$ exec small -- ps -o pid,user,comm,rss=SIZE
PID   USER     COMMAND          SIZE
    1 root     sleep            <n>
   37 root     ps               4429
$ exec small -- top -bn1
Mem: 1984693K used, 2041435K free, 4026K shrd, 144941K buff, 1304465K cached
CPU:   1% usr   1% sys   0% nic  98% idle   0% io   0% irq   0% sirq
Load average: 0.06 0.06 0.05 1/2 37
  PID  PPID USER     STAT   VSZ %VSZ %CPU COMMAND
    1     0 root     S     6656   0%   0% sleep infinity
   37     0 root     R     6656   0%   0% top -bn1
$ exec small -- free -m
              total        used        free      shared  buff/cache   available
Mem:           3931         522        1993           3        1415        3409
Swap:             0           0           0
$ exec small -- df -h / /mem
Filesystem                Size      Used Available Use% Mounted on
overlay                  18.3G      3.2G     15.1G  17% /
tmpfs                    16.0M         0     16.0M   0% /mem
$ exec small -- sh -c 'mount | grep -v overlay | head -3; mount | grep /mem'
proc on /proc type proc (rw,nosuid,nodev,noexec,relatime)
tmpfs on /dev type tmpfs (rw,nosuid,size=65536k,mode=755,inode64)
devpts on /dev/pts type devpts (rw,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666)
tmpfs on /mem type tmpfs (rw,relatime,size=16384k)
$ exec small -- ip a show eth0
2: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1450 qdisc noqueue state UP qlen 1000
    link/ether 02:cf:eb:5c:19:e5 brd ff:ff:ff:ff:ff:ff
    inet 10.244.1.4/24 brd 10.244.1.255 scope global eth0
       valid_lft forever preferred_lft forever
    inet6 fe80::cf:ebff:fe5c:19e5/64 scope link 
       valid_lft forever preferred_lft forever
$ exec small -- ip route
default via 10.244.1.1 dev eth0 
10.244.0.0/16 via 10.244.1.1 dev eth0 
10.244.1.0/24 dev eth0 scope link  src 10.244.1.4 
$ exec small -- netstat -rn
Kernel IP routing table
Destination     Gateway         Genmask         Flags   MSS Window  irtt Iface
0.0.0.0         10.244.1.1      0.0.0.0         UG        0 0          0 eth0
10.244.0.0      10.244.1.1      255.255.0.0     UG        0 0          0 eth0
10.244.1.0      0.0.0.0         255.255.255.0   U         0 0          0 eth0
$ exec small -- killall nginx
killall: nginx: no process killed
command terminated with exit code 1
[1]
$ exec small -- sh -c 'pkill -0 sleep; echo $?; busybox nproc'
0
2
`);
});

it('procps and iproute2 work in a Debian image', () => {
  expect(
    screenOf([
      'exec web -c beside -- ps -ef',
      'exec web -c beside -- ps',
      'exec web -c beside -- free -h',
      'exec web -c beside -- df -h /etc/hosts',
    ]),
  ).toBe(`$ exec web -c beside -- ps -ef
UID          PID    PPID  C STIME TTY          TIME CMD
65535          1       0  0 01:00 ?        00:00:00 /pause
root         148       0  0 01:00 ?        00:00:00 nginx: master process nginx -g daemon off;
101          176     148  0 01:00 ?        00:00:00 nginx: worker process
101          177     148  0 01:00 ?        00:00:00 nginx: worker process
root         199       0  0 01:00 ?        00:00:00 sleep infinity
root         235       0  0 01:00 ?        00:00:00 ps -ef
$ exec web -c beside -- ps
    PID TTY          TIME CMD
    148 ?        00:00:00 nginx
    199 ?        00:00:00 sleep
    235 ?        00:00:00 ps
$ exec web -c beside -- free -h
               total        used        free      shared  buff/cache   available
Mem:           3.8Gi       523Mi       1.9Gi       3.9Mi       1.4Gi       3.3Gi
Swap:             0B          0B          0B
$ exec web -c beside -- df -h /etc/hosts
Filesystem      Size  Used Avail Use% Mounted on
/dev/vda1        19G  3.2G   16G  18% /etc/hosts
`);
});

it('netstat shows listeners with their Pod-wide PIDs', () => {
  expect(screenOf(['exec web -c web -- netstat -tlnp'])).toBe(`$ exec web -c web -- netstat -tlnp
Active Internet connections (only servers)
Proto Recv-Q Send-Q Local Address           Foreign Address         State       PID/Program name    
tcp        0      0 0.0.0.0:80              0.0.0.0:*               LISTEN      148/nginx: master p
tcp        0      0 :::80                   :::*                    LISTEN      148/nginx: master p
`);
});

it('a Pod in the host namespaces sees the node', () => {
  expect(
    screenOf([
      'exec node -- pgrep -l kube',
      "exec node -- sh -c 'netstat -tlnp | grep kubelet'",
      'exec node -- chroot /host ps -C kubelet -o comm,user,ppid',
      'exec node -- chroot /host findmnt /run',
      'exec node -- chroot /host df -h /',
    ]),
  ).toBe(`$ exec node -- pgrep -l kube
128 kubelet
279 kube-proxy
$ exec node -- sh -c 'netstat -tlnp | grep kubelet'
tcp        0      0 127.0.0.1:10248         0.0.0.0:*               LISTEN      128/kubelet
tcp        0      0 :::10250                :::*                    LISTEN      128/kubelet
$ exec node -- chroot /host ps -C kubelet -o comm,user,ppid
COMMAND         USER        PPID
kubelet         root           1
$ exec node -- chroot /host findmnt /run
TARGET SOURCE FSTYPE OPTIONS
/run   tmpfs  tmpfs  rw,nosuid,nodev,noexec,relatime,size=402612k,mode=755,inode64
$ exec node -- chroot /host df -h /
Filesystem      Size  Used Avail Use% Mounted on
/dev/vda1        19G  3.2G   16G  18% /
`);
});

it("exposes a container's cgroup limits and process status", () => {
  expect(
    screenOf([
      'exec small -- cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/memory.max /proc/1/comm /proc/1/cgroup',
      "exec small -- grep -E 'Name|^Pid|NSpid|CapEff' /proc/self/status",
      'exec small -- nproc',
    ]),
  ).toBe(`$ exec small -- cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/memory.max /proc/1/comm /proc/1/cgroup
50000 100000
67108864
sleep
0::/
$ exec small -- grep -E 'Name|^Pid|NSpid|CapEff' /proc/self/status
Name:	grep
Pid:	37
NSpid:	37
CapEff:	00000000a80425fb
$ exec small -- nproc
2
`);
});

it('a signal reaches the other containers of a Pod with a shared process namespace', () => {
  type('exec web -c beside -- pkill nginx');
  pass(10);
  expect(type('get pod web -o jsonpath={.status.containerStatuses[*].restartCount}')).toBe('0 1');
});

it('memory, load and uptime are those of the node', () => {
  const host = cluster.state.hosts.find(({ name }) => name === 'node01') as (typeof cluster.state.hosts)[number];
  const { bootedAt, load, memory } = getKernelInfo(host, cluster.now);
  expect(type('exec small -- head -n 1 /proc/meminfo')).toBe(`MemTotal:        ${memory.total} kB\n`);
  const [, hours, minutes, now] = /up\s+(\d+):(\d+),.*load average: (\S+),/.exec(type('exec small -- uptime')) ?? [];
  expect(Number(hours) * 60 + Number(minutes)).toBe(Math.floor((cluster.now - bootedAt) / 60_000));
  expect(Number(now)).toBeCloseTo(load()[0], 1);
});
