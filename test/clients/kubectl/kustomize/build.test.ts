// Tests kustomize builds of fixture directories, and compares them with Kustomize v5.8, which kubectl contains, if it is
// installed.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { KubectlEnvironment } from '#clients/kubectl/environment.ts';
import { buildKustomization } from '#clients/kubectl/kustomize/index.ts';
import { findRealProgram } from '../../../realPrograms.ts';

const root = mkdtempSync(join(tmpdir(), 'kustomize-'));
afterAll(() => rmSync(root, { recursive: true }));

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: a, image: "nginx:1.2", envFrom: [{configMapRef: {name: conf}}]}
`;
const base = {
  'base/kustomization.yaml':
    'namePrefix: b-\nresources: [d.yaml]\nconfigMapGenerator: [{name: conf, literals: [l=1]}]\n',
  'base/d.yaml': deployment,
};

const variant = (directory: string, fields: string): Record<string, string> => ({
  [`${directory}/kustomization.yaml`]: `resources: [../base]\n${fields}\n`,
});

const cases: Record<string, Record<string, string>> = {
  'a prefix leaves the backend of an HTTPRoute alone': {
    'kustomization.yaml': 'resources: [all.yaml]\nnamePrefix: prod-\n',
    'all.yaml': `apiVersion: v1
kind: Service
metadata: {name: web}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: front}
spec: {rules: [{backendRefs: [{name: web}]}]}
`,
  },
  'two variants of one base refer to their own ConfigMap': {
    ...base,
    ...variant('blue', 'namePrefix: blue-'),
    ...variant('green', 'nameSuffix: -green'),
    'kustomization.yaml': 'resources: [blue, green]\n',
  },
  'a reference that fits both variants': {
    ...base,
    ...variant('blue', 'namePrefix: blue-'),
    ...variant('green', 'namePrefix: green-'),
    'kustomization.yaml': 'resources: [blue, green, d.yaml]\n',
    'd.yaml': deployment.replace('name: web', 'name: other'),
  },
  'a namespace and a prefix for cluster-scoped objects': {
    'kustomization.yaml': 'resources: [all.yaml]\nnamespace: shop\nnamePrefix: p-\nimages: [{name: a, newTag: b}]\n',
    'all.yaml': `{apiVersion: v1, kind: Namespace, metadata: {name: old}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: reader}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.com}
