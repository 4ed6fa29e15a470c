// Mistakes in a command or a manifest for which the most obvious answer of `why` would be wrong.
import { expect, it } from 'vitest';
import { commandOnHost, traceCommand } from '#practice/diagnosis/why/context.ts';
import { askWhy, newSandbox, runSetup } from './sandbox.ts';

function explain(line: string, setup = ''): string {
  const cluster = newSandbox();
  runSetup(cluster, setup);
  return askWhy(cluster, '', { command: commandOnHost('base', line), isLatest: true });
}

it.each([
  'kubectl create ds agent --image=busybox:1.37',
  'kubectl -n default create PersistentVolumeClaim data',
  'kubectl create networkpolicies.networking.k8s.io deny',
  'kubectl create deployments web --image=nginx',
  'kubectl create pod web --image=nginx',
  'kubectl create pvc -f missing.yaml',
  'kubectl get ds --image=busybox:1.37',
  'kubectl create deployment agent -o yaml agent.yaml',
  'kubectl create deployment agent ./agent',
  'kubectl create deployment agent docker.io/nginx:1.29',
])('explains %s', (line) => {
  expect(explain(line)).toMatchSnapshot();
});

it('does not take a type that kubectl explain lacks for the name of an object', () => {
  expect(explain('kubectl explain database', 'kubectl create namespace database')).toMatchSnapshot();
});

it.each([
  ['v1', 'DaemonSet'],
  ['extensions/v1beta1', 'Ingress'],
  ['networking.k8s.io/v1beta1', 'Ingress'],
  ['apps/v1', 'Daemonset'],
  ['projectcalico.org/v3', 'NetworkPolicy'],
  ['v1', 'Database'],
])('explains the header %s %s of a manifest with more mistakes', (apiVersion, kind) => {
  const lines = [`apiVersion: ${apiVersion}`, `kind: ${kind}`, 'metadata: {name: a}', 'spec: {containers: [], x: 1}'];
  const setup = `printf '%s\\n' '${lines.join("' '")}' > a.yaml`;
  expect(explain('kubectl apply -f a.yaml', setup)).toMatchSnapshot();
});

it.each([
  ['tools', '  namespace: tools\\n'],
  ['default', ''],
])('places a static Pod that does not start in the namespace %s of its manifest', (namespace, line) => {
  const cluster = newSandbox();
  const manifest = `apiVersion: v1\\nkind: Pod\\nmetadata:\\n  name: horn\\n${line}spec: [\\n`;
  runSetup(cluster, `printf '${manifest}' | ssh node01 sudo tee /etc/kubernetes/manifests/horn.yaml; sleep 30`);

  expect(askWhy(cluster, '').split('\n')[0]).toBe(`Unhealthy: pod/horn-node01 -n ${namespace}`);
});

it("prints the usage of BusyBox's wget without a URL", () => {
  const line = 'kubectl exec box -- wget -qO http://kubernetes';
  const cluster = newSandbox();
  runSetup(cluster, 'kubectl run box --image=busybox:1.37 -- sleep 3600; sleep 20');

  expect(traceCommand(cluster, commandOnHost('base', line)).output).toMatchInlineSnapshot(`
    "BusyBox v1.37.0 multi-call binary.

    Usage: wget [-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR]
    	[--post-data STR | --post-file FILE] [-Y on/off]
    	[--no-check-certificate] [-P DIR] [-U AGENT] [-T SEC] URL...
    command terminated with exit code 1
    "
  `);
});
