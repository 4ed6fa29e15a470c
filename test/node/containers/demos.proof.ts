// Tests the responses and logs of applications used in tutorials.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();

apply(
  `{apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {containers: [{name: a, image: curlimages/curl, command: [sleep, inf]}]}}`,
);

test('the Kubernetes Basics application reports the responding Pod and counts requests', () => {
  apply(`
{apiVersion: v1, kind: Pod, metadata: {name: bootcamp, labels: {app: b}}, spec: {containers: [{name: a, image: "gcr.io/google-samples/kubernetes-bootcamp:v1"}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: bootcamp}, spec: {selector: {app: b}, ports: [{port: 8080}]}}
`);
  expect(type('exec client -- curl -s bootcamp:8080')).toBe(
    'Hello Kubernetes bootcamp! | Running on: bootcamp | v=1\n',
  );
  expect(type('exec client -- curl -s bootcamp:8080')).toBe(
    'Hello Kubernetes bootcamp! | Running on: bootcamp | v=1\n',
  );
  expect(type('logs bootcamp').match(/Total Requests: \d+/g)).toEqual(['Total Requests: 1', 'Total Requests: 2']);
});

test('agnhost returns a header regardless of the case of its name', () => {
  apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: tester}, spec: {containers: [{name: a, image: "registry.k8s.io/e2e-test-images/agnhost:2.53", args: [netexec]}]}}',
  );
  expect(type("exec tester -- curl -s -H 'X-Tree: oak' localhost:8080/header?key=x-tree")).toBe('oak');
});

test('a frontend reaches its backend by Service name', () => {
  apply(`
{apiVersion: v1, kind: Pod, metadata: {name: backend, labels: {app: hello}}, spec: {containers: [{name: a, image: "gcr.io/google-samples/hello-go-gke:1.0"}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: hello}, spec: {selector: {app: hello}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: frontend}, spec: {containers: [{name: a, image: "gcr.io/google-samples/hello-frontend:1.0"}]}}
`);
  expect(type('exec frontend -- curl -s localhost')).toBe('{"message":"Hello"}\n');
});

test("a Python program that exceeds its container's memory limit is OOM-killed", () => {
  const pod = (name: string, program: string): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {restartPolicy: Never, containers: [{name: a, image: python, command: [python3, -c, ${JSON.stringify(program)}], resources: {limits: {memory: 100Mi}}}]}}\n---\n`;
  const text = (size: number): string => `'a' * ${size} * 1024 * 1024`;
  apply(
    pod('fits', `x = ${text(50)}; print(len(x))`) +
      pod('large', `x = ${text(200)}`) +
      // Unreferenced memory is freed; referenced memory accumulates.
      pod(
        'forgets',
        `def f():\n  y = ${text(40)}\n  return len(y)\nfor i in range(9):\n  x = ${text(40)}\n  f()\nprint(i)`,
      ) +
      pod('keeps', `x = [${text(40)} for i in range(3)]`),
  );
  expect(type('logs forgets')).toBe('8\n');
  expect(type('get pod --no-headers keeps')).toMatch(/^keeps +0\/1 +OOMKilled/);
  expect(type('logs fits')).toBe('52428800\n');
  expect(
    type(
      'get pod large --no-headers -o custom-columns=R:.status.containerStatuses[0].state.terminated.reason,C:.status.containerStatuses[0].state.terminated.exitCode',
    ),
  ).toBe('OOMKilled   137\n');
});

test('the load generator from the documentation keeps its server busy', () => {
  apply(`
{apiVersion: v1, kind: Pod, metadata: {name: php, labels: {app: php}}, spec: {containers: [{name: a, image: registry.k8s.io/hpa-example}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: php}, spec: {selector: {app: php}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: load}, spec: {containers: [{name: a, image: "busybox:1.28", command: [/bin/sh, -c, "while sleep 0.01; do wget -q -O- http://php; done"]}]}}
`);
  pass(60);
  const [, cores] = /^php +(\d+)m /m.exec(type('top pod --no-headers')) ?? [];
  expect(Number(cores)).toBeGreaterThan(500);
});

test('haproxy and nginx balance requests round-robin and skip unresponsive servers', { tags: ['nightly'] }, () => {
  const echo = (name: string): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {containers: [{name: a, image: hashicorp/http-echo, args: ["-text=${name}", "-listen=:80"]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 80}]}}
---
`;
  const balancer = (image: string, folder: string, file: string, text: string): string =>
    `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${image}}, data: {${file}: ${JSON.stringify(text)}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: ${image}, labels: {app: ${image}}}, spec: {containers: [{name: a, image: ${image}, volumeMounts: [{name: c, mountPath: ${folder}}]}], volumes: [{name: c, configMap: {name: ${image}}}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ${image}}, spec: {selector: {app: ${image}}, ports: [{port: 80, targetPort: 8080}]}}
---
`;
  apply(['one', 'two', 'three'].map(echo).join(''));
  apply(
    balancer(
      'haproxy',
      '/usr/local/etc/haproxy',
      'haproxy.cfg',
      'listen web\n  bind :8080\n  server a one:80\n  server b two:80\n  server c three:80\n',
    ) +
      balancer(
        'nginx',
        '/etc/nginx/conf.d',
        'default.conf',
        'upstream web { server one; server two; server three; }\nserver { listen 8080; location / { proxy_pass http://web; } }\n',
      ),
  );
  const asked = (name: string): string => type(`exec client -- sh -c 'for i in 1 2 3 4; do curl -s ${name}; done'`);
  expect([asked('haproxy'), asked('nginx')]).toEqual(Array(2).fill('one\ntwo\nthree\none\n'));
  type('delete pod two --now');
  expect([asked('haproxy'), asked('nginx')]).toEqual([
    expect.stringMatching(/^((one|three)\n){4}$/),
    expect.stringMatching(/^((one|three)\n){4}$/),
  ]);
});
