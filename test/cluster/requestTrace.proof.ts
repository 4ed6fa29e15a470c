// Tests that the recorded path of a request ends at the right hop, and agrees with what the client reports.
import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { getChosenRelease } from '#app/content/release.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderConnection, renderConnectionPage } from '#app/ui/text/connection.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { widthOf } from '#app/ui/text/width.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import type { ProfileName } from '#cluster/profiles/names.ts';
import { seededInt } from '#lib/sim/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../practice/labs/learner.ts';

const onNode = (node: string): string => `--overrides='{"spec":{"nodeName":"${node}"}}'`;
const apply = (apiVersion: string, kind: string, name: string, spec: string): string =>
  `echo '{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, spec: ${spec}}' | sed '1i ---' | kubectl apply -f -`;
const policy = (name: string, pod: string, rest: string): string =>
  apply('networking.k8s.io/v1', 'NetworkPolicy', name, `{podSelector: {matchLabels: {run: ${pod}}}, ${rest}}`);

function run(cluster: Cluster, script: string): Cluster {
  expect(runScript(cluster, `set -e\n${script}`), script).toMatchObject({ status: 0 });
  cluster.advance(cluster.now + 40_000);
  return cluster;
}

const setup = `kubectl run client --image=nicolaka/netshoot ${onNode('node01')} -- sleep 1d
kubectl run near --image=nginx ${onNode('node01')}
kubectl run web --image=nginx ${onNode('node02')}
kubectl expose pod near --port=80
kubectl expose pod web --port=80 --type=NodePort --overrides='{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'`;

const clusters = new Map<ProfileName, Cluster>();

function prepare(profile: ProfileName, script: string): Cluster {
  const base =
    clusters.get(profile) ?? run(new Cluster(initialClusterState(profile, getChosenRelease()), false), setup);
  clusters.set(profile, base);
  return run(new Cluster(copyClusterState(base.state), false), script);
}

const faults = {
  none: 'true',
  selector: 'kubectl set selector svc web run=other',
  targetPort: `kubectl patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`,
  local: `kubectl patch svc web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`,
  ingress: policy('closed', 'web', 'policyTypes: [Ingress]'),
  egress: policy('silent', 'client', 'policyTypes: [Egress]'),
  onlyDns: policy('dns', 'client', 'policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]'),
  coredns: 'kubectl scale deployment coredns -n kube-system --replicas=0',
  vxlan: 'ssh node02 sudo iptables -I INPUT -p udp --dport 8472 -j DROP',
  reject: 'ssh node02 sudo iptables -I FORWARD -p tcp --dport 80 -j REJECT',
  reply: 'ssh node02 sudo iptables -I FORWARD -p tcp --sport 80 -j DROP',
  forwarding: 'ssh node02 sudo sysctl -w net.ipv4.ip_forward=0',
  proxy: `kubectl delete ds kube-proxy -n kube-system; sleep 40; kubectl expose pod web --port=80 --name=late`,
};

const curl = 'curl -sS -m 200 -o /dev/null -w "=%{http_code}"';
const fromPod = `kubectl exec client -- ${curl}`;
const addressOf = (service: string): string => `$(kubectl get svc ${service} -o jsonpath={.spec.clusterIP})`;
const podAddress = '$(kubectl get pod web -o jsonpath={.status.podIP})';

/** Returns the kinds of the hops that the request reached, and what happened at the last one. */
function trace(cluster: Cluster, line: string) {
  const before = cluster.state.lastRequest;
  const { stdout, stderr } = runScript(cluster, line);
  const lastRequest = cluster.state.lastRequest === before ? undefined : cluster.state.lastRequest;
  const hops = lastRequest?.hops ?? [];
  const last = hops.find(({ failure }) => failure) ?? hops.at(-1);
  const kinds = hops.slice(0, last ? hops.indexOf(last) + 1 : 0).map(({ kind }) => kind);
  return { output: stdout + stderr, last, request: lastRequest, path: `${kinds.join(' ')}: ${last?.event}` };
}

