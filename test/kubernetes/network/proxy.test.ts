// Tests that kube-proxy programs Service rules per node, and that the rules go stale without it.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';

const { type, pass, apply, cluster } = createKubectlTerminal();

const on = (node: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: on-${node}}
spec: {nodeName: ${node}, containers: [{name: c, image: "busybox:1.36", command: [sleep, 1d]}]}
---`;
const service = (name: string, address: string, nodePort: number): string => `
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {type: NodePort, clusterIP: ${address}, selector: {app: page}, ports: [{port: 80, nodePort: ${nodePort}}]}
---`;

apply(`${on('node01')}${on('node02')}${service('old', '10.96.20.1', 30_080)}
apiVersion: apps/v1
kind: Deployment
metadata: {name: page}
spec:
  selector: {matchLabels: {app: page}}
  template:
    metadata: {labels: {app: page}}
    spec: {nodeName: node02, containers: [{name: c, image: hashicorp/http-echo, args: ["-text=hello", "-listen=:80"]}]}
`);

const asked = (node: string, to: string): string =>
  type(`exec on-${node} -- wget -qO- -T 2 ${to}`).split('\n')[0] as string;
const place = (node: string): string => cluster.state.hosts.find(({ name }) => name === node)?.facts.address ?? '';
/** Restricts kube-proxy to the nodes that match the selector. */
function proxyOn(selector: string): void {
  type(
    `-n kube-system patch daemonset kube-proxy --type=json -p '[{"op":"replace","path":"/spec/template/spec/nodeSelector","value":${selector}}]'`,
  );
  pass(40);
}

test('on a node without kube-proxy, new Services are unreachable and old ones keep stale endpoints', () => {
  proxyOn('{"kubernetes.io/hostname":"node02"}');
  apply(service('new', '10.96.20.2', 30_081));
  expect([asked('node01', 'old'), asked('node01', 'new'), asked('node02', 'new')]).toEqual([
    'hello',
    'wget: download timed out',
    'hello',
  ]);
  // A NodePort depends on the rules of the node that receives the connection.
  expect([asked('node02', `${place('node01')}:30081`), asked('node01', `${place('node02')}:30081`)]).toEqual([
    expect.stringContaining('Connection refused'),
    'hello',
  ]);
  type('delete pod -l app=page --now');
  pass(20);
  expect([asked('node01', 'old'), asked('node02', 'old')]).toEqual([
    expect.stringContaining('No route to host'),
    'hello',
  ]);

  proxyOn('{"kubernetes.io/os":"linux"}');
  expect([asked('node01', 'old'), asked('node01', 'new')]).toEqual(['hello', 'hello']);
});

test('kube-proxy logs an invalid configuration and exits', () => {
  const { data } = JSON.parse(type('-n kube-system get configmap kube-proxy -o json'));
  const patch = JSON.stringify({
    data: { 'config.conf': data['config.conf'].replace('mode: iptables', 'mode: iptable') },
  });
  type(`-n kube-system patch configmap kube-proxy --type=merge -p '${patch}'`);
  type('-n kube-system delete pod -l k8s-app=kube-proxy --now');
  pass(20);
  expect(type('-n kube-system logs ds/kube-proxy --tail=1')).toContain(
    '"command failed" err="failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: \\"iptable\\": must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])"\n',
  );
  expect(asked('node01', 'old')).toBe('hello');
});
