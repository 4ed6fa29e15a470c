// Tests tcpdump on hosts: live captures, and capture files compared with recorded tcpdump 4.99 output (packets.json).
import { expect, it } from 'vitest';
import { fromBytes, ShellInterrupted } from '#linux/shell/index.ts';
import { expectMasked } from '../../../masks.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { TerminalDriver } from '../../../terminalUser.ts';
import packets from './packets.json' with { type: 'json' };

it('prints a capture file exactly as tcpdump does', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const [, node01] = user.cluster.state.hosts;
  Object.assign(node01?.files ?? {}, {
    '/home/candidate/x.pcap': {
      text: fromBytes(Buffer.from(packets.file.join(''), 'base64')),
      mode: 0o644,
      owner: 'candidate',
    },
  });
  await user.type('ssh node01');
  const readCapture = async (words: string, rest = ''): Promise<string> =>
    (await user.type(`tcpdump ${words} -r x.pcap 2>/dev/null ${rest}`)).replace(/^.*\n/, '');
  for (const [options, lines] of Object.entries(packets.screens))
    expect(await readCapture(options)).toBe(lines.join('\n'));
  for (const [filter, count] of Object.entries(packets.filters))
    expect([filter, await readCapture(`-nqt '${filter}'`, "| grep -c '^?'")]).toEqual([filter, `${count}\n`]);
});

const pod = (name: string, node: string, args: string): string =>
  `kubectl run ${name} --overrides='{"spec":{"nodeName":"${node}"}}' ${args}`;

