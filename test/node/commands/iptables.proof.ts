// Tests iptables on a node: kube-proxy's Service rules and user-defined rules.
import { expect, it } from 'vitest';
import { expectMasked } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it('shows rules for a NodePort served only by nodes with a Pod, and for a Service without endpoints', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  for (const line of [
    'kubectl create deployment web --image=nginx --replicas=3; kubectl rollout status deployment web > /dev/null',
    `kubectl create service nodeport web --tcp=80 --node-port=30080; kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`,
    'kubectl create service clusterip lonely --tcp=8080:80',
    'ssh node01',
    'sudo -i',
  ])
    await user.type(line);
  const screen = await user.session([
    'iptables-save | grep -E "default/(web|lonely)" | sed -E "s/-d 10[0-9.]+/-d IP/; s/(10.244.1)[.0-9]+/\\1.x/; s/(10.244.2)[.0-9]+/\\1.x/"',
    'iptables -t nat -nL KUBE-NODEPORTS --line-numbers',
    'iptables -L KUBE-FORWARD | head -3; iptables -S INPUT | wc -l',
    'iptables -t nat -L NONE; echo $?; su candidate -c iptables-save',
  ]);
  expect(
    screen,
  ).toBe(`root@node01:~# iptables-save | grep -E "default/(web|lonely)" | sed -E "s/-d 10[0-9.]+/-d IP/; s/(10.244.1)[.0-9]+/\\1.x/; s/(10.244.2)[.0-9]+/\\1.x/"
-A KUBE-SERVICES -d IP/32 -p tcp -m comment --comment "default/lonely:8080-80 has no endpoints" -m tcp --dport 8080 -j REJECT --reject-with icmp-port-unreachable
-A KUBE-EXT-CVMJW3DXWMTNVZQK -s 10.244.0.0/16 -m comment --comment "pod traffic for default/web:80 external destinations" -j KUBE-SVC-CVMJW3DXWMTNVZQK
-A KUBE-EXT-CVMJW3DXWMTNVZQK -m comment --comment "masquerade LOCAL traffic for default/web:80 external destinations" -m addrtype --src-type LOCAL -j KUBE-MARK-MASQ
-A KUBE-EXT-CVMJW3DXWMTNVZQK -m comment --comment "route LOCAL traffic for default/web:80 external destinations" -m addrtype --src-type LOCAL -j KUBE-SVC-CVMJW3DXWMTNVZQK
-A KUBE-NODEPORTS -d 127.0.0.0/8 -p tcp -m comment --comment "default/web:80" -m tcp --dport 30080 -m nfacct --nfacct-name  localhost_nps_accepted_pkts -j KUBE-EXT-CVMJW3DXWMTNVZQK
-A KUBE-NODEPORTS -p tcp -m comment --comment "default/web:80" -m tcp --dport 30080 -j KUBE-EXT-CVMJW3DXWMTNVZQK
-A KUBE-SEP-BUW5LVMEPOTCHB3Y -s 10.244.2.x/32 -m comment --comment "default/web:80" -j KUBE-MARK-MASQ
-A KUBE-SEP-BUW5LVMEPOTCHB3Y -p tcp -m comment --comment "default/web:80" -m tcp -j DNAT --to-destination 10.244.2.x:80
-A KUBE-SEP-EWZWYKV6UUQXVZW4 -s 10.244.1.x/32 -m comment --comment "default/web:80" -j KUBE-MARK-MASQ
-A KUBE-SEP-EWZWYKV6UUQXVZW4 -p tcp -m comment --comment "default/web:80" -m tcp -j DNAT --to-destination 10.244.1.x:80
-A KUBE-SEP-MFAOATDJQRECBC33 -s 10.244.1.x/32 -m comment --comment "default/web:80" -j KUBE-MARK-MASQ
-A KUBE-SEP-MFAOATDJQRECBC33 -p tcp -m comment --comment "default/web:80" -m tcp -j DNAT --to-destination 10.244.1.x:80
-A KUBE-SERVICES -d IP/32 -p tcp -m comment --comment "default/web:80 cluster IP" -m tcp --dport 80 -j KUBE-SVC-CVMJW3DXWMTNVZQK
-A KUBE-SVC-CVMJW3DXWMTNVZQK ! -s 10.244.0.0/16 -d IP/32 -p tcp -m comment --comment "default/web:80 cluster IP" -m tcp --dport 80 -j KUBE-MARK-MASQ
-A KUBE-SVC-CVMJW3DXWMTNVZQK -m comment --comment "default/web:80 -> 10.244.1.x:80" -m statistic --mode random --probability 0.33333333349 -j KUBE-SEP-MFAOATDJQRECBC33
-A KUBE-SVC-CVMJW3DXWMTNVZQK -m comment --comment "default/web:80 -> 10.244.1.x:80" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-EWZWYKV6UUQXVZW4
-A KUBE-SVC-CVMJW3DXWMTNVZQK -m comment --comment "default/web:80 -> 10.244.2.x:80" -j KUBE-SEP-BUW5LVMEPOTCHB3Y
-A KUBE-SVL-CVMJW3DXWMTNVZQK -m comment --comment "default/web:80 -> 10.244.1.x:80" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-MFAOATDJQRECBC33
-A KUBE-SVL-CVMJW3DXWMTNVZQK -m comment --comment "default/web:80 -> 10.244.1.x:80" -j KUBE-SEP-EWZWYKV6UUQXVZW4
root@node01:~# iptables -t nat -nL KUBE-NODEPORTS --line-numbers
Chain KUBE-NODEPORTS (1 references)
num  target     prot opt source               destination         
1    KUBE-EXT-CVMJW3DXWMTNVZQK  6    --  0.0.0.0/0            127.0.0.0/8          /* default/web:80 */ tcp dpt:30080 nfacct-name  localhost_nps_accepted_pkts
2    KUBE-EXT-CVMJW3DXWMTNVZQK  6    --  0.0.0.0/0            0.0.0.0/0            /* default/web:80 */ tcp dpt:30080
root@node01:~# iptables -L KUBE-FORWARD | head -3; iptables -S INPUT | wc -l
Chain KUBE-FORWARD (1 references)
target     prot opt source               destination         
DROP       all  --  anywhere             anywhere             ctstate INVALID nfacct-name  ct_state_invalid_dropped_pkts
5
root@node01:~# iptables -t nat -L NONE; echo $?; su candidate -c iptables-save
iptables v1.8.9 (nf_tables): chain \`NONE' in table \`nat' is incompatible, use 'nft' tool.
1
iptables v1.8.9 (nf_tables): Could not fetch rule set generation id: Permission denied (you must be root)
`);
});

