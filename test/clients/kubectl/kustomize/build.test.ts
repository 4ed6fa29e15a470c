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

const cases: Record<string, Record<string, string>> = {
  'names of a base, and what calls them': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\nnameSuffix: -z\nnamespace: n\nconfigMapGenerator: [{name: conf, behavior: merge, literals: [q=w]}]\n',
  },
  'configurations tell of fields of other kinds': {
    'kustomization.yaml':
      'resources: [r.yaml]\nnamePrefix: p-\ncommonLabels: {l: v}\ncommonAnnotations: {note: on-it}\nimages: [{name: nginx, newTag: "9"}]\nreplicas: [{name: t, count: 7}]\nconfigurations: [c.yaml]\nbuildMetadata: [managedByLabel]\n',
    'c.yaml':
      'nameReference: [{kind: ConfigMap, version: v1, fieldSpecs: [{path: spec/configRef/name, kind: Thing}]}]\ncommonLabels: [{path: spec/labels, create: true, kind: Thing}]\ncommonAnnotations: [{path: spec/notes, create: true, kind: Thing}]\nimages: [{path: spec/img, kind: Thing}]\nreplicas: [{path: spec/count, create: true, kind: Thing}]\n',
    'r.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n---\napiVersion: e.io/v1\nkind: Thing\nmetadata: {name: t}\nspec: {configRef: {name: x}, img: nginx, count: 1}\n',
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
  'variables, where texts may have them': {
    ...base,
    'kustomization.yaml':
      'resources: [base, s.yaml]\nnamePrefix: p-\nvars: [{name: SVC, objref: {apiVersion: v1, kind: Service, name: s}}, {name: PORT, objref: {apiVersion: v1, kind: Service, name: s}, fieldref: {fieldpath: "spec.ports[0].port"}}]\n',
    's.yaml':
      'apiVersion: v1\nkind: Service\nmetadata: {name: s}\nspec: {ports: [{port: 80}]}\n---\napiVersion: v1\nkind: Pod\nmetadata: {name: pod}\nspec: {containers: [{name: c, image: i, args: ["$(SVC):$(PORT)", "$$(SVC)", "$(NO)"], env: [{name: A, value: $(SVC)}]}]}\n',
  },
  "kustomize's own plugins, each by an object": {
    ...base,
    'kustomization.yaml': 'resources: [base]\ngenerators: [g.yaml]\ntransformers: [t.yaml]\n',
    'g.yaml': 'apiVersion: builtin\nkind: SecretGenerator\nmetadata: {name: s}\nliterals: [a=b]\n',
    't.yaml':
      'apiVersion: builtin\nkind: LabelTransformer\nmetadata: {name: l}\nlabels: {x: z}\nfieldSpecs: [{path: metadata/labels, create: true}]\n---\napiVersion: builtin\nkind: PatchTransformer\nmetadata: {name: p}\npatch: \'[{"op":"add","path":"/spec/replicas","value":7}]\'\ntarget: {kind: Deployment}\n',
  },
  'a variable is what its object is by then, one of a version that is named': {
    'kustomization.yaml':
      'resources: [s.yaml]\nnamespace: n\nnamePrefix: p-\nvars:\n- {name: SVC, objref: {apiVersion: v1, kind: Service, name: s}, fieldref: {fieldPath: metadata.namespace}}\n- {name: MAP, objref: {version: v1, kind: Service, name: s}, fieldref: {fieldPath: spec}}\n',
    's.yaml':
      'apiVersion: v1\nkind: Service\nmetadata: {name: s}\nspec: {ports: [{port: 80}]}\n---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: d, labels: {in: $(SVC)}}\nspec: {template: {metadata: {annotations: {a: $(SVC)-$(MAP)}}, spec: {containers: [{name: c, image: $(SVC)}]}}}\n',
  },
  'a variable whose object has no version': {
    ...base,
    'kustomization.yaml': 'resources: [base]\nvars: [{name: X, objref: {kind: Deployment, name: web}}]\n',
  },
  'a variable that is there twice': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\nvars: [{name: X, objref: {kind: Pod, name: a}}, {name: X, objref: {kind: Pod, name: b}}]\n',
  },
  'definitions of other kinds tell of their fields': {
    'kustomization.yaml':
      'resources: [r.yaml]\ncrds: [bee.json]\nnamePrefix: p-\ncommonLabels: {l: v}\ncommonAnnotations: {note: on-it}\n',
    'bee.json': JSON.stringify({
      'x.v1.Bee': {
        Schema: { properties: { apiVersion: {}, kind: {}, metadata: {}, spec: { $ref: 'x.v1.BeeSpec' } } },
      },
      'x.v1.BeeSpec': {
        Schema: {
          properties: {
            nick: { 'x-kubernetes-identity': '' },
            chosen: { 'x-kubernetes-label-selector': '' },
            notes: { 'x-kubernetes-annotation': '' },
            honey: { 'x-kubernetes-object-ref-api-version': 'v1', 'x-kubernetes-object-ref-kind': 'ConfigMap' },
          },
        },
      },
    }),
    'r.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n---\napiVersion: x/v1\nkind: Bee\nmetadata: {name: b}\nspec: {nick: n, chosen: {a: b}, notes: {a: b}, honey: {name: x}}\n',
  },
  'definitions that are none': {
    ...base,
    'kustomization.yaml': 'resources: [base]\ncrds: [c.yaml]\n',
    'c.yaml': 'apiVersion: v1\n',
  },
  'where everything comes from, and what has changed it': {
    ...base,
    'kustomization.yaml':
      'resources: [base]\ncomponents: [part]\nbuildMetadata: [originAnnotations, transformerAnnotations, managedByLabel]\nnameSuffix: -z\nlabels: [{pairs: {a: b}}]\ntransformers: [t.yaml]\nsecretGenerator: [{name: s, literals: [a=b]}]\n',
    'part/kustomization.yaml':
      'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nconfigMapGenerator: [{name: conf, behavior: merge, literals: [q=w]}]\nnamePrefix: c-\n',
    't.yaml':
      'apiVersion: builtin\nkind: AnnotationsTransformer\nmetadata: {name: more}\nannotations: {x: z}\nfieldSpecs: [{path: metadata/annotations, create: true}]\n',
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
  'a variable of nothing': {
    'kustomization.yaml':
      'configMapGenerator: [{name: c, literals: [a=b]}]\nvars: [{name: X, objref: {apiVersion: v1, kind: Service, name: no}}]\n',
  },
  'an order that is not known': { ...base, 'kustomization.yaml': 'resources: [base]\nsortOptions: {order: up}\n' },
  'a plugin that is a program': {
    ...base,
    'kustomization.yaml': 'resources: [base]\ntransformers: [t.yaml]\n',
    't.yaml': 'apiVersion: x.io/v1\nkind: Ext\nmetadata: {name: e}\n',
  },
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
  'a patch for nothing': {
    ...base,
    'kustomization.yaml': 'resources: [base]\npatches: [{patch: "apiVersion: v1\\nkind: Pod\\nmetadata: {name: x}"}]\n',
  },
};

const folders = Object.entries(cases).map(([name, files], i) => {
  const folder = join(root, String(i));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return { name, folder };
});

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