it('captures Pod-to-Service traffic with the correct addresses on each interface', { tags: ['nightly'] }, async () => {
  const ages = [/(?<= {2})\d+(?=s\s)/g];
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.session([
    `${pod('web', 'node02', '--image=nginx:1.29 --port=80 --expose')}; kubectl wait --for=condition=Ready pod/web`,
    pod('box', 'node01', "--image=busybox -- sh -c 'while sleep 5; do wget -qO- web; done'"),
    'kubectl wait --for=condition=Ready pod/box',
  ]);
  const screen = await user.session([
    'kubectl get pods -o wide | cut -c-68; kubectl get service web',
    'ssh node01',
    'sudo tcpdump -c 6 -tni any port 80',
    'sudo timeout 5 tcpdump -tqi cni0 src port http',
    'sudo tcpdump -i eth0 -c 2 -vw /tmp/x.pcap port 8472; tcpdump -tr /tmp/x.pcap',
  ]);
  expectMasked(screen, ...ages).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl get pods -o wide | cut -c-68; kubectl get service web
    NAME   READY   STATUS    RESTARTS   AGE   IP           NODE     NOMI
    box    1/1     Running   0          <n>s    10.244.1.4   node01   <non
    web    1/1     Running   0          <n>s    10.244.2.4   node02   <non
    NAME   TYPE        CLUSTER-IP      EXTERNAL-IP   PORT(S)   AGE
    web  ClusterIP  <ip1>  <none>  80/TCP  <n>s
    candidate@base:~$ ssh node01
    candidate@node01:~$ sudo tcpdump -c 6 -tni any port 80
    tcpdump: data link type LINUX_SLL2
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on any, link-type LINUX_SLL2 (Linux cooked v2), snapshot length 262144 bytes
    veth8a489c74 P  IP 10.244.1.4.<port1> > <ip1>.80: Flags [S], seq <seq1>, win 64860, options [mss 1410,sackOK,TS val <seq2> ecr 0,nop,wscale 7], length 0
    cni0  In  IP 10.244.1.4.<port1> > <ip1>.80: Flags [S], seq <seq1>, win 64860, options [mss 1410,sackOK,TS val <seq2> ecr 0,nop,wscale 7], length 0
    flannel.1 Out IP 10.244.1.4.<port1> > 10.244.2.4.80: Flags [S], seq <seq1>, win 64860, options [mss 1410,sackOK,TS val <seq2> ecr 0,nop,wscale 7], length 0
    flannel.1 In  IP 10.244.2.4.80 > 10.244.1.4.<port1>: Flags [S.], seq <seq3>, ack <seq4>, win 64308, options [mss 1410,sackOK,TS val <seq5> ecr <seq2>,nop,wscale 7], length 0
    cni0  Out IP <ip1>.80 > 10.244.1.4.<port1>: Flags [S.], seq <seq3>, ack <seq4>, win 64308, options [mss 1410,sackOK,TS val <seq5> ecr <seq2>,nop,wscale 7], length 0
    veth8a489c74 Out IP <ip1>.80 > 10.244.1.4.<port1>: Flags [S.], seq <seq3>, ack <seq4>, win 64308, options [mss 1410,sackOK,TS val <seq5> ecr <seq2>,nop,wscale 7], length 0
    6 packets captured
    30 packets received by filter
    0 packets dropped by kernel
    candidate@node01:~$ sudo timeout 5 tcpdump -tqi cni0 src port http
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on cni0, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    IP <ip1>.http > 10.244.1.4.<port2>: tcp 0
    IP <ip1>.http > 10.244.1.4.<port2>: tcp 0
    IP <ip1>.http > 10.244.1.4.<port2>: tcp 848
    IP <ip1>.http > 10.244.1.4.<port2>: tcp 0
    IP <ip1>.http > 10.244.1.4.<port2>: tcp 0

    5 packets captured
    5 packets received by filter
    0 packets dropped by kernel
    candidate@node01:~$ sudo tcpdump -i eth0 -c 2 -vw /tmp/x.pcap port 8472; tcpdump -tr /tmp/x.pcap
    tcpdump: listening on eth0, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    2 packets captured
    14 packets received by filter
    0 packets dropped by kernel
    reading from file /tmp/x.pcap, link-type EN10MB (Ethernet), snapshot length 262144
    IP node01.<port3> > node02.8472: OTV, flags [I] (0x08), overlay 0, instance 1
    IP 10.244.1.4.<port4> > 10.244.2.2.domain: <seq6>+ A? web.default.svc.cluster.local. (47)
    IP node01.<port3> > node02.8472: OTV, flags [I] (0x08), overlay 0, instance 1
    IP 10.244.1.4.<port4> > 10.244.2.2.domain: <seq7>+ AAAA? web.default.svc.cluster.local. (47)
    "
  `);
});

it("shows retransmissions for an unanswered connection, and libpcap's errors for bad filters, interfaces and options", async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const screen = await user.session([
    'ssh node01',
    'sudo -i',
    'tcpdump -tnli eth0 host 10.96.0.10 & sleep 1; curl -m 5 10.96.0.10:81; kill %1',
    'tcpdump -tni lo & sleep 1; curl -s 127.0.0.1:10248/healthz; nc -z 127.0.0.1 9; kill %2; ping -c 1 172.30.2.3 > /dev/null',
    'tcpdump -i eth7; tcpdump port; tcpdump host nobody; tcpdump -c 0; tcpdump -r none; tcpdump -D',
    'tcpdump -Y | head -1; exit',
    'tcpdump',
  ]);
  expect(screen).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node01
    candidate@node01:~$ sudo -i
    root@node01:~# tcpdump -tnli eth0 host 10.96.0.10 & sleep 1; curl -m 5 10.96.0.10:81; kill %1
    [1] 4000
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on eth0, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    IP 172.30.2.2.44315 > 10.96.0.10.81: Flags [S], seq 2062943901, win 64240, options [mss 1460,sackOK,TS val 55245456 ecr 0,nop,wscale 7], length 0
    IP 172.30.2.2.44315 > 10.96.0.10.81: Flags [S], seq 2062943901, win 64240, options [mss 1460,sackOK,TS val 55246456 ecr 0,nop,wscale 7], length 0
    IP 172.30.2.2.44315 > 10.96.0.10.81: Flags [S], seq 2062943901, win 64240, options [mss 1460,sackOK,TS val 55248456 ecr 0,nop,wscale 7], length 0
    curl: (28) Connection timed out after 5001 milliseconds

    3 packets captured
    3 packets received by filter
    0 packets dropped by kernel
    root@node01:~# tcpdump -tni lo & sleep 1; curl -s 127.0.0.1:10248/healthz; nc -z 127.0.0.1 9; kill %2; ping -c 1 172.30.2.3 > /dev/null
    [2] 4001
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on lo, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    okIP 127.0.0.1.54661 > 127.0.0.1.10248: Flags [S], seq 2868849989, win 65495, options [mss 65495,sackOK,TS val 199782548 ecr 0,nop,wscale 7], length 0
    IP 127.0.0.1.10248 > 127.0.0.1.54661: Flags [S.], seq 2520397152, ack 2868849990, win 65483, options [mss 65495,sackOK,TS val 62930302 ecr 199782548,nop,wscale 7], length 0
    IP 127.0.0.1.54661 > 127.0.0.1.10248: Flags [.], ack 1, win 512, options [nop,nop,TS val 199782548 ecr 62930302], length 0
    IP 127.0.0.1.54661 > 127.0.0.1.10248: Flags [P.], seq 1:86, ack 1, win 512, options [nop,nop,TS val 199782548 ecr 62930302], length 85
    IP 127.0.0.1.10248 > 127.0.0.1.54661: Flags [.], ack 86, win 511, options [nop,nop,TS val 62930302 ecr 199782548], length 0
    IP 127.0.0.1.10248 > 127.0.0.1.54661: Flags [P.], seq 1:104, ack 86, win 511, options [nop,nop,TS val 62930302 ecr 199782548], length 103
    IP 127.0.0.1.54661 > 127.0.0.1.10248: Flags [.], ack 104, win 511, options [nop,nop,TS val 199782548 ecr 62930302], length 0
    IP 127.0.0.1.54661 > 127.0.0.1.10248: Flags [F.], seq 86, ack 104, win 511, options [nop,nop,TS val 199782548 ecr 62930302], length 0
    IP 127.0.0.1.10248 > 127.0.0.1.54661: Flags [F.], seq 104, ack 87, win 511, options [nop,nop,TS val 62930302 ecr 199782548], length 0
    IP 127.0.0.1.54661 > 127.0.0.1.10248: Flags [.], ack 105, win 511, options [nop,nop,TS val 199782548 ecr 62930302], length 0
    IP 127.0.0.1.47766 > 127.0.0.1.9: Flags [S], seq 3966128474, win 65495, options [mss 65495,sackOK,TS val 21855047 ecr 0,nop,wscale 7], length 0
    IP 127.0.0.1.9 > 127.0.0.1.47766: Flags [R.], seq 0, ack 3966128475, win 0, length 0

    12 packets captured
    12 packets received by filter
    0 packets dropped by kernel
    [1]-  Terminated              tcpdump -tnli eth0 host 10.96.0.10
    root@node01:~# tcpdump -i eth7; tcpdump port; tcpdump host nobody; tcpdump -c 0; tcpdump -r none; tcpdump -D
    tcpdump: eth7: No such device exists
    (No such device exists)
    tcpdump: can't parse filter expression: syntax error
    tcpdump: can't parse filter expression: unknown host 'nobody'
    tcpdump: invalid packet count 0
    tcpdump: none: No such file or directory
    1.eth0 [Up, Running, Connected]
    2.flannel.1 [Up, Running, Connected]
    3.cni0 [Up, Running, Connected]
    4.vethbb8ceac2 [Up, Running, Connected]
    5.vetheb93d5af [Up, Running, Connected]
    6.any (Pseudo-device that captures on all interfaces) [Up, Running]
    7.lo [Up, Running, Loopback]
    [2]+  Terminated              tcpdump -tni lo
    root@node01:~# tcpdump -Y | head -1; exit
    tcpdump: invalid option -- 'Y'
    tcpdump version 4.99.4
    libpcap version 1.10.4 (with TPACKET_V3)
    OpenSSL 3.0.13 30 Jan 2024
    Usage: tcpdump [-AbdDefhHIJKlLnNOpqStuUvxX#] [ -B size ] [ -c count ] [--count]
    		[ -C file_size ] [ -E algo:secret ] [ -F file ] [ -G seconds ]
    		[ -i interface ] [ --immediate-mode ] [ -j tstamptype ]
    		[ -M secret ] [ --number ] [ --print ] [ -Q in|out|inout ]
    		[ -r file ] [ -s snaplen ] [ -T type ] [ --version ]
    		[ -V file ] [ -w file ] [ -W filecount ] [ -y datalinktype ]
    		[ --time-stamp-precision precision ] [ --micro ] [ --nano ]
    		[ -z postrotate-command ] [ -Z user ] [ expression ]
    logout
    candidate@node01:~$ tcpdump
    tcpdump: eth0: You don't have permission to perform this capture on that device
    (Attempt to create packet socket failed - CAP_NET_RAW may be required)
    "
  `);
});

