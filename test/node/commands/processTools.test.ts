// Tests commands that report a host's processes, sockets and mounts.
import { expect, it } from 'vitest';
import { listConnections } from '#linux/host/index.ts';
import { expectMasked } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const rootOn = async (node: string): Promise<TerminalDriver> => {
  const user = new TerminalDriver(initialClusterState('standard'));
  for (const line of [`ssh ${node}`, 'sudo -i']) await user.type(line);
  return user;
};

it('ps selects, sorts and formats processes as requested', async () => {
  const pidsAndSizes = [/\d+(?= (etcd|kube-scheduler) +root| {2}0\.6| \? +Ssl)/g, /(?<=^kube\S+ ) *\d+$/gm];
  const user = await rootOn('controlplane');
  expectMasked(
    await user.session([
      'ps aux | grep kube-sched | cut -c 1-100',
      'ps -C kube-scheduler,etcd -o pid=,comm=NAME,user --sort=comm',
      'ps -eo comm,rss --sort=-rss | head -4',
      'ps -ef --forest | grep -A5 sshd: | head -6',
      'ps -p 99999 -o pid; echo $?; ps -p',
      'ps -o nonsense 2>&1 | head -1',
    ]),
    ...pidsAndSizes,
  ).toBe(`root@controlplane:~# ps aux | grep kube-sched | cut -c 1-100
root         <n>  0.6  1.6 1314816 <n> ?        Ssl  08:43   0:27 kube-scheduler --authentication-
root        4001  0.0  0.1   6656  3616 pts/0    S+   10:00   0:00 grep kube-sched
root@controlplane:~# ps -C kube-scheduler,etcd -o pid=,comm=NAME,user --sort=comm
        NAME            USER
    <n> etcd            root
    <n> kube-scheduler  root
root@controlplane:~# ps -eo comm,rss --sort=-rss | head -4
COMMAND           RSS
kube-apiserver <n>
kube-controller <n>
kubelet <n>
root@controlplane:~# ps -ef --forest | grep -A5 sshd: | head -6
root         157       1  0 08:43 ?        00:00:00 sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups
root        3998     157  0 10:00 ?        00:00:00  \\_ sshd: root@pts/0
root        3999    3998  0 10:00 pts/0    00:00:00      \\_ -bash
root        4000    3999  0 10:00 pts/0    00:00:00          \\_ ps -ef --forest
root        4001    3999  0 10:00 pts/0    00:00:00          \\_ grep -A5 sshd:
root        4002    3999  0 10:00 pts/0    00:00:00          \\_ head -6
root@controlplane:~# ps -p 99999 -o pid; echo $?; ps -p
    PID
1
error: list of process IDs must follow -p

Usage:
 ps [options]

 Try 'ps --help <simple|list|output|threads|misc|all>'
  or 'ps --help <s|l|o|t|m|a>'
 for additional help text.

For more details see ps(1).
root@controlplane:~# ps -o nonsense 2>&1 | head -1
error: unknown user-defined format specifier "nonsense"
`);
});