it.each<[keyof typeof faults, string, string]>([
  ['none', `${fromPod} web`, 'pod dns service route tunnel pod: responded'],
  ['none', `${fromPod} near`, 'pod dns service bridge pod: responded'],
  ['none', `${fromPod} example.com`, 'pod dns address: responded'],
  ['none', `${fromPod} wbe`, 'pod dns: noName'],
  ['none', `${fromPod} web:81`, 'pod dns service: noPort'],
  ['none', 'kubectl exec client -- ping -c 3 -W 1 web', 'pod dns service: noPing'],
  ['none', 'kubectl exec client -- nslookup web', 'pod dns: resolved'],
  ['none', `${curl} node01:30080`, 'host service route tunnel pod: responded'],
  ['none', `${curl} node01:30081`, 'host host: refused'],
  ['none', 'ssh node02 sudo reboot; ping -c 1 -W 1 node02', 'host host: timeout'],
  ['none', `${curl} ${addressOf('web')}`, 'host route: unroutable'],
  [
    'selector',
    'kubectl run t --image=busybox --rm -i --restart=Never -- wget -T 2 web',
    'pod dns service: noEndpoints',
  ],
  ['targetPort', `${fromPod} web`, 'pod dns service route tunnel pod: refused'],
  ['local', `${curl} node01:30080`, 'host service: localPolicy'],
  ['local', `ssh controlplane ${curl} node01:30080`, 'host service: localPolicy'],
  ['local', `ssh node01 ${curl} node01:30080`, 'host service route tunnel pod: responded'],
  ['local', `${fromPod} 172.30.2.2:30080`, 'pod service route tunnel pod: responded'],
  ['ingress', `${fromPod} web`, 'pod dns service route tunnel policy: deniedIngress'],
  ['ingress', `kubectl exec client -- ping -c 1 -W 1 ${podAddress}`, 'pod route tunnel policy: deniedIngress'],
  ['egress', `${fromPod} web`, 'pod dns: deniedEgress'],
  ['onlyDns', `${fromPod} web`, 'pod dns service policy: deniedEgress'],
  ['coredns', `${fromPod} web`, 'pod dns: noEndpoints'],
  ['vxlan', `${fromPod} ${podAddress}`, 'pod route tunnel firewall: firewallDrop'],
  ['reject', `${fromPod} ${podAddress}`, 'pod route tunnel firewall: rejected'],
  ['reply', `${fromPod} ${podAddress}`, 'pod route tunnel pod reply: firewallDrop'],
  ['forwarding', `${fromPod} ${podAddress}`, 'pod route tunnel kernel: kernelDrop'],
  ['proxy', `${fromPod} late`, 'pod dns service: staleRules'],
])('with the fault "%s", %s takes the path %s', (fault, line, path) => {
  expect(trace(prepare('standard', faults[fault]), line).path).toBe(path);
});

const gateway = '{gatewayClassName: edge, listeners: [{name: http, protocol: HTTP, port: 80}]}';
const route = '{parentRefs: [{name: front}], hostnames: [a.example], rules: [{backendRefs: [{name: web, port: 80}]}]}';

it.each([
  ['ing', 'ingress', "kubectl create ingress web --class=edge --rule='a.example/*=web:80'"],
  [
    'gw',
    'gateway',
    `${apply('gateway.networking.k8s.io/v1', 'Gateway', 'front', gateway)}
${apply('gateway.networking.k8s.io/v1', 'HTTPRoute', 'web', route)}`,
  ],
] as const)('follows a request through the proxy of the profile %s', { tags: ['nightly'] }, (profile, kind, script) => {
  const send = (fault: keyof typeof faults, host = 'a.example'): string =>
    trace(prepare(profile, `${script}\n${faults[fault]}`), `${curl} -H 'Host: ${host}' 172.30.1.200`).path.replace(
      / (route tunnel|bridge)/g,
      '',
    );
  expect([send('none'), send('none', 'b.example'), send('selector'), send('ingress'), send('targetPort')]).toEqual([
    `host service ${kind} pod: responded`,
    `host service ${kind}: noRule`,
    `host service ${kind} service: emptyBackend`,
    `host service ${kind} policy: deniedIngress`,
    `host service ${kind} pod: refused`,
  ]);
});

