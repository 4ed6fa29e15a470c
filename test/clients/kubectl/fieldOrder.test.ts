// Tests that JSON output follows Go's field order where kubectl uses typed objects, and is sorted otherwise.
import { beforeEach, expect, test } from 'vitest';
import { createKubectlHarness, type KubectlHarness } from './apiServerSession.ts';

let lab: KubectlHarness;

beforeEach(() => {
  lab = createKubectlHarness('2026-11-21T01:00:00Z', {
    'web.yaml':
      'apiVersion: v1\nkind: Service\nmetadata: {name: web, labels: {b: "2", a: "1"}, namespace: default}\nspec: {selector: {app: web}, ports: [{targetPort: 80, port: 8080, name: http}]}\n',
  });
  lab.send('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } });
  lab.type('create -f web.yaml');
});

const keys = (screen: string): string => [...screen.matchAll(/"(\w+)":/g)].map(([, key]) => key).join(' ');

test('typed objects keep the field order of their type', () => {
  expect(keys(lab.type('set selector -f web.yaml app=x --local -o json'))).toBe(
    'kind apiVersion metadata name namespace labels a b spec ports name port targetPort selector app status loadBalancer',
  );
  const order =
    /^kind apiVersion metadata name namespace uid resourceVersion creationTimestamp labels a b spec ports name protocol port targetPort selector app clusterIP clusterIPs type sessionAffinity /;
  expect(keys(lab.type('set selector svc/web app=x -o json'))).toMatch(order);
  expect(
    keys(lab.type('get --raw=/api/v1/namespaces/default/services/web')).replace(/ managedFields.*? spec /, ' spec '),
  ).toMatch(order);
});

test('unstructured objects have sorted keys', () => {
  expect(keys(lab.type('label svc/web c=d -o json'))).toMatch(
    /^apiVersion kind metadata creationTimestamp labels a b c name namespace resourceVersion uid spec clusterIP /,
  );
});
