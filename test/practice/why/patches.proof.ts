// Patches that do not fit their target, and list items that a dash splits, with the whole answer of `why`.
import { expect, it } from 'vitest';
import type { Cluster } from '#cluster/index.ts';
import { commandOnHost, copyCluster } from '#practice/diagnosis/why/context.ts';
import { askWhyLater, newSandbox, runSetup } from './sandbox.ts';

const base = `mkdir base prod
kubectl create deployment kiln --image=nginx:1.29 --dry-run=client -o yaml > base/app.yaml
kubectl create service clusterip kiln --tcp=80 --dry-run=client -o yaml > base/service.yaml
echo 'resources: [app.yaml, service.yaml]' > base/kustomization.yaml
kubectl apply -k base; sleep 20`;

let prepared: Cluster | undefined;

function explain(line: string, files: Record<string, string> = {}): string {
  if (!prepared) {
    prepared = newSandbox();
    runSetup(prepared, base);
  }
  const cluster = copyCluster(prepared.state);
  for (const [path, text] of Object.entries(files)) runSetup(cluster, `cat > ${path} <<'EOF'\n${text}\nEOF`);

  const command = commandOnHost('base', line);
  return askWhyLater(cluster, command);
}

const header = (kind: string, name = 'kiln', version = kind === 'Deployment' ? 'apps/v1' : 'v1'): string =>
  `apiVersion: ${version}\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;
const containers = 'spec:\n  template:\n    spec:\n      containers:\n';
const inFile = 'patches:\n- path: patch.yaml';
const inline = (patch: string, target = 'kind: Deployment'): string =>
  `patches:\n- target: {${target}}\n  patch: |-\n${patch.replace(/^/gm, '    ')}`;
const replicas = '- op: replace\n  path: /spec/replicas\n  value: 2';

it.each([
  ['the name with its prefix', inFile, `${header('Deployment', 'prod-kiln')}spec: {replicas: 2}`],
  ['another API version', 'patchesStrategicMerge: [patch.yaml]', header('Deployment', 'kiln', 'apps/v1beta1')],
  ['a target that selects nothing', inline(replicas, 'kind: Deployment, name: oven'), ''],
  ['a missing path', inline(`${replicas}\n- op: remove\n  path: /spec/template/spec/tolerations/0`), ''],
  ['a port without its key', inFile, `${header('Service')}spec:\n  ports:\n  - targetPort: 8080`],
  ['a container without its name', inline(`${header('Deployment')}${containers}      - image: nginx:1.30`), ''],
  ['a field at the wrong level', inline('- op: add\n  path: /spec/nodeSelector\n  value: {disk: ssd}'), ''],
])('explains a patch of an overlay with %s', (_, entry, patch) => {
  const kustomization = `resources: [../base]\nnamePrefix: prod-\n${entry}`;
  const files = { 'prod/kustomization.yaml': kustomization, 'prod/patch.yaml': patch };
  expect(explain('kubectl apply -k prod', files)).toMatchSnapshot();
});

it.each([
  `kubectl patch service kiln -p '{"spec":{"ports":[{"targetPort":8080}]}}'`,
  `kubectl patch deployment kiln -p '{"spec":{"template":{"spec":{"containers":[{"image":"nginx:1.30"}]}}}}'`,
  `kubectl patch deployment kiln -p '{"spec":{"priorityClassName":"high"}}'`,
  `kubectl patch deployment kiln --type merge -p '{"replicas":2}'`,
  `kubectl patch deployment kiln --type json -p '[{"op":"add","path":"/spec/replica","value":2}]'`,
  `kubectl patch deployment kiln -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","tty":true}]}}}}'`,
])('explains %s', (line) => {
  expect(explain(line)).toMatchSnapshot();
});

const pod = `${header('Pod')}spec:\n  containers:\n  - name: web\n`;
const policy = `${header('NetworkPolicy', 'kiln', 'networking.k8s.io/v1')}spec:\n  podSelector: {}\n  ingress:\n  - from:\n`;

it.each([
  ['a port of an existing Service', `${header('Service')}spec:\n  ports:\n  - port: 80\n  - targetPort: 8080`],
  ['an image', `${pod}  - image: nginx`],
  ['two variables', `${pod}    image: nginx\n    env:\n    - name: A\n    - value: a\n    - name: B\n    - value: b`],
  ['a second document', `${header('ConfigMap')}---\n${pod}    image: busybox\n  - command: [date]`],
  [
    'nothing, if the items are valid',
    `${policy}    - podSelector: {}\n    - namespaceSelector: {}\n    ports: [{port: 0}]`,
  ],
])('finds the dash that splits %s', (_, manifest) => {
  expect(explain('kubectl apply -f new.yaml', { 'new.yaml': manifest })).toMatchSnapshot();
});
