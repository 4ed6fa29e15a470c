// Tests that CoreDNS responds according to its loaded Corefile, both as the cluster DNS and in a user-deployed Pod.
import { beforeAll, describe, expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, pass, apply, cluster } = createKubectlTerminal();

const pod = (name: string, image: string, more = 'command: [sleep, 1d]'): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec: {containers: [{name: c, image: "${image}", ${more}}], volumes: [{name: conf, configMap: {name: ${name}, optional: true}}]}
---`;

const indented = (text: string): string => text.trim().replace(/^/gm, '    ');

const ownCorefile = `
(usual) {
    errors
    log
}
mill.lab:5300 {
    import usual
    hosts {
        10.1.2.3 wheel.mill.lab wheel
    }
}
{$ZONE}:5300 {
    import usual
    template IN A {
        match "^n(?P<n>[0-9]+)\\.stone\\.lab\\.$"
        answer "{{ .Name }} 60 IN A 10.9.9.{{ .Group.n }}"
        fallthrough
    }
    forward stone.lab 10.96.7.99
}
river.lab:5300 {
    import usual
    file /conf/river.db
}`;

const river = `
$ORIGIN river.lab.
@       3600 IN SOA ns.river.lab. keeper.river.lab. (
                7 ; serial
                2h 1h 2w 1h )
        IN NS ns
bank    60 IN A 10.1.2.4
shore   IN CNAME bank
*.reed  IN A 10.1.2.5`;

apply(`${pod('box', 'busybox:1.36')}${pod('shoot', 'nicolaka/netshoot')}
apiVersion: v1
kind: ConfigMap
metadata: {name: names}
data:
  Corefile: |
${indented(ownCorefile)}
  river.db: |
${indented(river)}
---${pod('names', 'coredns/coredns:1.14.2', 'args: [-conf, /conf/Corefile], env: [{name: ZONE, value: stone.lab}], volumeMounts: [{name: conf, mountPath: /conf}]')}
apiVersion: v1
kind: Service
metadata: {name: names}
spec: {clusterIP: 10.96.7.53, selector: {app: names}, ports: [{port: 53, targetPort: 5300, protocol: UDP}]}
`);

/** Sets the cluster's Corefile, with `lines` inside its single server block and `behind` appended after it. */
function configure(lines: string, behind = ''): void {
  apply(`
apiVersion: v1
kind: ConfigMap
metadata: {name: coredns, namespace: kube-system}
data:
  Corefile: |
    .:53 {
        errors
        health {
           lameduck 5s
        }
        ready
        ${lines.replaceAll('\n', '\n        ')}
        kubernetes cluster.local in-addr.arpa ip6.arpa {
           pods verified
           fallthrough in-addr.arpa ip6.arpa
        }
        forward . /etc/resolv.conf
        cache 30
        loop
        reload 10s 0s
        loadbalance
    }
${behind.replace(/^/gm, '    ')}`);
}

const failed = 'command terminated with exit code 1\n[1]\n';
/** Returns the output of BusyBox nslookup for an IPv4 query, without the server lines. */
const runNslookup = (name: string, server = ''): string =>
  type(`exec box -- nslookup -type=a ${name} ${server}`.trim()).replace(/^Server:.*\nAddress:.*\n\n/, '');
const resolvedOutput = (name: string, address: string): string => `Name:\t${name}\nAddress: ${address}\n\n`;
const unresolvedOutput = (name: string, why = 'NXDOMAIN'): string =>
  `** server can't find ${name}: ${why}\n\n${failed}`;