spec: {conversion: {webhook: {clientConfig: {service: {name: hook, namespace: old}}}}}
`,
  },
  'a subject with a blank namespace': {
    'kustomization.yaml': 'resources: [b.yaml]\n',
    'b.yaml':
      '{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b}, subjects: [{kind: ServiceAccount, name: a, namespace: ""}]}\n',
  },
  'names of a base, and what calls them': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\nnameSuffix: -z\nnamespace: n\nconfigMapGenerator: [{name: conf, behavior: merge, literals: [q=w]}]\n',
  },
  'patches put what is new first': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\npatches:\n- target: {kind: Deployment}\n  patch: |-\n    apiVersion: apps/v1\n    kind: Deployment\n    metadata: {name: any}\n    spec: {template: {spec: {containers: [{name: side, image: i}]}}}\n',
  },
  'images and replicas': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\nimages: [{name: nginx, newName: reg.io/n, digest: "sha256:aa"}]\nreplicas: [{name: web, count: 4}]\n',
  },
  'labels in templates, not in selectors': {
    ...base,
    'kustomization.yaml': 'resources: [base]\nlabels: [{pairs: {q: r}, includeTemplates: true}]\n',
  },
  replacements: {
    ...base,
    'kustomization.yaml':
      'resources: [base]\nreplacements: [{source: {kind: Deployment, name: web, fieldPath: metadata.name}, targets: [{select: {kind: Deployment}, fieldPaths: ["spec.template.spec.containers.[name=a].image"], options: {delimiter: ":", index: 1}}]}]\n',
  },
  'order of kinds': {
    'kustomization.yaml': 'resources: [all.yaml]\n',
    'all.yaml': ['v1 Pod', 'apps/v1 Deployment', 'v1 Service', 'v1 Secret', 'v1 Namespace', 'batch/v1 Job']
      .map((k) => `apiVersion: ${k.split(' ')[0]}\nkind: ${k.split(' ')[1]}\nmetadata: {name: n}\n`)
      .join('---\n'),
  },
  'names of fields in any case': { ...base, 'kustomization.yaml': 'Resources: [base]\nNAMEPREFIX: up-\n' },
  'a field of another type': { 'kustomization.yaml': 'configMapGenerator: [{name: a, options: {immutable: "yes"}}]\n' },
  'a list of another type, in a type that is embedded': {
    'kustomization.yaml': 'secretGenerator: [{name: a, literals: {b: c}}]\n',
  },
  'a fraction for a string': { 'kustomization.yaml': 'namePrefix: 1.5\n' },
  'a number that is not whole': {
    ...base,
    'kustomization.yaml': 'resources: [base]\nreplicas: [{name: web, count: 1.5}]\n',
  },
  'a replacement makes a field, which has no type yet': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\nreplacements: [{sourceValue: "7", targets: [{select: {kind: Deployment}, fieldPaths: [metadata.labels.new], options: {create: true}}]}]\n',
  },
  'an order with lists that it does not use': {
    ...base,
    'kustomization.yaml': 'resources: [base]\nsortOptions: {order: fifo, legacySortOptions: {orderFirst: [Pod]}}\n',
  },
  'a secret longer than a line': {
    'kustomization.yaml': `secretGenerator: [{name: s, literals: [a=${'x'.repeat(60)}, b=${'y'.repeat(200)}]}]\n`,
  },
  'an order that is not known': { ...base, 'kustomization.yaml': 'resources: [base]\nsortOptions: {order: up}\n' },
  'a field that is not known': { 'kustomization.yaml': 'resource: []\n' },
  'two objects without a separator': {
    'kustomization.yaml': 'resources: [d.yaml]\n',
    'd.yaml': `${deployment}\n${deployment}`,
  },
  'a repeated key in a container': {
    'kustomization.yaml': 'resources: [d.yaml]\n',
    'd.yaml': `${deployment}      - name: b\n        resources:\n          limits: {cpu: 1}\n        resources: {}\n`,
  },
  'annotations that are not strings': {
    'kustomization.yaml': 'resources: [c.yaml]\n',
    'c.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c, annotations: {a: 1, a: true, b: 1.10, c: }}\n',
  },
  'an overlay disables the hash': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\nconfigMapGenerator: [{name: conf, behavior: merge, options: {disableNameSuffixHash: true}}]\n',
  },
  'a JSON patch renames and annotates an object': {
    'd.yaml': `${deployment}---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\n`,
    'kustomization.yaml': 'resources: [d.yaml]\npatches: [{target: {name: conf}, path: p.yaml}]\n',
    'p.yaml':
      '- {op: replace, path: /metadata/name, value: new}\n- {op: add, path: /metadata/annotations/a, value: 3}\n',
  },
  'a hash of text that JSON escapes': {
    'kustomization.yaml': 'configMapGenerator: [{name: a, literals: ["page=<b>&</b>"]}]\n',
  },
  'an empty patch': {
    ...base,
    'kustomization.yaml': 'resources: [base]\npatches: [{path: p.yaml}]\n',
    'p.yaml': '# Later\n',
  },
  'an empty strategic merge patch': {
    ...base,
    'kustomization.yaml': 'resources: [base]\npatchesStrategicMerge: [p.yaml]\n',
    'p.yaml': '# Later\n',
  },
  'a binding follows its renamed policy': {
    'kustomization.yaml': 'resources: [p.yaml]\nnamePrefix: x-\nnamespace: shop\n',
    'p.yaml': ['ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding\nspec: {policyName: p}']
      .map((kind) => `apiVersion: admissionregistration.k8s.io/v1\nmetadata: {name: p}\nkind: ${kind}\n`)
      .join('---\n'),
  },
  'the built-in OpenAPI version': { ...base, 'kustomization.yaml': 'resources: [base]\nopenapi: {version: v1.21.2}\n' },
  'another OpenAPI version': { ...base, 'kustomization.yaml': 'resources: [base]\nopenapi: {version: v1.35.0}\n' },
  'a null namespace of a subject': {
    'kustomization.yaml': 'resources: [r.yaml]\n',
    'r.yaml': `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: r}
