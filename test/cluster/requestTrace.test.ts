// Tests that the recorded path of a request ends at the right hop, and agrees with what the client reports.
// @module-tag long
import { expect, it } from 'vitest';
import { getChosenRelease } from '#app/content/release.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderConnection } from '#app/ui/text/connection.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { widthOf } from '#app/ui/text/width.ts';
import { Cluster } from '#cluster/index.ts';
import type { ProfileName } from '#cluster/profiles/names.ts';
import { seededInt } from '#lib/sim/index.ts';
import { runScript } from '#practice/session/scripts/userScript.ts';
import { copyClusterState } from '#practice/session/world.ts';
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
  ['none', `${curl} ${addressOf('web')}`, 'host route: unroutable'],
  [
    'selector',
    'kubectl run t --image=busybox --rm -i --restart=Never -- wget -T 2 web',
    'pod dns service: noEndpoints',
  ],
  ['targetPort', `${fromPod} web`, 'pod dns service route tunnel pod: refused'],
  ['local', `${curl} node01:30080`, 'host service: noLocalEndpoint'],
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
] as const)('follows a request through the proxy of the profile %s', (profile, kind, script) => {
  const send = (fault: keyof typeof faults, host = 'a.example'): string =>
    trace(prepare(profile, `${script}\n${faults[fault]}`), `${curl} -H 'Host: ${host}' 172.30.1.200`).path.replace(
      / (route tunnel|bridge)/g,
      '',
    );
  expect([send('none'), send('none', 'b.example'), send('selector'), send('ingress'), send('targetPort')]).toEqual([
    `host service ${kind} pod: responded`,
    `host service ${kind}: noRule`,
    `host service ${kind}: noBackend`,
    `host service ${kind} policy: deniedIngress`,
    `host service ${kind} pod: refused`,
  ]);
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
