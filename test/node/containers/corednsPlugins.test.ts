// Tests the CoreDNS plugins that filter or alter responses: acl, autopath, dns64 and k8s_external.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();

const corefile = (zones: string): string => `
apiVersion: v1
kind: ConfigMap
metadata: {name: names}
data:
  Corefile: |
    ${zones.trim().replaceAll('\n', '\n    ')}
`;

const own = `
.:53 {
    log
    acl shut.lab {
        allow type AAAA
        block type TXT
        filter type MX
        drop
    }
    dns64 {
        allow_ipv4
    }
    autopath @kubernetes
    k8s_external outside.lab
    kubernetes cluster.local {
        pods verified
    }
    hosts {
        10.1.2.3 wheel.lab
        fallthrough
    }
    forward . 10.96.0.10
    reload 10s 0s
}`;

apply(`${corefile(own)}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: reader}
---
apiVersion: v1
kind: Pod
metadata: {name: names, labels: {app: names}}
spec:
  serviceAccountName: reader
  containers:
    - {name: c, image: "coredns/coredns:1.14.2", workingDir: /conf, args: [-conf, Corefile], volumeMounts: [{name: conf, mountPath: /conf}]}
  volumes: [{name: conf, configMap: {name: names}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:coredns"}
subjects: [{kind: ServiceAccount, name: reader, namespace: default}]
---
apiVersion: v1
kind: Service
metadata: {name: names}
spec: {clusterIP: 10.96.7.53, selector: {app: names}, externalIPs: [192.0.2.53], ports: [{name: dns, port: 53, protocol: UDP}]}
---
apiVersion: v1
kind: Pod
metadata: {name: box}
spec:
  dnsPolicy: None
  dnsConfig: {nameservers: [10.96.7.53], searches: [default.svc.cluster.local, svc.cluster.local, cluster.local], options: [{name: ndots, value: "5"}]}
  containers: [{name: c, image: "nicolaka/netshoot", command: [sleep, 1d]}]
`);

const dig = (words: string): string => type(`exec box -- dig ${words}`);
const short = (words: string): string =>
  dig(`+noall +answer +authority +comments ${words}`)
    .replace(/id: \d+/, 'id: ID')
    .replace(/COOKIE: \w+/, 'COOKIE: ID')
    .replace(/ \d{10} /, ' SERIAL ');

test('acl blocks, filters or drops queries', () => {
  expect(short('TXT a.shut.lab')).toMatchInlineSnapshot(`
    ";; Got answer:
    ;; ->>HEADER<<- opcode: QUERY, status: REFUSED, id: ID
    ;; flags: qr rd; QUERY: 1, ANSWER: 0, AUTHORITY: 0, ADDITIONAL: 1
    ;; WARNING: recursion requested but not available

    ;; OPT PSEUDOSECTION:
    ; EDNS: version: 0, flags:; udp: 1232
    ; EDE: 15 (Blocked)
    "
  `);
  expect(short('MX a.shut.lab')).toMatchInlineSnapshot(`
    ";; Got answer:
    ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: ID
    ;; flags: qr rd; QUERY: 1, ANSWER: 0, AUTHORITY: 0, ADDITIONAL: 1
    ;; WARNING: recursion requested but not available

    ;; OPT PSEUDOSECTION:
    ; EDNS: version: 0, flags:; udp: 1232
    ; EDE: 17 (Filtered)
    "
  `);
  expect(dig('+tries=1 +time=1 A a.shut.lab')).toMatchInlineSnapshot(`
    ";; communications error to 10.96.7.53#53: timed out
    ;; communications error to 10.96.7.53#53: timed out
    ;; communications error to 10.96.7.53#53: timed out

    ; <<>> DiG 9.18.39 <<>> +tries=1 +time=1 A a.shut.lab
    ;; global options: +cmd
    ;; no servers could be reached
    command terminated with exit code 9
    [9]
    "
  `);
});

test('dns64 synthesizes IPv6 addresses for hosts that have none', () => {
  expect(dig('+noall +answer AAAA wheel.lab')).toBe('wheel.lab.\t\t600\tIN\tAAAA\t64:ff9b::a01:203\n');
});