it('kubectl traffic to the API server is visible but encrypted', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh controlplane');
  const screen = await user.type(
    'sudo tcpdump -c 4 -tnqi lo port 6443 & sleep 1; sudo kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes -o name; wait',
  );
  expect(screen).toMatchInlineSnapshot(`
    "candidate@controlplane:~$ sudo tcpdump -c 4 -tnqi lo port 6443 & sleep 1; sudo kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes -o name; wait
    [1] 4000
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on lo, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    node/controlplane
    node/node01
    node/node02
    IP 172.30.1.2.59942 > 172.30.1.2.6443: tcp 0
    IP 172.30.1.2.6443 > 172.30.1.2.59942: tcp 0
    IP 172.30.1.2.59942 > 172.30.1.2.6443: tcp 0
    IP 172.30.1.2.59942 > 172.30.1.2.6443: tcp 517
    4 packets captured
    7 packets received by filter
    0 packets dropped by kernel
    "
  `);
});

it("tcpdump in a container captures its Pod's interface, in the background or interactively until Ctrl-C", async () => {
  const counts = [/\d+(?= packets received)/g];
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.session([
    'kubectl run web --image=nginx:1.29 --port=80 --expose; kubectl wait --for=condition=Ready pod/web',
    "kubectl run box --image=busybox -- sh -c 'while sleep 3; do wget -qO- web; done'",
    'kubectl debug web --image=nicolaka/netshoot:v0.13 -c look -- tcpdump -tnqc 3 -i eth0 port 80',
  ]);
  expectMasked(await user.type('sleep 12; kubectl logs web -c look'), ...counts).toMatchInlineSnapshot(`
    "candidate@base:~$ sleep 12; kubectl logs web -c look
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on eth0, link-type EN10MB (Ethernet), snapshot length 262144 bytes
    IP 10.244.2.4.<port1> > 10.244.1.4.80: tcp 0
    IP 10.244.1.4.80 > 10.244.2.4.<port1>: tcp 0
    IP 10.244.2.4.<port1> > 10.244.1.4.80: tcp 0
    3 packets captured
    <n> packets received by filter
    0 packets dropped by kernel
    "
  `);

  await user.type(
    'kubectl run shoot --image=nicolaka/netshoot:v0.13 -- sleep 1d; kubectl wait --for=condition=Ready pod/shoot',
  );
  let screen = '';
  const program = user.terminal.run('kubectl exec -it shoot -- bash', (text) => {
    screen += text;
  });
  const lines = ['tcpdump -tnqi eth0 port 81', 'echo fish > x; tail -f x', 'exit'];
  let step = program.next();
  for (let quiet = 0; !step.done;) {
    const wait = step.value;
    quiet = wait.for === 'line' ? 0 : quiet + 1;
    if (wait.for === 'instant') user.cluster.advance(wait.at);
    if (wait.for === 'line') screen += `${lines[0]}\n`;
    step =
      quiet === 4
        ? program.throw(new ShellInterrupted())
        : program.next(wait.for === 'line' ? lines.shift() : undefined);
  }
  expect(screen).toMatchInlineSnapshot(`
    "bash-5.2# tcpdump -tnqi eth0 port 81
    tcpdump: verbose output suppressed, use -v[v]... for full protocol decode
    listening on eth0, link-type EN10MB (Ethernet), snapshot length 262144 bytes

    0 packets captured
    0 packets received by filter
    0 packets dropped by kernel
    bash-5.2# echo fish > x; tail -f x
    fish
    bash-5.2# exit
    command terminated with exit code 130
    "
  `);
});

it('omits only the data truncated by the snapshot length', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  expectMasked(
    (
      await user.session([
        'kubectl run box --overrides=\'{"spec":{"nodeName":"node01"}}\' --image=busybox -- sh -c \'while sleep 5; do nslookup kubernetes.default.svc.cluster.local; done\'; kubectl wait --for=condition=Ready pod/box',
        'ssh node01',
        'sudo tcpdump -c 1 -tnqi cni0 -s 60 icmp or port 53 2>/dev/null',
        'sudo tcpdump -c 2 -tni cni0 -s 60 dst host 10.96.0.10 2>/dev/null',
      ])
    )
      .split('\n')
      .slice(-5)
      .join('\n'),
  ).toMatchInlineSnapshot(`
    "IP 10.244.1.4.<port1> > 10.96.0.10.53: UDP, length 54
    candidate@node01:~$ sudo tcpdump -c 2 -tni cni0 -s 60 dst host 10.96.0.10 2>/dev/null
    IP 10.244.1.4.<port2> > 10.96.0.10.53: <seq1>+ [|domain]
    IP 10.244.1.4.<port2> > 10.96.0.10.53: <seq2>+ [|domain]
    "
  `);
});
