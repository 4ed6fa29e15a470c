// Tests delete, diff, apply's last-applied subcommands, scale, set and --raw against an API server.
import { beforeEach, expect, test } from 'vitest';
import { createKubectlHarness, type KubectlHarness } from '../apiServerSession.ts';

let lab: KubectlHarness;

const map = (name: string, value: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, labels: {set: s}}\ndata: {a: "${value}"}\n`;

beforeEach(() => {
  lab = createKubectlHarness('2026-11-21T01:00:00Z', {
    'one.yaml': map('one', '1'),
    'both.yaml': `${map('one', '2')}---\n${map('two', '1')}`,
    'budget.yaml':
      'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {minAvailable: 1, selector: {matchLabels: {a: b}}}\n',
    'gone.yaml': map('gone', '1'),
    'nameless.yaml': map('""', '1'),
    'broken.yaml': '{a',
    'cut.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cut}\ndata:\n  a: |\n    x',
    'deep.yaml': 'apiVersion: a/b/c\nkind: X\nmetadata: {name: x}\n',
    'stale.yaml': map('one', '1').replace('labels:', 'resourceVersion: "1", labels:'),
    'versionless.yaml': 'kind: ConfigMap\nmetadata: {name: one}\n',
    'kindless.json': '{"metadata": {"name": "one"}}\n',
    'keys.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: keys}\ndata: {__proto__: one, constructor: two, toString: three}\n',
    'fewer.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: keys}\ndata: {__proto__: changed, valueOf: new}\n',
    'written.yaml': [
      '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {imagePullSecrets: [{}], containers: [{name: a, image: x, resources: {requests: {cpu: 0.1m, memory: 1000Ki}}}]}}',
      '{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {a: "YW\\nI="}}',
      '{apiVersion: v1, kind: LimitRange, metadata: {name: l}}',
      '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, dataSource: {kind: PersistentVolumeClaim, name: a}}}',
    ].join('\n---\n'),
    'map.json': '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"raw"}}',
  });
  lab.send('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } });
  lab.type('apply -f both.yaml');
});

const maps = '/api/v1/namespaces/default/configmaps';
const notJson = `the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse error: invalid character 'a' looking for beginning of value (61706956657273696f6e3a2076310a6b696e643a20436f6e6669674d6170 ...)`;

test.each<[string, string]>([
  [
    'create cm x --dry-run -o name',
    'configmap/x\n2> W1121 01:00:00.000000    2800 helpers.go:719] --dry-run is deprecated and can be replaced with --dry-run=client.\n',
  ],
  [
    'create cm x --dry-run=false',
    'configmap/x created\n2> W1121 01:00:00.000000    2800 helpers.go:736] --dry-run=false is deprecated (boolean value) and can be replaced with --dry-run=none.\n',
  ],
  [
    'create cm x --validate=maybe',
    '2> error: invalid - validate option "maybe"; must be one of: strict (or true), warn, ignore (or false)\n=> 1\n',
  ],
  [
    'create secret tls',
    "2> error: exactly one NAME is required, got 0\n2> See 'kubectl create secret tls -h' for help and examples\n=> 1\n",
  ],
  [
    'delete cm one --cascade=false',
    'configmap "one" deleted from default namespace\n2> warning: --cascade=false is deprecated (boolean value) and can be replaced with --cascade=orphan.\n',
  ],
  [`create -f one.yaml --raw=${maps}`, `2> Error from server (BadRequest): ${notJson}\n=> 1\n`],
  [`create -f map.json --raw=${maps} -l a=b`, '2> error: --raw and --selector (-l) are mutually exclusive\n=> 1\n'],
  [
    'replace -f map.json --raw=maps',
    '2> error: --raw must be a valid URL path: parse "maps": invalid URI for request\n=> 1\n',
  ],
  ['get cm/one -f one.yaml', '2> error: resource/name arguments cannot be provided when a path is specified\n=> 1\n'],
  ['patch cm one -p {} --local', '2> error: cannot specify --local and server resources\n=> 1\n'],
  [
    'delete -f gone.yaml',
    '2> Error from server (NotFound): error when deleting "gone.yaml": configmaps "gone" not found\n=> 1\n',
  ],
  ['describe -f nameless.yaml', '2> error: resource name may not be empty\n=> 1\n'],
  [
    'describe -f gone.yaml -f broken.yaml',
    '2> error parsing broken.yaml: json: offset 2: invalid character \'a\' looking for beginning of object key string\n2> Error from server (NotFound): configmaps "gone" not found\n=> 1\n',
  ],
  [
    'patch cm one -p {bad',
    "2> Error from server (BadRequest): invalid character 'b' looking for beginning of object key string\n=> 1\n",
  ],
  [
    'patch cm one -p {"data":{"a":"3"} --type=merge',
    '2> Error from server (BadRequest): error decoding patch: unexpected end of JSON input\n=> 1\n',
  ],
  ['patch cm nope -p {bad', '2> Error from server (NotFound): configmaps "nope" not found\n=> 1\n'],
  ['patch cm one -p {bad --dry-run=client', '2> error: invalid JSON document\n=> 1\n'],
  ['patch -f gone.yaml -p {"data":{"a":"1"}} --dry-run=client', 'configmap/gone patched (no change)\n'],
  ['patch -f gone.yaml -p {"data":{"a":"2"}}', '2> Error from server (NotFound): configmaps "gone" not found\n=> 1\n'],
  [
    'delete -f versionless.yaml',
    '2> Error from server (NotFound): error when deleting "versionless.yaml": the server could not find the requested resource\n=> 1\n',
  ],
  [
    'delete -f kindless.json',
    `2> error: unable to decode "kindless.json": Object 'Kind' is missing in '{"metadata": {"name": "one"}}'\n=> 1\n`,
  ],
  [
    'exec one two -- ls',
    "2> error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\n2> See 'kubectl exec -h' for help and examples\n=> 1\n",
  ],
  ['wait --for=Condition=Ready cm/one', '2> error: unrecognized condition: "Condition=Ready"\n=> 1\n'],
  [
    'auth can-i --list -A',
    "2> error: list option can't be specified with neither quiet, all-namespaces nor subresource options\n=> 1\n",
  ],
  ['auth can-i impersonate users', 'yes\n'],
  ['create -f cut.yaml -o jsonpath={.data.a}', 'x\n'],
  [
    'create -f deep.yaml',
    '2> error: error validating "deep.yaml": error validating data: unexpected GroupVersion string: a/b/c; if you choose to ignore these errors, turn validation off with --validate=false\n=> 1\n',
  ],
  [
    'apply view-last-applied -f gone.yaml -f nameless.yaml -o wide',
    '2> Error from server (NotFound): configmaps "gone" not found\n=> 1\n',
  ],
  [
    'annotate cm one a=b --local',
    '2> error: can only use local files by -f rsrc.yaml or --filename=rsrc.json when --local=true is set\n=> 1\n',
  ],
  [
    'edit cm one -o name',
    '2> error: unable to match a printer suitable for the output format "name", allowed formats are: json,kyaml,yaml\n=> 1\n',
  ],
  ['apply -f one.yaml --subresource=status', '2> error: --subresource can only be specified for --server-side\n=> 1\n'],
  [
    'apply -f one.yaml --prune --all --server-side',
    "2> error: --prune is in alpha and doesn't currently work on objects created by server-side apply\n=> 1\n",
  ],
  [
    'apply -f one.yaml --prune -l set=s --prune-allowlist=core/v1/ConfigMap',
    'configmap/one configured\nconfigmap/two pruned\n',
  ],
  ['apply set-last-applied -f one.yaml -o name', 'configmap/one\n'],
  ['diff -f one.yaml --force-conflicts', '2> error: --force-conflicts only works with --server-side\n=> 2\n'],
  ['diff -f both.yaml', ''],
  ['auth can-i get cm --no-headers', '2> error: --no-headers cannot be set without --list specified\n=> 1\n'],
  ['events --for nope/x', '2> the server doesn\'t have a resource type "nope"\n=> 1\n'],
  [
    'kustomize . --load-restrictor=none',
    '2> error: illegal flag value --load-restrictor none; legal values: [LoadRestrictionsRootOnly LoadRestrictionsNone]\n=> 1\n',
  ],
])('%s', (line, screen) => {
  expect(lab.type(line)).toBe(screen);
});

test('an object with an atomically replaced field is reported as configured on every apply', () => {
  expect(lab.type('apply -f budget.yaml')).toBe('poddisruptionbudget.policy/b created\n');
  expect(lab.type('apply -f budget.yaml')).toBe('poddisruptionbudget.policy/b configured\n');
});

test("diff compares with the live object regardless of the file's resourceVersion", () => {
  expect(lab.type('diff -f stale.yaml')).toContain('\n-  a: "2"\n+  a: "1"\n');
});

test('cordon accepts every form of node reference', () => {
  for (const name of ['a', 'b', 'c'])
    lab.send('POST', '/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name } });
  expect(lab.type('cordon node/a no/b c')).toBe('node/a cordoned\nnode/b cordoned\nnode/c cordoned\n');
});

test('annotate does not need --overwrite for an unchanged value', () => {
  expect(lab.type('annotate cm one a=b')).toBe('configmap/one annotated\n');
  expect(lab.type('annotate cm one a=b')).toBe('configmap/one annotated\n');
  expect(lab.type('annotate cm one a=c')).toBe(
    "2> error: --overwrite is false but found the following declared annotation(s): 'a' already has a value (b)\n=> 1\n",
  );
});

test('set-last-applied is a no-op the second time', () => {
  expect(lab.type('apply set-last-applied -f both.yaml')).toBe('configmap/one configured\nconfigmap/two configured\n');
  expect(lab.type('apply set-last-applied -f both.yaml')).toBe(
    'set-last-applied one: no changes required.\nset-last-applied two: no changes required.\n',
  );
});

test('diff shows pruned objects in full, sorted by name', () => {
  const screen = lab.type('diff -f one.yaml --prune --prune-allowlist=core/v1/ConfigMap');
  const shown = screen.split('\n').filter((line) => /^(diff|---|\+\+\+|[-+] {2}a:|=>)/.test(line));
  const live = /\/tmp\/LIVE-\d+/.exec(screen)?.[0];
  const merged = /\/tmp\/MERGED-\d+/.exec(screen)?.[0];
  expect(shown).toEqual([
    `diff -u -N ${live}/v1.ConfigMap.default.one ${merged}/v1.ConfigMap.default.one`,
    `--- ${live}/v1.ConfigMap.default.one\t2026-11-21 01:00:00.000000000 +0000`,
    `+++ ${merged}/v1.ConfigMap.default.one\t2026-11-21 01:00:00.000000000 +0000`,
    '-  a: "2"',
    '+  a: "1"',
    `diff -u -N ${live}/v1.ConfigMap.default.two ${merged}/v1.ConfigMap.default.two`,
    `--- ${live}/v1.ConfigMap.default.two\t2026-11-21 01:00:00.000000000 +0000`,
    `+++ ${merged}/v1.ConfigMap.default.two\t1970-01-01 00:00:00.000000000 +0000`,
    '-  a: "1"',
    '=> 1',
  ]);
});

test('scale reports missing objects after scaling the others', () => {
  lab.send('POST', '/apis/apps/v1/namespaces/default/deployments', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      selector: { matchLabels: { a: 'b' } },
      template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
    },
  });
  expect(lab.type('scale deploy web nope --replicas=3')).toBe(
    'deployment.apps/web scaled\n2> Error from server (NotFound): deployments.apps "nope" not found\n=> 1\n',
  );
  expect(lab.type('scale deploy web --replicas=2 --dry-run=client -o jsonpath={.spec.replicas}')).toBe('2');
});

test('--record stores the command line with flags last, in the order given', () => {
  const cause = (line: string): string => {
    lab.type(line);
    return lab.type('get cm one -o jsonpath={.metadata.annotations.kubernetes\\.io/change-cause}');
  };
  expect(cause('annotate cm one a=b --record -n default')).toBe(
    'kubectl annotate cm one a=b --record=true --namespace=default',
  );
  expect(cause('patch cm one -p {"data":{"a":"9"}} --record')).toBe(
    'kubectl patch cm one --patch={"data":{"a":"9"}} --record=true',
  );
  expect(cause('apply -f one.yaml --record')).toBe('kubectl apply --filename=one.yaml --record=true');
});

test("auth reconcile creates a Role's namespace, and does not apply -n to a Role without one", () => {
  const role = (metadata: string): string =>
    `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {${metadata}}, rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}`;
  const lab = createKubectlHarness('2026-03-02T10:00:00Z', {
    '/placed.yaml': role('name: reader, namespace: fresh'),
    '/loose.yaml': role('name: reader'),
  });
  expect(lab.type('auth reconcile -f /placed.yaml -o name')).toContain('role.rbac.authorization.k8s.io/reader\n');
  expect(lab.type('get role -n fresh -o name')).toBe('role.rbac.authorization.k8s.io/reader\n');
  expect(lab.type('auth reconcile -f /loose.yaml -n fresh')).toBe('2> error: resource name may not be empty\n=> 1\n');
});

test('auth reconcile treats a rule without verbs as granting no permissions', () => {
  const role = (rule: string): string =>
    `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader, namespace: default}, rules: [{apiGroups: [''], resources: [pods]${rule}}]}`;
  const { type } = createKubectlHarness('2026-03-02T10:00:00Z', {
    '/whole.yaml': role(', verbs: [get]'),
    '/idle.yaml': role(''),
  });
  expect(type('auth reconcile -f /whole.yaml -o name')).toContain('role.rbac.authorization.k8s.io/reader\n');
  expect(type('auth reconcile -f /idle.yaml -o name')).toBe('role.rbac.authorization.k8s.io/reader\n');
});

test('a JSON patch resolves only own properties', () => {
  for (const patch of [
    '[{"op":"add","path":"/__proto__/x","value":1}]',
    '[{"op":"replace","path":"/data/a","value":"2","from":"/__proto__/x/y"}]',
  ])
    lab.type(`patch cm one --type=json -p='${patch}'`);
  expect(Object.keys(Object.prototype)).toEqual([]);
});

test('ConfigMap keys may be named after Object.prototype properties', () => {
  const typed = [
    ['apply -f keys.yaml', 'configmap/keys created\n'],
    ['get cm keys -o jsonpath={.data}', '{"__proto__":"one","constructor":"two","toString":"three"}'],
    ['apply -f fewer.yaml', 'configmap/keys configured\n'],
    ['get cm keys -o jsonpath={.data}', '{"__proto__":"changed","valueOf":"new"}'],
    ['patch cm keys -p {"data":{"__proto__":null,"constructor":"back"}}', 'configmap/keys patched\n'],
    ['get cm keys -o jsonpath={.data}', '{"constructor":"back","valueOf":"new"}'],
    ['create cm c --from-literal=__proto__=x --dry-run=client -o jsonpath={.data}', '{"__proto__":"x"}'],
  ] as const;
  for (const [line, screen] of typed) expect(lab.type(line), line).toBe(screen);
});

test('the server normalizes values', () => {
  const typed = [
    ['create sa default', 'serviceaccount/default created\n'],
    [
      'create -f written.yaml',
      'pod/p created\nsecret/s created\nlimitrange/l created\npersistentvolumeclaim/c created\n2> Warning: spec.imagePullSecrets[0].name: invalid empty name ""\n',
    ],
    [
      'get pod p -o jsonpath={.spec.imagePullSecrets}{.spec.containers[0].resources}',
      '[{}]{"requests":{"cpu":"1m","memory":"1000Ki"}}',
    ],
    ['get secret s -o jsonpath={.data}', '{"a":"YWI="}'],
    ['get limits l -o jsonpath={.spec}', '{"limits":null}'],
    ['get pvc c -o jsonpath={.spec.dataSource}', '{"apiGroup":null,"kind":"PersistentVolumeClaim","name":"a"}'],
  ] as const;
  for (const [line, screen] of typed) expect(lab.type(line), line).toBe(screen);
});

test('apply --overwrite=false does not revert changes made by other clients', () => {
  lab.type('patch cm one -p {"data":{"a":"3"}}');
  const screen = lab.type('apply -f both.yaml --overwrite=false');
  const conflict =
    'patch:\n2> data:\n2>   a: "2"\n2> \n2> conflicts with changes made from original to current:\n2> data:\n2>   a: "3"\n2> metadata:\n';
  for (const document of ['openapi v3', 'openapi'])
    expect(screen).toContain(`2> warning: error calculating patch from ${document} spec: ${conflict}`);
  expect(screen).toContain(
    '2> error: error when applying patch:\n2> \n2> to:\n2> Resource: "/v1, Resource=configmaps", GroupVersionKind: "/v1, Kind=ConfigMap"\n',
  );
  expect(lab.type('get cm one -o jsonpath={.data}')).toBe('{"a":"3"}');
});

test('--profile writes a pprof file', () => {
  expect(lab.type('get cm one -o name --profile=heap --profile-output=h.pprof')).toBe('configmap/one\n');
  expect(lab.type('create cm h --from-file=h.pprof -o jsonpath={.data}')).toContain('inuse_space');
  expect(lab.type('get cm one --profile=nix')).toBe("2> error: unknown profile 'nix'\n=> 1\n");
});