/** Returns one line for each request, with the captions of its proxy, any outdated rule, and the hop at which it fails. */
function listCaptions(cluster: Cluster, lines: readonly string[]): string {
  const style = { width: 200, theme: createTheme(0), translations: loadTranslations('en') };
  return lines
    .map((line) => {
      const { request } = trace(cluster, line);
      const rows = request ? renderConnectionPage(request, style).slice(-request.hops.length) : [];
      return rows
        .map(stripVTControlCharacters)
        .filter((row) => /^×|^. (Ingress|Gateway)|outdated/.test(row))
        .join(' ')
        .replace(/ {2,}\S+ {2,}/g, ': ')
        .replace(/10\.244\.\d+\.\d+/g, 'POD');
    })
    .join('\n');
}

it('shows why a lookup, a Service or an open connection fails', { tags: ['nightly'] }, () => {
  const cluster = prepare(
    'standard',
    `${faults.local}
kubectl patch svc web -p '{"spec":{"internalTrafficPolicy":"Local"}}'
kubectl run db --image=redis --port=6379 --expose
kubectl run broken --image=nginx:missing --port=80 --expose`,
  );
  expect(
    listCaptions(cluster, [
      `ssh node01 ${curl} web.default`,
      'kubectl exec client -- dig @8.8.8.8 web.default',
      `${curl} node01:30080`,
      ...['web', 'broken', 'db:6379', 'https://near:80', 'https://kubernetes'].map((url) => `${fromPod} ${url}`),
      'kubectl run t --image=curlimages/curl --rm -i --restart=Never -- curl https://kubernetes',
      'openssl s_client -connect node02:30080 </dev/null',
    ]),
  ).toMatchInlineSnapshot(`
    "× DNS: the host's resolver has no address for web.default
    × DNS: 8.8.8.8 has no address for web.default
    × Service web: externalTrafficPolicy Local, no Pod on this node: dropped
    × Service web: internalTrafficPolicy Local, no Pod on this node: dropped
    × Service broken: its Pods are not ready: refused
    × Pod db: no valid HTTP response
    × Pod near: TLS handshake fails: the port does not use TLS
    × Host controlplane: TLS verification fails: unable to get local issuer certificate
    × Host controlplane: TLS verification fails: unable to get local issuer certificate
    × Pod web: TLS handshake fails: the port does not use TLS"
  `);
});

it('shows the rules that kube-proxy has not updated', () => {
  const cluster = prepare(
    'standard',
    `${faults.selector}
${faults.proxy}
kubectl set selector svc web run=web
kubectl create service nodeport new --tcp=80 --node-port=30081
kubectl delete pod near`,
  );
  expect(listCaptions(cluster, [`${fromPod} web`, `${curl} node01:30081`, `${fromPod} near`])).toMatchInlineSnapshot(`
    "× Service web: kube-proxy has not updated the rules here: refused
    × Service new: kube-proxy has not updated the rules here: refused
    ✓ Service near: an outdated rule sends port 80 to POD:80 × Server POD          no Pod or host has this address"
  `);
});

it('shows why an Ingress request fails', () => {
  const annotate = '--annotation=nginx.ingress.kubernetes.io';
  const backends = {
    missing: 'gone:80',
    port: 'web:81',
    external: 'external:80',
    https: `web:80 ${annotate}/backend-protocol=HTTPS`,
    range: `web:80 ${annotate}/whitelist-source-range=192.0.2.0/24`,
    secret: `web:80 ${annotate}/auth-type=basic ${annotate}/auth-secret=gone`,
  };
  const cluster = prepare(
    'ing',
    [
      'kubectl create service externalname external --external-name=gone.invalid',
      'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout /tmp/key -out /tmp/crt',
      'kubectl create secret tls other --key=/tmp/key --cert=/tmp/crt',
      ...Object.entries({ ...backends, tls: 'web:80,tls=other' }).map(
        ([name, rest]) => `kubectl create ingress ${name} --class=edge --rule=${name}/=${rest}`,
      ),
    ].join('\n'),
  );
  expect(
    listCaptions(cluster, [
      ...Object.keys(backends).map((host) => `${curl} -H 'Host: ${host}' 172.30.1.200`),
      `${curl} -H 'Host: port' 172.30.1.200/other`,
      `${curl} 172.30.1.200:443`,
      ...['', '--cacert /tmp/crt', '-k --tls-max 1.1', '-k'].map(
        (flags) => `${curl} ${flags} --resolve tls:443:172.30.1.200 https://tls`,
      ),
    ]),
  ).toMatchInlineSnapshot(`
    "✓ Ingress: routes missing/ to gone × Service gone: not found in namespace default: 503
    ✓ Ingress: routes port/ to web × Service web: has no port 81: 503
    ✓ Ingress: routes external/ to external × Service external: externalName does not resolve: 502
    ✓ Ingress: forwards https/, then returns 502 × Pod web: TLS handshake fails: the port does not use TLS
    × Ingress: client address not allowed: 403
    × Ingress: invalid configuration for secret/: 503
    × Ingress: no rule matches port/other: 404
    × Ingress: plain HTTP on an HTTPS port: 400
    × Ingress: TLS verification fails: self-signed certificate
    × Ingress: certificate is not valid for tls
    × Ingress: TLS handshake fails: no common version
    ✓ Ingress: routes tls/ to web"
  `);
});

