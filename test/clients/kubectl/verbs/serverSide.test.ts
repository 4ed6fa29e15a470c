// Tests migration from client-side to server-side apply, and how a second apply affects maps and lists.
import { beforeEach, expect, test } from 'vitest';
import { createKubectlHarness, type KubectlHarness } from '../apiServerSession.ts';

let lab: KubectlHarness;

const deployment = (containers: string, labels = 'app: web'): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {${labels}}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
${containers}`;
const web =
  '      - {name: web, image: "nginx:1", ports: [{containerPort: 80}], env: [{name: A, value: "1"}, {name: B, value: "2"}]}\n';
const side = '      - {name: side, image: "busybox"}\n';
const map = (data: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app, namespace: default}\ndata: ${data}\n`;

beforeEach(() => {
  lab = createKubectlHarness('2026-11-21T01:00:00Z', {
    'two.yaml': deployment(web + side, 'app: web, tier: front'),
    'relabelled.yaml': deployment(web + side, 'app: web'),
    'one.yaml': deployment(web),
    'ab.yaml': map('{a: "1", b: "2"}'),
    'a.yaml': map('{a: "9"}'),
    'none.yaml': map('{}'),
  });
  lab.send('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } });
});

test('migration updates the field managers and keeps the last-applied annotation', () => {
  lab.type('apply -f ab.yaml');
  expect(lab.type('apply -f a.yaml --server-side')).toBe('configmap/app serverside-applied\n');
  expect(
    lab.type([
      'get',
      'cm',
      'app',
      '-o',
      'jsonpath={range .metadata.managedFields[*]}{.manager}/{.operation} {end}{.data}{"\\n"}',
    ]),
  ).toBe('kubectl/Apply kubectl-last-applied/Apply {"a":"9"}\n');
  expect(lab.type('apply view-last-applied cm/app -o json')).toContain('"a": "9"\n');
});

test('conflicts on fields changed by another manager, but not on those written by client-side apply', () => {
  lab.type('apply -f ab.yaml');
  lab.type(['patch', 'cm', 'app', '--type=merge', '-p', '{"data":{"a":"3"}}']);
  expect(lab.type('apply -f a.yaml --server-side')).toMatch(
    /^2> error: Apply failed with 1 conflict: conflict with "kubectl-patch" using v1: \.data\.a\n/,
  );
});

test('keeps maps and lists when one of their entries is removed', () => {
  lab.type('apply -f two.yaml');
  const before = lab.type(['get', 'deployment', 'web', '-o', 'jsonpath={.spec}']);
  lab.type('apply -f relabelled.yaml --server-side');
  lab.type('apply -f relabelled.yaml --server-side');
  expect(lab.type(['get', 'deployment', 'web', '-o', 'jsonpath={.metadata.labels}'])).toBe('{"app":"web"}');
  expect(lab.type(['get', 'deployment', 'web', '-o', 'jsonpath={.spec}'])).toBe(before);
});

test('removes a map once no manager owns any of its keys', () => {
  lab.type('apply -f ab.yaml --server-side');
  lab.type('apply -f none.yaml --server-side');
  expect(lab.type(['get', 'cm', 'app', '-o', 'jsonpath={.data}x'])).toBe('x');
});

test('removes a list item entirely, including defaulted fields', () => {
  lab.type('apply -f two.yaml');
  lab.type('apply -f one.yaml --server-side');
  expect(
    lab.type([
      'get',
      'deployment',
      'web',
      '-o',
      'jsonpath={.spec.template.spec.containers[*].name} {.spec.template.spec.containers[0].ports}',
    ]),
  ).toBe('web [{"containerPort":80,"protocol":"TCP"}]');
});
