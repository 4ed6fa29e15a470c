// Tests probe requests: the headers from the manifest and the User-Agent.
import { expect, test } from 'vitest';
import { minor } from '../../versions.ts';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

test("sends httpHeaders and the kubelet's User-Agent", () => {
  const { type, apply } = createKubectlTerminal();
  const pod = (name: string, headers: string): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: nginx, readinessProbe: {httpGet: {port: 80, httpHeaders: [${headers}]}}, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]}], volumes: [{name: c, configMap: {name: sites}}]}}\n---\n`;
  apply(`
apiVersion: v1
kind: ConfigMap
metadata: {name: sites}
data:
  default.conf: |
    server { listen 80 default_server; return 403; }
    server { listen 80; server_name web.example; if ($http_x_key != "open") { return 401; } if ($http_user_agent != "kube-probe/${minor}") { return 400; } return 200; }
---
${pod('right', '{name: Host, value: web.example}, {name: x-key, value: open}')}${pod('closed', '{name: Host, value: web.example}')}${pod('nameless', '')}`);
  expect(type('get pods --no-headers -o custom-columns=N:.metadata.name,R:.status.containerStatuses[0].ready')).toBe(
    'closed     false\nnameless   false\nright      true\n',
  );
  expect(
    type(
      'get events --field-selector reason=Unhealthy --no-headers -o custom-columns=N:.involvedObject.name,M:.message',
    ),
  ).toBe(
    'closed     Readiness probe failed: HTTP probe failed with statuscode: 401\nnameless   Readiness probe failed: HTTP probe failed with statuscode: 403\n',
  );
});

test('a server can turn unhealthy later, and gRPC probes pass only on gRPC servers', () => {
  const { type, apply, pass } = createKubectlTerminal();
  const image = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
  apply(`
{apiVersion: v1, kind: Pod, metadata: {name: brief}, spec: {containers: [{name: a, image: "${image}", args: [liveness], livenessProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 3, periodSeconds: 3}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: nginx, readinessProbe: {grpc: {port: 80}}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: rpc}, spec: {containers: [{name: a, image: "${image}", args: [grpc-health-checking], readinessProbe: {grpc: {port: 5000}}}]}}
`);
  pass(15);
  expect(type('get pods --no-headers -o custom-columns=N:.metadata.name,R:.status.containerStatuses[0].ready')).toMatch(
    /^brief.*\nrpc +true\nweb +false\n$/,
  );
  const messages = type(
    'get events --field-selector reason=Unhealthy --no-headers -o custom-columns=N:.involvedObject.name,M:.message',
  ).replace(/\d+(\.\d+){3}/, 'IP');
  expect(messages).toContain('brief   Liveness probe failed: HTTP probe failed with statuscode: 500\n');
  expect(messages).toContain(
    'web     Readiness probe failed: timeout: failed to connect service "IP:80" within 1s: context deadline exceeded\n',
  );
});

test('an exec probe that connects to a Service follows the state of that Service', () => {
  const { type, apply, pass } = createKubectlTerminal();
  type('create deployment back --image=nginx');
  type('expose deployment back --port=80');
  apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: front}, spec: {containers: [{name: a, image: nginx, readinessProbe: {exec: {command: [curl, -fsS, back]}}}]}}',
  );
  const readyAfterScaling = (replicas: number): string => {
    type(`scale deployment back --replicas=${replicas}`);
    pass(45);
    return type('get pod front -o jsonpath={.status.containerStatuses[0].ready}');
  };
  expect([1, 0, 1].map(readyAfterScaling)).toEqual(['true', 'false', 'true']);
});

test('adds a missing slash to the path', () => {
  const { type, apply, pass } = createKubectlTerminal();
  apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: nginx, readinessProbe: {httpGet: {path: index.html, port: 80}}}]}}',
  );
  pass(15);
  expect(type('get pod web -o jsonpath={.status.containerStatuses[0].ready}')).toBe('true');
});

test.each(['nginx', 'httpd'])('an HTTPS probe fails against the plain HTTP port of %s', (image) => {
  const { type, apply, pass } = createKubectlTerminal();
  apply(
    `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: ${image}, readinessProbe: {httpGet: {scheme: HTTPS, port: 80}}}]}}`,
  );
  pass(25);
  const ip = type('get pod web -o jsonpath={.status.podIP}');
  expect(type('get pod web -o jsonpath={.status.containerStatuses[0].ready}')).toBe('false');
  expect(type('get events --field-selector reason=Unhealthy -o jsonpath={.items[-1].message}')).toBe(
    `Readiness probe failed: Get "https://${ip}:80/": http: server gave HTTP response to HTTPS client`,
  );
});