it('shows why a Gateway request fails', () => {
  const mirror = '{type: RequestMirror, requestMirror: {backendRef: {name: near, port: 80}}}';
  const rules = [
    'backendRefs: [{name: kube-dns, namespace: kube-system, port: 53}]',
    'backendRefs: [{name: web, port: 81}]',
    'backendRefs: [{name: web, kind: Pod, port: 80}]',
    `backendRefs: [{name: gone, port: 80}], filters: [${mirror}]`,
    'backendRefs: [{name: web, port: 80}]',
  ].map((rule, i) => `{matches: [{path: {value: /${i}}}], ${rule}}`);
  const cluster = prepare(
    'gw',
    `${apply('gateway.networking.k8s.io/v1', 'Gateway', 'front', gateway)}
${apply('gateway.networking.k8s.io/v1', 'HTTPRoute', 'web', `{parentRefs: [{name: front}], rules: [${rules.join()}]}`)}`,
  );
  expect(
    listCaptions(
      cluster,
      rules.map((_, i) => `${fromPod} -H 'Host: a' 172.30.1.200/${i}`),
    ),
  ).toMatchInlineSnapshot(`
    "✓ Gateway: routes a/0 to kube-dns × Service kube-dns: no matching ReferenceGrant in namespace kube-system: 500
    ✓ Gateway: routes a/1 to web × Service web: has no port 81: 500
    × Gateway: invalid backend for a/2: 500
    ✓ Gateway: routes a/3 to gone × Service gone: not found in namespace default: 500
    ✓ Gateway: routes a/4 to web × Pod web: returns 404"
  `);
});

/** What curl has reported, in the terms of a hop. */
function classifyOutput(output: string): string | undefined {
  if (/resolv/i.test(output)) return 'dns';
  if (/\(28\)/.test(output)) return 'timeout';
  if (/\(7\)/.test(output)) return 'refused';
  return /=[23]\d\d/.test(output) ? undefined : 'error';
}

it.each(Array.from({ length: 16 }, (_, seed) => seed))('agrees with curl after random faults (seed %i)', (seed) => {
  const pick = (items: readonly string[], ...key: (string | number)[]): string =>
    items[seededInt(items.length, 'trace', seed, ...key)] ?? '';
  const cluster = prepare('standard', [...new Set([0, 1, 2].map((i) => pick(Object.values(faults), i)))].join('\n'));
  const clients = [fromPod, fromPod, curl, `ssh node01 ${curl}`, `ssh node02 ${curl}`];
  const targets = [
    ...['web', 'near', 'web/missing', 'web:81', 'nowhere', 'node01:30080', 'node02:30080', 'localhost:30080'],
    ...[addressOf('web'), addressOf('near'), podAddress, `${podAddress}:81`, '10.244.2.99', '172.30.2.3:30080'],
  ];
  const style = { width: 78, theme: createTheme(0), translations: loadTranslations(seed % 2 ? 'ko' : 'en') };
  for (let i = 0; i < 20; i++) {
    const line = `${pick(clients, 'client', i)} ${pick(targets, 'target', i)}`;
    const { output, last, request } = trace(cluster, line);
    // curl has one exit status for both.
    const failure = last?.kind === 'dns' ? 'dns' : last?.failure?.replace('unreachable', 'refused');
    expect([Boolean(request), failure], `${line}\n${output}`).toEqual([true, classifyOutput(output)]);
    const lines = request ? renderConnection(request, 8, style) : [];
    expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(style.width);
    expect(lines.join().includes('×')).toBe(failure !== undefined);
  }
});