it('lists listening sockets, sized to the terminal or to the content', async () => {
  const user = await rootOn('node01');
  expect(
    await user.session([
      'ss -ltn',
      'ss -tulpn | cat',
      'netstat -tlnp',
      'lsof -i :22 -P; lsof -i :81; echo $?',
      'ss -ltnH sport = :10250',
    ]),
  ).toBe(`root@node01:~# ss -ltn
State   Recv-Q   Send-Q     Local Address:Port      Peer Address:Port  Process  
LISTEN  0        4096           127.0.0.1:54360          0.0.0.0:*              
LISTEN  0        4096           127.0.0.1:10248          0.0.0.0:*              
LISTEN  0        128              0.0.0.0:22             0.0.0.0:*              
LISTEN  0        4096       127.0.0.53%lo:53             0.0.0.0:*              
LISTEN  0        4096          127.0.0.54:53             0.0.0.0:*              
LISTEN  0        4096           127.0.0.1:10249          0.0.0.0:*              
LISTEN  0        4096                   *:10250                *:*              
LISTEN  0        128                 [::]:22                [::]:*              
LISTEN  0        4096                   *:10256                *:*              
root@node01:~# ss -tulpn | cat
Netid State  Recv-Q Send-Q Local Address:Port  Peer Address:PortProcess                                  
udp   UNCONN 0      0      127.0.0.53%lo:53         0.0.0.0:*    users:(("systemd-resolve",pid=136,fd=3))
udp   UNCONN 0      0         127.0.0.54:53         0.0.0.0:*    users:(("systemd-resolve",pid=136,fd=5))
tcp   LISTEN 0      4096       127.0.0.1:54360      0.0.0.0:*    users:(("containerd",pid=102,fd=3))     
tcp   LISTEN 0      4096       127.0.0.1:10248      0.0.0.0:*    users:(("kubelet",pid=128,fd=3))        
tcp   LISTEN 0      128          0.0.0.0:22         0.0.0.0:*    users:(("sshd",pid=129,fd=3))           
tcp   LISTEN 0      4096   127.0.0.53%lo:53         0.0.0.0:*    users:(("systemd-resolve",pid=136,fd=4))
tcp   LISTEN 0      4096      127.0.0.54:53         0.0.0.0:*    users:(("systemd-resolve",pid=136,fd=6))
tcp   LISTEN 0      4096       127.0.0.1:10249      0.0.0.0:*    users:(("kube-proxy",pid=279,fd=4))     
tcp   LISTEN 0      4096               *:10250            *:*    users:(("kubelet",pid=128,fd=4))        
tcp   LISTEN 0      128             [::]:22            [::]:*    users:(("sshd",pid=129,fd=4))           
tcp   LISTEN 0      4096               *:10256            *:*    users:(("kube-proxy",pid=279,fd=3))     
root@node01:~# netstat -tlnp
Active Internet connections (only servers)
Proto Recv-Q Send-Q Local Address           Foreign Address         State       PID/Program name    
tcp        0      0 127.0.0.1:54360         0.0.0.0:*               LISTEN      102/containerd      
tcp        0      0 127.0.0.1:10248         0.0.0.0:*               LISTEN      128/kubelet         
tcp        0      0 0.0.0.0:22              0.0.0.0:*               LISTEN      129/sshd: /usr/sbin 
tcp        0      0 127.0.0.53:53           0.0.0.0:*               LISTEN      136/systemd-resolve 
tcp        0      0 127.0.0.54:53           0.0.0.0:*               LISTEN      136/systemd-resolve 
tcp        0      0 127.0.0.1:10249         0.0.0.0:*               LISTEN      279/kube-proxy      
tcp6       0      0 :::10250                :::*                    LISTEN      128/kubelet         
tcp6       0      0 :::22                   :::*                    LISTEN      129/sshd: /usr/sbin 
tcp6       0      0 :::10256                :::*                    LISTEN      279/kube-proxy      
root@node01:~# lsof -i :22 -P; lsof -i :81; echo $?
COMMAND  PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME
sshd     129 root    3u  IPv4  52083      0t0  TCP *:22 (LISTEN)
sshd     129 root    4u  IPv6  38478      0t0  TCP *:22 (LISTEN)
sshd    3998 root    4u  IPv4  49308      0t0  TCP 172.30.2.2:22->172.30.1.1:53870 (ESTABLISHED)
1
root@node01:~# ss -ltnH sport = :10250
LISTEN  0        4096                   *:10250                *:*              
`);
});

it('a port in use keeps the kubelet from starting', async () => {
  const user = await rootOn('node01');
  expect(
    await user.session([
      'systemctl stop kubelet; setsid nc -lk -p 10250 & sleep 1; systemctl start kubelet; sleep 2; systemctl is-active kubelet',
      'journalctl -u kubelet -o cat | grep -o "listen tcp.*"',
      'nc -l 10250',
      'fuser -k 10250/tcp; sleep 12; systemctl is-active kubelet',
    ]),
  ).toBe(`root@node01:~# systemctl stop kubelet; setsid nc -lk -p 10250 & sleep 1; systemctl start kubelet; sleep 2; systemctl is-active kubelet
[1] 4000
activating
[1]+  Done                    setsid nc -lk -p 10250
root@node01:~# journalctl -u kubelet -o cat | grep -o "listen tcp.*"
listen tcp 0.0.0.0:10250: bind: address already in use"
root@node01:~# nc -l 10250
nc: Address already in use
root@node01:~# fuser -k 10250/tcp; sleep 12; systemctl is-active kubelet
10250/tcp:              640
active
`);
});

it('reports load and mounts', async () => {
  const user = await rootOn('node02');
  expect(
    await user.session([
      'top -bn1 | head -9',
      'vmstat 1 2',
      'mount -t ext4',
      'findmnt /run; findmnt -no SOURCE /',
      'df -i /',
      'df -h /var/lib/kubelet --total',
      'cat /proc/$(pidof kubelet)/cgroup; ls -l /proc/$(pidof kubelet)/exe | cut -d" " -f11-',
    ]),
  ).toBe(`root@node02:~# top -bn1 | head -9
top - 10:00:00 up  1:16,  1 user,  load average: 0.06, 0.05, 0.05
Tasks:  23 total,   1 running,  22 sleeping,   0 stopped,   0 zombie
%Cpu(s):  1.2 us,  0.6 sy,  0.0 ni, 98.1 id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st 
MiB Mem :   3931.8 total,   2010.2 free,    506.1 used,   1415.4 buff/cache     
MiB Swap:      0.0 total,      0.0 free,      0.0 used.   3425.7 avail Mem 

    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND
    162 root      20   0 2068480  92047  55228 S   1.8   2.3   1:22.62 kubelet
    130 root      20   0 1925120  62897  37738 S   0.9   1.6   0:41.31 containerd
root@node02:~# vmstat 1 2
procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----
 r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st
 1  0      0 2058475 144941 1304465    0    0     4    38  450  900  1  1 98  0  0
 1  0      0 2058475 144941 1304465    0    0     4    38  450  900  1  1 98  0  0
root@node02:~# mount -t ext4
/dev/vda1 on / type ext4 (rw,relatime,discard,errors=remount-ro)
root@node02:~# findmnt /run; findmnt -no SOURCE /
TARGET SOURCE FSTYPE OPTIONS
/run   tmpfs  tmpfs  rw,nosuid,nodev,noexec,relatime,size=402612k,mode=755,inode64
/dev/vda1
root@node02:~# df -i /
Filesystem      Inodes  IUsed   IFree IUse% Mounted on
/dev/vda1      1201328 111157 1090171   10% /
root@node02:~# df -h /var/lib/kubelet --total
Filesystem      Size  Used Avail Use% Mounted on
/dev/vda1        19G  3.2G   16G  18% /
total            19G  3.2G   16G  18% -
root@node02:~# cat /proc/$(pidof kubelet)/cgroup; ls -l /proc/$(pidof kubelet)/exe | cut -d" " -f11-
0::/system.slice/kubelet.service
-> /usr/bin/kubelet
`);
});

