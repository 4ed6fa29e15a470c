// Tests legacy network tools on a host: routes, ARP neighbors, and empty IPVS tables.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it('routes and neighbors are consistent with ip and ping', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const screen = await user.session([
    'ssh node01',
    'route -n; route | head -3 | tail -1; ip route',
    'arp -n',
    'arp -a | head -2; arp 172.30.2.3 | tail -1; arp 1.2.3.4',
    'sudo ipvsadm -Ln; lsmod | grep ip_vs; ipvsadm -Ln',
    'sudo ipvsadm -Lnc',
  ]);
  expect(screen).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node01
    candidate@node01:~$ route -n; route | head -3 | tail -1; ip route
    Kernel IP routing table
    Destination     Gateway         Genmask         Flags Metric Ref    Use Iface
    0.0.0.0         172.30.2.1      0.0.0.0         UG    0      0        0 eth0
    10.244.0.0      10.244.0.0      255.255.255.0   UG    0      0        0 flannel.1
    10.244.1.0      0.0.0.0         255.255.255.0   U     0      0        0 cni0
    10.244.2.0      10.244.2.0      255.255.255.0   UG    0      0        0 flannel.1
    172.30.2.0      0.0.0.0         255.255.255.0   U     0      0        0 eth0
    default         172.30.2.1      0.0.0.0         UG    0      0        0 eth0
    default via 172.30.2.1 dev eth0 
    10.244.0.0/24 via 10.244.0.0 dev flannel.1 onlink 
    10.244.1.0/24 dev cni0 proto kernel scope link src 10.244.1.1 
    10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink 
    172.30.2.0/24 dev eth0 proto kernel scope link src 172.30.2.2 
    candidate@node01:~$ arp -n
    Address                  HWtype  HWaddress           Flags Mask            Iface
    172.30.2.1               ether   02:90:00:e4:e4:f5   C                     eth0
    172.30.2.3               ether   02:33:0f:0a:37:58   C                     eth0
    10.244.0.0               ether   02:5a:11:d0:2d:89   CM                    flannel.1
    10.244.2.0               ether   02:0e:93:ad:91:cb   CM                    flannel.1
    10.244.1.2               ether   02:f5:aa:66:a0:56   C                     cni0
    10.244.1.3               ether   02:62:f9:23:fc:d2   C                     cni0
    candidate@node01:~$ arp -a | head -2; arp 172.30.2.3 | tail -1; arp 1.2.3.4
    ? (172.30.2.1) at 02:90:00:e4:e4:f5 [ether] on eth0
    node02 (172.30.2.3) at 02:33:0f:0a:37:58 [ether] on eth0
    node02                   ether   02:33:0f:0a:37:58   C                     eth0
    1.2.3.4 (1.2.3.4) -- no entry
    candidate@node01:~$ sudo ipvsadm -Ln; lsmod | grep ip_vs; ipvsadm -Ln
    IP Virtual Server version 1.2.1 (size=4096)
    Prot LocalAddress:Port Scheduler Flags
      -> RemoteAddress:Port           Forward Weight ActiveConn InActConn
    ip_vs                 221184  0
    ipvsadm: Can't initialize ipvs: Permission denied (you must be root)
    candidate@node01:~$ sudo ipvsadm -Lnc
    IPVS connection entries
    pro expire state       source             virtual            destination
    "
  `);
});

it('traceroute reaches a host through its gateway, and a Pod through its node', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const screen = await user.session([
    'ssh node01',
    'traceroute node02',
    'traceroute -n controlplane',
    'traceroute 10.244.2.2',
    'traceroute -m 3 8.8.8.8',
    'traceroute nowhere.x; traceroute; echo $?',
  ]);
  expect(screen).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node01
    candidate@node01:~$ traceroute node02
    traceroute to node02 (172.30.2.3), 30 hops max, 60 byte packets
     1  node02 (172.30.2.3)  0.266 ms  0.359 ms  0.297 ms
    candidate@node01:~$ traceroute -n controlplane
    traceroute to controlplane (172.30.1.2), 30 hops max, 60 byte packets
     1  172.30.2.1  0.396 ms  0.262 ms  0.494 ms
     2  172.30.1.2  0.670 ms  0.402 ms  0.608 ms
    candidate@node01:~$ traceroute 10.244.2.2
    traceroute to 10.244.2.2 (10.244.2.2), 30 hops max, 60 byte packets
     1  10.244.2.0 (10.244.2.0)  0.478 ms  0.219 ms  0.344 ms
     2  10.244.2.2 (10.244.2.2)  0.615 ms  0.591 ms  0.683 ms
    candidate@node01:~$ traceroute -m 3 8.8.8.8
    traceroute to 8.8.8.8 (8.8.8.8), 3 hops max, 60 byte packets
     1  172.30.2.1 (172.30.2.1)  0.443 ms  0.301 ms  0.273 ms
     2  * * *
     3  * * *
    candidate@node01:~$ traceroute nowhere.x; traceroute; echo $?
    nowhere.x: Name or service not known
    Cannot handle "host" cmdline arg \`nowhere.x' on position 1 (argc 1)
    Specify "host" missing argument.
    2
    "
  `);
});
