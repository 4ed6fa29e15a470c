// Tests the full output for errors in multi-document input and in client-side generators.
import { beforeEach, expect, test } from 'vitest';
import { createKubectlHarness, type KubectlHarness } from '../apiServerSession.ts';

let lab: KubectlHarness;

const map = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
const unknown = (kind: string): string => `apiVersion: x/v1\nkind: ${kind}\nmetadata: {name: ${kind.toLowerCase()}}\n`;
const list = (...items: string[]): string => `{apiVersion: v1, kind: List, items: [${items.join(', ')}]}`;

beforeEach(() => {
  lab = createKubectlHarness('2026-11-21T01:00:00Z', {
    'mixed.yaml': [unknown('Oak'), unknown('Elm'), map('one'), map('two')].join('---\n'),
    'list.yaml': list(
      '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}',
      '{apiVersion: v1, kind: Pod, metadata: {name: b}, spec: {containers: 5, nix: 1}}',
    ),
    'strangers.yaml': list(
      '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}',
      '{apiVersion: x/v1, kind: Oak, metadata: {name: b}}',
    ),
    'nameless.yaml': `${map('a')}data: {~: b}\n`,
    'round.yaml': `${map('a')}data: &d {a: *d}\n`,
    'dated.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: d, creationTimestamp: 2026-11-21}\n',
  });
  lab.send('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } });
});

const unmapped =
  'resource mapping not found for name: "oak" namespace: "" from "mixed.yaml": no matches for kind "Oak" in version "x/v1"\n2> ensure CRDs are installed first, ' +
  'resource mapping not found for name: "elm" namespace: "" from "mixed.yaml": no matches for kind "Elm" in version "x/v1"\n2> ensure CRDs are installed first';

test('reports object errors first, then all unmapped kinds as one error', () => {
  expect(lab.type('create -f mixed.yaml')).toBe(
    `configmap/one created\nconfigmap/two created\n2> ${unmapped.replace('first, ', 'first\n2> ')}\n=> 1\n`,
  );
  expect(lab.type('create -f mixed.yaml')).toBe(
    `${['one', 'two'].map((name) => `2> Error from server (AlreadyExists): error when creating "mixed.yaml": configmaps "${name}" already exists\n`).join('')}2> [${unmapped}]\n=> 1\n`,
  );
});

const off = 'if you choose to ignore these errors, turn validation off with --validate=false';

test.each<[string, string]>([
  [
    'create -f list.yaml',
    `2> error: error validating "list.yaml": error validating data: [ValidationError(Pod.spec.containers): invalid type for io.k8s.api.core.v1.PodSpec.containers: got "integer", expected "array", ` +
      `ValidationError(Pod.spec): unknown field "nix" in io.k8s.api.core.v1.PodSpec]; ${off}\n=> 1\n`,
  ],
  [
    'apply -f strangers.yaml',
    'configmap/a created\n2> unable to recognize no matches for kind "Oak" in version "x/v1"\n=> 1\n',
  ],
  [
    'apply -f dated.yaml',
    '2> error: unable to decode "dated.yaml": parsing time "2026-11-21" as "2006-01-02T15:04:05Z07:00": cannot parse "" as "T"\n=> 1\n',
  ],
  ['run x --image=nginx --overrides=5', '2> error: Invalid JSON Patch\n=> 1\n'],
  [
    'run x --image=nginx --overrides={"spec":5}',
    '2> error: json: cannot unmarshal number into Go struct field Pod.spec of type v1.PodSpec\n=> 1\n',
  ],
  [
    'run x --image=nginx --overrides={"spec":{"containers":[{"name":"x"}],"nix":1}} --dry-run=client -o json',
    `${JSON.stringify(
      {
        kind: 'Pod',
        apiVersion: 'v1',
        metadata: { name: 'x', labels: { run: 'x' } },
        spec: { containers: [{ name: 'x', resources: {} }], restartPolicy: 'Always', dnsPolicy: 'ClusterFirst' },
        status: {},
      },
      null,
      4,
    )}\n`,
  ],
  ['run x --image=nginx --overrides=null --override-type=strategic --dry-run=client', 'pod/x created (dry run)\n'],
  ['run x --image=nginx --annotations=a --annotations=b', '2> error: invalid annotations format: a, b\n=> 1\n'],
  ['create cm x --from-env-file=nix', '2> error: error reading nix: no such file or directory\n=> 1\n'],
  [
    'create svc loadbalancer s --tcp=80:x:y --dry-run=client -o jsonpath={.spec.ports}',
    '[{"name":"80-x-y","port":80,"protocol":"TCP","targetPort":"x"}]',
  ],
  [
    'create -f nameless.yaml',
    '2> error: error parsing nameless.yaml: error converting YAML to JSON: unsupported map key of type: %!s(<nil>), key: <nil>, value: "b"\n=> 1\n',
  ],
  [
    'create -f round.yaml',
    "2> error: error parsing round.yaml: error converting YAML to JSON: yaml: anchor 'd' value contains itself\n=> 1\n",
  ],
  ['explain .', '2> error: a resource must be present, got: /, Resource=\n=> 1\n'],
  [
    'get cm --log-flush-frequency=x',
    `2> error: invalid argument "x" for "--log-flush-frequency" flag: parse error\n2> See 'kubectl get --help' for usage.\n=> 1\n`,
  ],
  ['delete cm --context=nix', '2> Error in configuration: context was not found for specified context: nix\n=> 1\n'],
  ['create cm x --context=nix', '2> error: context "nix" does not exist\n=> 1\n'],
  ['get cm .. -n default', `2> error: invalid resource name "..": [may not be '..']\n=> 1\n`],
  ['delete cm a%b', `2> error: invalid resource name "a%b": [may not contain '%']\n=> 1\n`],
  ['describe cm x -n a/b', `2> error: invalid namespace "a/b": [may not contain '/']\n=> 1\n`],
  [
    'expose crd x --port=80',
    '2> Error from server (NotFound): customresourcedefinitions.apiextensions.k8s.io "x" not found\n=> 1\n',
  ],
  ['events --for=a/b/c', '2> error: arguments in resource/name form may not have more than one slash\n=> 1\n'],
  ['get cm -o custom-columns=A:.metadata[name', 'A\n2> error: unterminated array\n=> 1\n'],
  ['run x --image=nginx --env=A= --dry-run=client -o jsonpath={.spec.containers[0].env}', '[{"name":"A"}]'],
  ['create role x --verb=bind --resource=pods', "2> error: can not perform 'bind' on 'pods' in group ''\n=> 1\n"],
  [
    'create role x --verb=get --resource=deployments,pods,pods/log --resource-name=a --dry-run=client -o jsonpath={.rules}',
    '[{"apiGroups":[""],"resourceNames":["a"],"resources":["pods","pods/log"],"verbs":["get"]},{"apiGroups":["apps"],"resourceNames":["a"],"resources":["deployments"],"verbs":["get"]}]',
  ],
])('%s', (line, screen) => {
  expect(lab.type(line)).toBe(screen);
});

test.each<[string, string]>([
  ['delete cm', 'resource name may not be empty'],
  ['get ns', 'resource name may not be empty'],
  ['describe no', 'resource name may not be empty'],
  ['label cm', 'resource name may not be empty'],
  ['cordon', 'resource name may not be empty'],
  ['attach', 'resource name may not be empty'],
  ['create cm', 'name must be specified'],
])('%s "$NAME" with the variable unset', (line, says) => {
  expect(lab.type([...line.split(' '), '', ...(line.startsWith('label') ? ['a=b'] : [])])).toBe(
    `2> error: ${says}\n=> 1\n`,
  );
});

test('jsonpath-as-json prints each expression as a separate list', () => {
  lab.send('POST', '/api/v1/namespaces/default/configmaps', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'c' },
    data: { a: '1' },
  });
  expect(lab.type('get cm c -o jsonpath-as-json={.data.a}{.kind}')).toBe('[\n    "1"\n]\n[\n    "ConfigMap"\n]\n');
});