it('shows the load of a CPU-bound process', async () => {
  const user = await rootOn('node01');
  await user.session([
    'exit',
    'exit',
    'kubectl run busy --image=busybox --overrides=\'{"spec":{"nodeName":"node01"}}\' -- sh -c \'while true; do :; done\'',
    'sleep 30',
    'ssh node01',
  ]);
  expect(
    await user.session(['top -bn1 | sed -n 8p | cut -c 60-66']),
  ).toBe(`candidate@node01:~$ top -bn1 | sed -n 8p | cut -c 60-66
0   0:2
`);
});

it('lists established connections while the server is listening', async () => {
  const user = await rootOn('controlplane');
  expectMasked(
    await user.session([
      'netstat -tnp | grep -w etcd | sed s,$(pidof etcd)/,PID/,; lsof -i :2379 -sTCP:ESTABLISHED | wc -l',
      "ss -Htn state established dport = :6443 | awk '{print $4}' | sort -u",
      "ss -Htnp sport = :6443 | awk '{print $5}' | cut -d: -f4 | sort | uniq -c",
      'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root',
      'sleep 60; ss -tn | grep -c 6443',
    ]),
  ).toBe(`root@controlplane:~# netstat -tnp | grep -w etcd | sed s,$(pidof etcd)/,PID/,; lsof -i :2379 -sTCP:ESTABLISHED | wc -l
tcp  0  0 127.0.0.1:2379  127.0.0.1:<port1>  ESTABLISHED PID/etcd  
3
root@controlplane:~# ss -Htn state established dport = :6443 | awk '{print $4}' | sort -u
172.30.1.2:6443
root@controlplane:~# ss -Htnp sport = :6443 | awk '{print $5}' | cut -d: -f4 | sort | uniq -c
      4 172.30.1.2]
      2 172.30.2.2]
      2 172.30.2.3]
root@controlplane:~# mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
root@controlplane:~# sleep 60; ss -tn | grep -c 6443
0
`);
});

it('every connection has a matching peer end on a listening port', () => {
  const { base, hosts, sim } = initialClusterState('standard');
  const all = [base, ...hosts].flatMap((host) => listConnections(host, [base, ...hosts], sim.now));
  const plain = (text: string): string => text.replace(/^\[::ffff:(.*)\]$/, '$1');
  const ends = all.map(({ address, port, peer }) => [plain(address), port, plain(peer.address), peer.port].join(' '));
  expect(ends.length).toBeGreaterThan(8);
  for (const { address, port, peer } of all)
    expect(ends).toContain([plain(peer.address), peer.port, plain(address), port].join(' '));
});

it('/proc/self refers to the reading process, and du reports unreadable paths', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh node01');
  expect(
    await user.session([
      "grep -E 'Name|^Pid|^Uid' /proc/self/status; readlink /proc/self",
      'tr "\\0" " " < /proc/$$/cmdline; echo',
      'du -sh /root; echo $?',
    ]),
  ).toBe(`candidate@node01:~$ grep -E 'Name|^Pid|^Uid' /proc/self/status; readlink /proc/self
Name:	grep
Pid:	4000
Uid:	1000	1000	1000	1000
4000
candidate@node01:~$ tr "\\0" " " < /proc/$$/cmdline; echo
-bash 
candidate@node01:~$ du -sh /root; echo $?
du: cannot read directory '/root': Permission denied
4.0K	/root
1
`);
});

it('background jobs receive signals, including under sudo, subject to user permissions', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const screen = await user.session([
    'ssh node01',
    'sleep 100 & sudo sleep 200 &',
    'pkill sleep; jobs',
    'sudo killall -v sleep',
    'jobs',
  ]);
  expect(screen).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node01
    candidate@node01:~$ sleep 100 & sudo sleep 200 &
    [1] 4000
    [2] 4001
    candidate@node01:~$ pkill sleep; jobs
    pkill: killing pid 4002 failed: Operation not permitted
    [1]-  Terminated              sleep 100
    [2]+  Running                 sudo sleep 200 &
    candidate@node01:~$ sudo killall -v sleep
    Killed sleep(4001) with signal TERM
    [2]+  Terminated              sudo sleep 200
    candidate@node01:~$ jobs
    "
  `);
});
