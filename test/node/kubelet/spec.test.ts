// Tests the user-visible effects of Pod spec fields that the kubelet implements.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();

test('a Job is complete although its sidecar would sleep for a day', () => {
  apply(`
apiVersion: batch/v1
kind: Job
metadata: {name: s}
spec:
  template:
    spec:
      restartPolicy: Never
      initContainers: [{name: side, image: busybox, restartPolicy: Always, command: [sleep, 1d]}]
      containers: [{name: a, image: busybox, command: [sleep, "4"]}]
`);
  pass(30);
  expect(type('get job s -o custom-columns=N:.metadata.name,S:.status.succeeded --no-headers')).toBe('s     1\n');
  const [pod] = type('get pods -l job-name=s -o name').trim().split('\n');
  expect(type(`events --for ${pod} --no-headers`).match(/Stopping container \w+/g)).toEqual([
    'Stopping container side',
  ]);
});

test('expands Kubernetes variables in a command, but not those set by the runtime', () => {
  type(
    `run e --image=busybox --restart=Never --env=A=b --command -- echo '$(HOSTNAME)' '$(HOME)' '$(A)' '$(KUBERNETES_SERVICE_PORT)' '$$(A)'`,
  );
  pass(10);
  expect(type('logs e')).toBe('$(HOSTNAME) $(HOME) b 443 $(A)\n');
});

test('restartPolicyRules select the exit codes that restart a container or the whole Pod', () => {
  apply(`
apiVersion: v1
kind: Pod
metadata: {name: again}
spec:
  restartPolicy: Never
  containers:
    - name: a
      image: busybox
      command: [sh, -c, 'n=$(cat /d/n 2>/dev/null || echo 0); echo $((n+1)) > /d/n; [ $n = 0 ] && exit 42; exit 3']
      restartPolicy: Never
      restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]
      volumeMounts: [{name: d, mountPath: /d}]
  volumes: [{name: d, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {name: together}
spec:
  restartPolicy: Never
  initContainers: [{name: first, image: busybox, command: [sh, -c, 'echo x >> /d/n'], volumeMounts: [{name: d, mountPath: /d}]}]
  containers:
    - {name: b, image: nginx}
    - name: a
      image: busybox
      command: [sh, -c, 'sleep 3; [ $(wc -l < /d/n) = 1 ] && exit 7; exit 0']
      restartPolicy: Never
      restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: NotIn, values: [0]}}]
      volumeMounts: [{name: d, mountPath: /d}]
  volumes: [{name: d, emptyDir: {}}]
`);
  expect(type('get pod again --no-headers')).toMatch(/^again +0\/1 +Error +1 /);
  const restarts =
    'jsonpath={.status.initContainerStatuses[*].restartCount}/{.status.containerStatuses[*].restartCount}';
  expect(type(`get pod together -o ${restarts}`)).toBe('1/1 1');
});

test('handles hostname overrides, FQDN hostnames, and hostnames too long for the kernel', () => {
  const pod = (name: string, spec: string): string => `
---
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec: {containers: [{name: c, image: busybox, command: [sleep, 1d]}], ${spec}}`;
  const long = 'a'.repeat(40);
  apply(
    pod('own', 'hostnameOverride: db.example.com') +
      pod('full', 'subdomain: web, setHostnameAsFQDN: true') +
      pod(long, 'subdomain: web, setHostnameAsFQDN: true'),
  );
  expect(type('exec own -- hostname')).toBe('db.example.com\n');
  expect(type('exec full -- hostname')).toBe('full.web.default.svc.cluster.local\n');
  expect(type('exec full -- tail -1 /etc/hosts')).toMatch(/\tfull\.web\.default\.svc\.cluster\.local\tfull\n$/);
  expect(type(`events --for pod/${long}`)).toMatch(
    /FailedCreatePodSandBox .* is too long \(64 characters is the max, 70 characters requested\)/,
  );
});

test('reads a variable from a file written by an init container, and handles a missing key', () => {
  const pod = (name: string, key: string): string => `
---
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  restartPolicy: Never
  initContainers: [{name: i, image: busybox, command: [sh, -c, "echo \\"# of the day\\nA='1'\\nB='two words' # said\\" > /d/env"], volumeMounts: [{name: d, mountPath: /d}]}]
  containers: [{name: c, image: busybox, command: [sh, -c, 'echo $B'], env: [{name: B, valueFrom: {fileKeyRef: {volumeName: d, path: env, key: ${key}}}}]}]
  volumes: [{name: d, emptyDir: {}}]`;
  apply(pod('reads', 'B') + pod('misses', 'C'));
  expect(type('logs reads -c c')).toBe('two words\n');
  expect(type('get pod misses -o jsonpath={.status.containerStatuses[0].state.waiting}')).toMatch(
    /environment variable key \\?"C\\?" not found in file .*CreateContainerConfigError/,
  );
});

test('mounts an image volume if the image can be pulled', () => {
  const pod = (name: string, image: string): string => `
---
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec: {containers: [{name: c, image: busybox, command: [sleep, 1d], volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, image: {reference: "${image}"}}]}`;
  apply(pod('inside', 'nginx:1.29') + pod('nowhere', 'nginx:9.99'));
  expect(type('exec inside -- ls /v/usr/share/nginx/html')).toBe('50x.html\nindex.html\n');
  expect(type('exec inside -- touch /v/x')).toMatch(/Read-only file system/);
  expect(type('get pod nowhere --no-headers')).toMatch(/^nowhere +0\/1 +(ErrImagePull|ImagePullBackOff) /);
});

test("Pods can request an extended resource added to a node's capacity", () => {
  type(
    `patch node node01 --subresource=status --type=json -p '[{"op":"add","path":"/status/capacity/example.com~1dongle","value":"4"}]'`,
  );
  pass(10);
  expect(type('get node node01 -o jsonpath={.status.allocatable.example\\.com/dongle}')).toBe('4');
  apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: dongle}, spec: {containers: [{name: c, image: nginx, resources: {limits: {example.com/dongle: 3}}}]}}',
  );
  expect(type('get pod dongle -o jsonpath={.spec.nodeName}/{.status.phase}')).toBe('node01/Running');
});