test('a short name resolves to its resource and ignores the given version', () => {
  const spec = { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'd' }, maxReplicas: 2 };
  lab.send('POST', '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'h' },
    spec,
  });
  const version = (resource: string): string => lab.type(`get ${resource} h -o jsonpath={.apiVersion}`);
  expect([version('hpa.v1.autoscaling'), version('horizontalpodautoscalers.v1.autoscaling')]).toEqual([
    'autoscaling/v2',
    'autoscaling/v1',
  ]);
});

test('exec fails for an unscheduled Pod', () => {
  lab.send('POST', '/api/v1/namespaces/default/serviceaccounts', {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'default' },
  });
  lab.send('POST', '/api/v1/namespaces/default/pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'big' },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  });
  expect(lab.type('exec big -- ls')).toBe(
    '2> error: unable to upgrade connection: pod big does not have a host assigned\n=> 1\n',
  );
});

test('prints the output produced before an invalid path', () => {
  lab.send('POST', '/api/v1/namespaces/default/configmaps', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'c', finalizers: ['a.example/b'] },
  });
  expect(lab.type('get cm -o custom-columns=NAME:.metadata.name,LAST:.metadata.finalizers[5]')).toBe(
    'NAME   LAST\n2> error: array index out of bounds: index 5, length 1\n=> 1\n',
  );
});

test('sorts equal values in the same order as Go', () => {
  for (let i = 1; i <= 14; i++)
    lab.send('POST', '/api/v1/namespaces/default/configmaps', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `c${String(i).padStart(2, '0')}` },
      data: { k: String(i % 2) },
    });
  const names = lab.type('get cm --sort-by=.data.k -o name').trimEnd().split('\n');
  expect(names.map((name) => name.slice(-2)).join(' ')).toBe('10 02 14 04 08 06 12 13 07 01 11 09 05 03');
});

test('warns about a short name shared by two groups', () => {
  expect(lab.type('get ev')).toBe(
    '2> Warning: short name "ev" could also match lower priority resource events.events.k8s.io\n2> No resources found in default namespace.\n',
  );
});

test('run "$NAME" with the variable unset is rejected by the API server', () => {
  lab.send('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  expect(lab.type(['run', '--image=nginx', ''])).toMatchInlineSnapshot(`
    "2> The Pod "" is invalid: 
    2> * metadata.name: Required value: name or generateName is required
    2> * spec.containers[0].name: Required value
    => 1
    "
  `);
});
