// Tests kubelet admission of Pods that bypass the scheduler or request unavailable resources and features.
import { expect, test } from 'vitest';
import { startUnit, stopUnit, writeFile } from '#linux/host/index.ts';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const pod = (name: string, spec: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec}}}\n---\n`;
const nginx = 'containers: [{name: a, image: nginx}]';

test('a Pod with a nodeName that does not fit the node fails with a reason', () => {
  const { type, apply } = createKubectlTerminal();
  apply(
    [
      pod('cpu', 'nodeName: node01, containers: [{name: a, image: nginx, resources: {requests: {cpu: "100"}}}]'),
      pod('disk', `nodeName: node01, nodeSelector: {disk: ssd}, ${nginx}`),
      pod(
        'port-1',
        'nodeName: node01, containers: [{name: a, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]',
      ),
      pod(
        'port-2',
        'nodeName: node01, containers: [{name: a, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]',
      ),
      pod('somaxconn', `securityContext: {sysctls: [{name: net.core.somaxconn, value: "1024"}]}, ${nginx}`),
      pod('win', `os: {name: windows}, ${nginx}`),
    ].join(''),
  );
  expect(type('get pods')).toBe(`NAME        READY   STATUS              RESTARTS   AGE
cpu         0/1     OutOfcpu            0          30s
disk        0/1     NodeAffinity        0          30s
port-1      1/1     Running             0          30s
port-2      0/1     NodePorts           0          30s
somaxconn   0/1     SysctlForbidden     0          30s
win         0/1     PodOSNotSupported   0          30s
`);
  expect(
    type(
      'get events --field-selector type=Warning --no-headers -o custom-columns=R:.reason,O:.involvedObject.name,M:.message',
    ),
  ).toBe(
    `OutOfcpu            cpu         Node didn't have enough resource: cpu, requested: 100000, used: 400, capacity: 2000
NodeAffinity        disk        Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector
NodePorts           port-2      Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports
SysctlForbidden     somaxconn   forbidden sysctl: "net.core.somaxconn" not allowlisted
PodOSNotSupported   win         Failed to admit pod as the OS field doesn't match node OS
`,
  );
  expect(type('get pod cpu -o jsonpath={.status.message}')).toBe(
    "Pod was rejected: Node didn't have enough resource: cpu, requested: 100000, used: 400, capacity: 2000",
  );
});

test('only NoExecute taints reject a Pod that sets nodeName', () => {
  const { type, apply } = createKubectlTerminal();
  type('taint node node01 a=b:NoSchedule');
  type('taint node node02 a=b:NoExecute');
  apply(pod('one', `nodeName: node01, ${nginx}`) + pod('two', `nodeName: node02, ${nginx}`));
  expect(type('get pods --no-headers -o custom-columns=N:.metadata.name,P:.status.phase')).toBe('one   Running\n');
});

test('a ReplicaSet recreates rejected Pods indefinitely at a limited rate', () => {
  const { type, apply } = createKubectlTerminal();
  apply(
    `{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: r}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {nodeName: node01, nodeSelector: {disk: ssd}, ${nginx}}}}}`,
  );
  const failed = type('get pods --no-headers')
    .split('\n')
    .filter((line) => line.includes('NodeAffinity')).length;
  expect(failed).toBeGreaterThan(10);
  expect(failed).toBeLessThan(40);
});

test('a static Pod preempts other Pods if that frees enough resources', () => {
  const { cluster, type, apply, pass } = createKubectlTerminal();
  const node = cluster.state.hosts.find(({ name }) => name === 'node01');
  if (!node) throw new Error('no node01');
  const manifest = (name: string, cpu: string): void => {
    const spec = `containers: [{name: a, image: nginx, resources: {requests: {cpu: "${cpu}"}}}]`;
    // The kubelet reads a file that starts with a brace as JSON.
    writeFile(node, `/etc/kubernetes/manifests/${name}.yaml`, `---\n${pod(name, spec)}`, { at: cluster.now });
  };
  apply(
    pod('large', 'nodeName: node01, containers: [{name: a, image: nginx, resources: {requests: {cpu: "1"}}}]') +
      pod('small', `nodeName: node01, ${nginx}`),
  );
  manifest('huge', '50');
  manifest('wide', '1');
  cluster.relist();
  pass(60);
  expect(
    type('get pods --no-headers -o custom-columns=N:.metadata.name,P:.status.phase,R:.status.reason'),
  ).toBe(`huge-node01   Failed    UnexpectedAdmissionError
large         Failed    Preempting
small         Running   <none>
wide-node01   Running   <none>
`);
  expect(type('get pod huge-node01 -o jsonpath={.status.message}')).toMatch(
    /no set of running pods found to reclaim resources: \[\(res: cpu, q: \d+\), \]$/,
  );
});

test('a restarted kubelet terminates Pods that no longer pass admission', () => {
  const { cluster, type, apply, pass } = createKubectlTerminal();
  type('label node node01 disk=ssd');
  apply(pod('pinned', `nodeSelector: {disk: ssd}, ${nginx}`) + pod('loose', `nodeName: node01, ${nginx}`));
  type('label node node01 disk-');
  pass(60);
  expect(type('get pods --no-headers -o custom-columns=N:.metadata.name,P:.status.phase')).toBe(
    'loose    Running\npinned   Running\n',
  );
  const node = cluster.state.hosts.find(({ name }) => name === 'node01');
  if (!node) throw new Error('no node01');
  stopUnit(node, 'kubelet', cluster.now);
  pass(2);
  startUnit(node, 'kubelet', cluster.now);
  cluster.relist();
  pass(60);
  expect(type('get pods --no-headers')).toMatch(/^loose +1\/1 +Running .*\npinned +0\/1 +NodeAffinity /);
});

test('a DaemonSet backs off when its Pods are rejected', () => {
  const { type, apply, pass } = createKubectlTerminal();
  const spec = `securityContext: {sysctls: [{name: kernel.msgmax, value: "1"}]}, nodeSelector: {kubernetes.io/hostname: node01}, ${nginx}`;
  apply(
    `{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d}, spec: {selector: {matchLabels: {a: d}}, template: {metadata: {labels: {a: d}}, spec: {${spec}}}}}`,
  );
  pass(90);
  expect(type('get pods --no-headers')).toMatch(/^d-\w+ +0\/1 +SysctlForbidden +0 +\d+s\n$/);
  const eventCount = Number(
    type('get events --field-selector reason=FailedDaemonPod --no-headers').trim().split('\n').length,
  );
  expect(eventCount).toBeGreaterThan(4);
  expect(eventCount).toBeLessThan(9);
});