describe('a user-deployed CoreDNS behind a Service', () => {
  test.each([
    ['hosts', 'wheel.mill.lab', resolvedOutput('wheel.mill.lab', '10.1.2.3')],
    [
      'hosts without fallthrough cannot say that there is no such name',
      'race.mill.lab',
      unresolvedOutput('race.mill.lab', 'SERVFAIL'),
    ],
    ['template, in a zone that a variable names', 'n7.stone.lab', resolvedOutput('n7.stone.lab', '10.9.9.7')],
    [
      'file, with an alias',
      'shore.river.lab',
      `shore.river.lab\tcanonical name = bank.river.lab\n${resolvedOutput('bank.river.lab', '10.1.2.4')}`,
    ],
    ['any name below one', 'a.reed.river.lab', resolvedOutput('a.reed.river.lab', '10.1.2.5')],
    ['a zone with a file says what there is not', 'sea.river.lab', unresolvedOutput('sea.river.lab')],
    ['a zone that it does not serve', 'example.com', unresolvedOutput('example.com', 'REFUSED')],
  ])('%s', (_, name, screen) => expect(runNslookup(name, '10.96.7.53')).toBe(screen));

  test('logs each query in order, and the reason for a failed one', () => {
    const earlierQueries = type('logs names').match(/^\[INFO\].*\n/gm) ?? [];
    for (const name of ['wheel.mill.lab', 'race.mill.lab', 'n7.stone.lab', 'moss.stone.lab'])
      runNslookup(name, '10.96.7.53');
    const log = type('logs names')
      .replace(earlierQueries.join(''), '')
      .replace(/[\d.]+s$/gm, 'TOOK')
      .replace(/:\d{5}\b/g, ':PORT')
      .replace(/ - \d+/g, ' - ID')
      .replace(/10\.244\.\d+\.\d+/g, 'POD');
    expect(log).toBe(`maxprocs: Leaving GOMAXPROCS=2: CPU quota undefined
mill.lab.:5300
river.lab.:5300
stone.lab.:5300
CoreDNS-1.14.2
linux/amd64, go1.26.1, dd1df4f
[INFO] POD:PORT - ID "A IN wheel.mill.lab. udp 32 false 512" NOERROR qr,aa,rd 62 TOOK
[INFO] POD:PORT - ID "A IN race.mill.lab. udp 31 false 512" SERVFAIL qr,rd 31 TOOK
[INFO] POD:PORT - ID "A IN n7.stone.lab. udp 30 false 512" NOERROR qr,aa,rd 58 TOOK
[INFO] POD:PORT - ID "A IN moss.stone.lab. udp 32 false 512" SERVFAIL qr,rd 32 TOOK
[ERROR] plugin/errors: 2 moss.stone.lab. A: read udp POD:PORT->10.96.7.99:53: i/o timeout
`);
  });
});

test('the cluster DNS reloads a changed Corefile, and keeps the old one if the new one is invalid', () => {
  expect(runNslookup('sail.lab')).toBe(unresolvedOutput('sail.lab'));
  configure(
    'rewrite name exact sail.lab kubernetes.default.svc.cluster.local',
    'mill.lab {\n    forward dns://.:53 10.96.7.53\n}',
  );
  pass(120);
  expect(runNslookup('sail.lab')).toBe(resolvedOutput('sail.lab', '10.96.0.1'));
  expect(runNslookup('wheel.mill.lab')).toBe(resolvedOutput('wheel.mill.lab', '10.1.2.3'));
  configure('rewritten name sail.lab example.com');
  pass(120);
  expect(runNslookup('sail.lab')).toBe(resolvedOutput('sail.lab', '10.96.0.1'));
  const log = type('-n kube-system logs deploy/coredns --tail=6')
    .replace(/^Found.*\n/, '')
    .replace(/[0-9a-f]{128}/g, 'HASH');
  expect(log).toBe(`[INFO] Reloading
[INFO] plugin/reload: Running configuration SHA512 = HASH
[INFO] Reloading complete
[INFO] Reloading
[ERROR] Restart failed: /etc/coredns/Corefile:7 - Error during parsing: Unknown directive 'rewritten'
[ERROR] plugin/reload: Corefile changed but reload failed: starting with listener file descriptors: /etc/coredns/Corefile:7 - Error during parsing: Unknown directive 'rewritten'
`);
});