it('enforces user-defined rules, and tcpdump shows where packets are dropped', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.session([
    `kubectl run web --image=nginx --port=80 --expose --overrides='{"spec":{"nodeName":"node02"}}'; kubectl wait --for=condition=Ready pod/web`,
    'sleep 1; ssh node01',
    'sudo -i; W=$(getent hosts web | cut -d" " -f1)',
  ]);
  const screen = await user.session([
    'iptables -I INPUT -p udp --dport 8472 -j DROP; iptables -A FORWARD -i eth0 -s 1.2.3.4 -p tcp --dports 80,443 -m comment --comment "not you" -j REJECT',
    'iptables -S | grep -v KUBE; iptables -nL INPUT --line-numbers | head -3; iptables -vL FORWARD | tail -1',
    'timeout 4 tcpdump -tnqi any tcp or port 8472 & sleep 1; curl -m 2 10.244.2.4; wait',
    'iptables -D INPUT 1; curl -sI 10.244.2.4 | head -1; iptables -P INPUT DROP; ping -c 1 -W 1 172.30.2.3 | tail -2; iptables -S INPUT | head -1; iptables -F; iptables -P INPUT ACCEPT; iptables -S | grep -vc KUBE',
    'iptables -D INPUT 77; iptables -D FORWARD -j DROP; iptables -A FOO -j DROP; iptables -A INPUT --dport 5 -j DROP; iptables -A INPUT -j FOO; iptables -t nat -F; iptables',
  ]);
  expectMasked(screen).toMatchInlineSnapshot(`
    "root@node01:~# iptables -I INPUT -p udp --dport 8472 -j DROP; iptables -A FORWARD -i eth0 -s 1.2.3.4 -p tcp --dports 80,443 -m comment --comment "not you" -j REJECT
    root@node01:~# iptables -S | grep -v KUBE; iptables -nL INPUT --line-numbers | head -3; iptables -vL FORWARD | tail -1
    -P INPUT ACCEPT
    -P FORWARD ACCEPT
    -P OUTPUT ACCEPT
    -A INPUT -p udp -m udp --dport 8472 -j DROP
    -A FORWARD -s 1.2.3.4/32 -i eth0 -p tcp -m multiport --dports 80,443 -m comment --comment "not you" -j REJECT --reject-with icmp-port-unreachable
    Chain INPUT (policy ACCEPT)
    num  target     prot opt source               destination         
    1    DROP       17   --  0.0.0.0/0            0.0.0.0/0            udp dpt:8472
        0     0 REJECT     tcp  --  eth0   *       1.2.3.4              anywhere             multiport dports 80,443 /* not you */ reject-with icmp-port-unreachable
    root@node01:~# timeout 4 tcpdump -tnqi any tcp or port 8472 & sleep 1; curl -m 2 10.244.2.4; wait
    [1] 4000
    tcpdump: data link type LINUX_SLL2
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on any, link-type LINUX_SLL2 (Linux cooked v2), snapshot length 262144 bytes
    flannel.1 Out IP 10.244.1.0.<port1> > 10.244.2.4.80: tcp 0
    eth0  Out IP 172.30.2.2.<port2> > 172.30.2.3.8472: UDP, length 82
    eth0  In  IP 172.30.2.3.<port3> > 172.30.2.2.8472: UDP, length 82
    flannel.1 Out IP 10.244.1.0.<port1> > 10.244.2.4.80: tcp 0
    eth0  Out IP 172.30.2.2.<port2> > 172.30.2.3.8472: UDP, length 82
    eth0  In  IP 172.30.2.3.<port3> > 172.30.2.2.8472: UDP, length 82
    curl: (28) Connection timed out after 2001 milliseconds

    6 packets captured
    6 packets received by filter
    0 packets dropped by kernel
    root@node01:~# iptables -D INPUT 1; curl -sI 10.244.2.4 | head -1; iptables -P INPUT DROP; ping -c 1 -W 1 172.30.2.3 | tail -2; iptables -S INPUT | head -1; iptables -F; iptables -P INPUT ACCEPT; iptables -S | grep -vc KUBE
    HTTP/1.1 200 OK
    1 packets transmitted, 0 received, 100% packet loss, time 0ms

    -P INPUT DROP
    3
    root@node01:~# iptables -D INPUT 77; iptables -D FORWARD -j DROP; iptables -A FOO -j DROP; iptables -A INPUT --dport 5 -j DROP; iptables -A INPUT -j FOO; iptables -t nat -F; iptables
    iptables: Index of deletion too big.
    iptables: Bad rule (does a matching rule exist in that chain?).
    iptables: No chain/target/match by that name.
    iptables v1.8.9 (nf_tables): unknown option "--dport"
    Try \`iptables -h' or 'iptables --help' for more information.
    iptables v1.8.9 (nf_tables): Chain 'FOO' does not exist
    Try \`iptables -h' or 'iptables --help' for more information.
    iptables v1.8.9 (nf_tables): no command specified
    Try \`iptables -h' or 'iptables --help' for more information.
    "
  `);
});