test('autopath resolves a name at the end of the search path in one query', () => {
  const earlierLog = type('logs names');
  expect(dig('+noall +answer wheel.lab.default.svc.cluster.local')).toMatchInlineSnapshot(`
    "wheel.lab.default.svc.cluster.local. 3600 IN CNAME wheel.lab.
    wheel.lab.		3600	IN	A	10.1.2.3
    "
  `);
  expect(dig('+short names.default.svc.cluster.local')).toBe('10.96.7.53\n');
  type('exec box -- curl -s -m 1 wheel.lab');
  expect(
    type('logs names')
      .slice(earlierLog.length)
      .match(/"A IN wheel.*?"/g),
  ).toMatchInlineSnapshot(`
    [
      ""A IN wheel.lab.default.svc.cluster.local. udp 76 false 1232"",
      ""A IN wheel.lab.default.svc.cluster.local. udp 53 false 512"",
      ""A IN wheel.lab.default.svc.cluster.local. udp 53 false 512"",
    ]
  `);
});

test('k8s_external serves names for external addresses', () => {
  expect(short('names.default.outside.lab')).toMatchInlineSnapshot(`
    ";; Got answer:
    ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: ID
    ;; flags: qr aa rd; QUERY: 1, ANSWER: 1, AUTHORITY: 0, ADDITIONAL: 1
    ;; WARNING: recursion requested but not available

    ;; OPT PSEUDOSECTION:
    ; EDNS: version: 0, flags:; udp: 1232
    ; COOKIE: ID (echoed)
    ;; ANSWER SECTION:
    names.default.outside.lab. 5	IN	A	192.0.2.53

    "
  `);
  expect(dig('+noall +answer +additional SRV _dns._udp.names.default.outside.lab')).toMatchInlineSnapshot(`
    "_dns._udp.names.default.outside.lab. 5 IN SRV	0 100 53 names.default.outside.lab.
    names.default.outside.lab. 5	IN	A	192.0.2.53
    "
  `);
  expect(dig('+noall +answer +additional NS outside.lab')).toMatchInlineSnapshot(`
    "outside.lab.		5	IN	NS	ns1.dns.outside.lab.
    ns1.dns.outside.lab.	5	IN	A	192.0.2.53
    "
  `);
  expect(short('nobody.default.outside.lab')).toMatchInlineSnapshot(`
    ";; Got answer:
    ;; ->>HEADER<<- opcode: QUERY, status: NXDOMAIN, id: ID
    ;; flags: qr aa rd; QUERY: 1, ANSWER: 0, AUTHORITY: 1, ADDITIONAL: 1
    ;; WARNING: recursion requested but not available

    ;; OPT PSEUDOSECTION:
    ; EDNS: version: 0, flags:; udp: 1232
    ; COOKIE: ID (echoed)
    ;; AUTHORITY SECTION:
    outside.lab.		5	IN	SOA	ns1.dns.outside.lab. hostmaster.dns.outside.lab. SERIAL 7200 1800 86400 5

    "
  `);
});

test('kubernetes with verified Pods resolves only the address of a Pod in that namespace', () => {
  const address = type('get pod box -o jsonpath={.status.podIP}');
  const resolve = (namespace: string): string =>
    dig(`+short ${address.replaceAll('.', '-')}.${namespace}.pod.cluster.local`);

  expect([resolve('default'), resolve('kube-system')]).toEqual([`${address}\n`, '']);
});

test('kubernetes has no Pod records by default, and takes a network as a reverse zone', () => {
  apply(corefile('.:53 {\n    kubernetes cluster.local 10.96.0.0/16\n    reload 10s 0s\n}'));
  pass(120);

  expect(dig('+short 10-244-0-9.default.pod.cluster.local')).toBe('');
  expect(dig('+short -x 10.96.7.53')).toBe('names.default.svc.cluster.local.\n');
});

test('reloads a changed Corefile given by a relative path', () => {
  apply(corefile('.:53 {\n    hosts {\n        10.1.2.4 wheel.lab\n    }\n    reload 10s 0s\n}'));
  pass(120);
  expect(dig('+short wheel.lab')).toBe('10.1.2.4\n');
});