test('CoreDNS exits at startup if it detects a forwarding loop', () => {
  apply(`${pod('round', 'coredns/coredns:1.14.2', 'args: [-conf, /conf/Corefile], volumeMounts: [{name: conf, mountPath: /conf}]')}
apiVersion: v1
kind: ConfigMap
metadata: {name: round}
data: {Corefile: ". {\\n loop\\n forward . 127.0.0.1\\n}\\n"}
`);
  expect(type('logs round').split('\n').at(-2)).toMatch(
    /^\[FATAL\] plugin\/loop: Loop \(127\.0\.0\.1:\d+ -> :53\) detected for zone "\.", see https:\/\/coredns\.io\/plugins\/loop#troubleshooting\. Query: "HINFO \d+\.\d+\."$/,
  );
  expect(type('get pod round --no-headers')).toMatch(/0\/1 +(Error|CrashLoopBackOff)/);
});

test("the Default DNS policy uses the node's resolver, so a kubelet that passes on a loopback address causes a loop", () => {
  const outside = (name: string): string =>
    pod(name, 'busybox:1.36').replace('spec: {', 'spec: {dnsPolicy: Default, nodeName: node01, ');
  apply(outside('far'));
  expect(type('exec far -- cat /etc/resolv.conf')).toBe('nameserver 1.1.1.1\nsearch .\n');
  // The configuration that the kubelet read at startup.
  const node = cluster.state.hosts.find(({ name }) => name === 'node01');
  const before = node?.kubeletConfig ?? node?.files['/var/lib/kubelet/config.yaml']?.text;
  Object.assign(node ?? {}, { kubeletConfig: before?.replace(/^resolvConf: .*/m, 'resolvConf: /etc/resolv.conf') });
  apply(outside('near'));
  expect(type('exec near -- cat /etc/resolv.conf')).toContain('nameserver 127.0.0.53\n');
  Object.assign(node ?? {}, { kubeletConfig: before });
});

describe("BIND's dig and nslookup", () => {
  // This Corefile leaves the TTL at its default.
  beforeAll(() => {
    configure('');
    pass(120);
  });

  test.each([
    [
      'dig +noall +answer SRV _https._tcp.kubernetes.default.svc.cluster.local',
      '_https._tcp.kubernetes.default.svc.cluster.local. 5 IN SRV 0 100 443 kubernetes.default.svc.cluster.local.\n',
    ],
    ['dig +short -x 10.96.0.1', 'kubernetes.default.svc.cluster.local.\n'],
    ['dig +short +search kubernetes.default', '10.96.0.1\n'],
    [
      'dig @10.96.7.53 -p 5300 +short wheel.mill.lab',
      `${';; communications error to 10.96.7.53#5300: timed out\n'.repeat(3)};; no servers could be reached\n`,
    ],
    [
      'nslookup -type=txt dns-version.cluster.local',
      'Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\ndns-version.cluster.local\ttext = "1.1.0"\n\n',
    ],
    [
      'nslookup -type=aaaa kubernetes.default',
      "Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\n*** Can't find kubernetes.default: No answer\n\n",
    ],
    ['host kubernetes.default', 'kubernetes.default.svc.cluster.local has address 10.96.0.1\n'],
  ])('%s', (line, screen) =>
    expect(type(`exec shoot -- ${line}`).replace(/command terminated.*\n.*\n/, '')).toBe(screen),
  );
});

test('without permission to watch Services, running instances serve from their cache and new ones stay unready', () => {
  configure('log');
  type('delete clusterrolebinding system:coredns');
  type('-n kube-system rollout restart deployment coredns');
  pass(60);
  const pods = type('-n kube-system get pods -l k8s-app=kube-dns --no-headers').trim().split('\n');
  expect(pods.map((line) => line.split(/ +/).slice(1, 3).join(' ')).sort()).toEqual([
    '0/1 Running',
    '0/1 Running',
    '1/1 Running',
  ]);
  expect(runNslookup('kubernetes.default.svc.cluster.local')).toBe(
    resolvedOutput('kubernetes.default.svc.cluster.local', '10.96.0.1'),
  );
});