subjects: [{kind: ServiceAccount, name: a, namespace: null}]
`,
  },
  'a namespace for a beta version and for a custom kind named Namespace': {
    'kustomization.yaml': 'resources: [o.yaml]\nnamespace: shop\n',
    'o.yaml': ['rbac.authorization.k8s.io/v1beta1\nkind: ClusterRole', 'example.com/v1\nkind: Namespace']
      .map((type) => `apiVersion: ${type}\nmetadata: {name: o}\n`)
      .join('---\n'),
  },
  'a patch for nothing': {
    ...base,
    'kustomization.yaml': 'resources: [base]\npatches: [{patch: "apiVersion: v1\\nkind: Pod\\nmetadata: {name: x}"}]\n',
  },
};

function createFolder(name: string, files: Record<string, string>): string {
  const folder = join(root, name);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const folders = Object.entries(cases).map(([name, files], i) => ({ name, folder: createFolder(String(i), files) }));

function build(folder: string): string {
  const files = {
    readFile: (path: string) => readFileSync(path, 'utf8'),
    readDir: (path: string) => readdirSync(path).sort(),
    stat: (path: string) => ({ directory: statSync(path).isDirectory(), size: 0, mode: 0o644 }),
  };
  try {
    return buildKustomization(
      { files, cwd: '/', env: {}, now: () => 0, stderr: () => {} } as unknown as KubectlEnvironment,
      folder,
    );
  } catch (error) {
    return `error: ${(error as Error).message}`.replaceAll(root, '');
  }
}

test.each(folders)('$name', ({ folder }) => {
  expect(build(folder)).toMatchSnapshot();
});

// The real Kustomize crashes on this input, so it is not compared.
test('does not drop annotations that are written as a list', () => {
  const directory = mkdtempSync(join(root, 'list-'));
  const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  annotations:\n  - a: b\n  name: c\n';
  writeFileSync(join(directory, 'kustomization.yaml'), 'resources: [c.yaml]\n');
  writeFileSync(join(directory, 'c.yaml'), manifest);
  expect(build(directory)).toBe(manifest);
});

// The real Kustomize also lists each step of the path, and dumps the objects.
test('refuses a reference that fits two renamed objects', () => {
  const folder = createFolder('ambiguous', {
    ...base,
    ...variant('blue', 'namePrefix: blue-'),
    ...variant('green', 'namePrefix: green-'),
    'kustomization.yaml': 'resources: [blue, green, d.yaml]\nnamePrefix: b-\n',
    'd.yaml': deployment.replace('name: web', 'name: other'),
  });
  expect(build(folder)).toMatchSnapshot();
});

const kustomize = findRealProgram(['kustomize'], /5\.8\./, 'version');

describe.skipIf(!kustomize)('matches the real Kustomize', () => {
  test.each(folders)('$name', ({ folder }) => {
    const { status, stdout, stderr } = spawnSync(kustomize!, ['build', folder], { encoding: 'utf8' });
    const error = stderr
      .trimEnd()
      .split(/^Error: /m)
      .at(-1)!;
    expect(build(folder)).toBe(status === 0 ? stdout : `error: ${error.replaceAll(root, '')}`);
  });
});
