// Tests attaching, debug containers, lifecycle hooks, memory limits and API server proxies.
import { describe, expect, test } from 'vitest';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();
const notice =
  "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n";

apply(`
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {run: web}}
spec: {containers: [{name: web, image: nginx, lifecycle: {postStart: {exec: {command: [sh, -c, echo hooked > /usr/share/nginx/html/index.html]}}}}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {run: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: greedy}
spec: {containers: [{name: c, image: polinux/stress, command: [stress], args: ["--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1"], resources: {limits: {memory: 200Mi}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: last}
spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [sh, -c, echo goodbye > /dev/termination-log; exit 3]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: badhook}
spec: {containers: [{name: c, image: nginx, lifecycle: {postStart: {exec: {command: [sh, -c, exit 1]}}}}]}
`);

describe('run -it', () => {
  test('runs a command that exits by itself', () => {
    expect(type('run tmp --rm -it --image=busybox --restart=Never -- wget -qO- web', [])).toBe(
      'hooked\npod "tmp" deleted from default namespace\n',
    );
  });

  test('deletes the Pod when its shell exits', () => {
    const screen = type('run tmp --rm -it --image=busybox --restart=Never -- sh', ['echo hi > /x', 'cat /x', 'exit']);
    expect(screen).toBe(
      `${notice}/ # echo hi > /x\n/ # cat /x\nhi\n/ # exit\npod "tmp" deleted from default namespace\n`,
    );
  });
});

describe('debug', () => {
  test('adds an ephemeral container to the Pod', () => {
    const screen = type('debug web -it --image=busybox -c look -- sh', ['wget -qO- localhost', 'exit']);
    expect(screen).toBe(
      `${notice}/ # wget -qO- localhost\nhooked\n/ # exit\nSession ended, the ephemeral container will not be restarted but may be reattached using 'kubectl attach web -c look -i -t' if it is still running\n`,
    );
    expect(type('get pod web -o jsonpath={.status.ephemeralContainerStatuses[0].state.terminated.exitCode}')).toBe('0');
    expect(type('logs web -c look')).toBe('hooked\n');
  });

  test("a node debug Pod sees the node's files", () => {
    const screen = type('debug node/node01 -it --image=busybox -q', [
      'test -f /host/etc/kubernetes/kubelet.conf && echo yes',
      'exit',
    ]);
    expect(screen).toBe('/ # test -f /host/etc/kubernetes/kubelet.conf && echo yes\nyes\n/ # exit\n');
  });
});

describe('termination', () => {
  test('kills a container that exceeds its memory limit', () => {
    expect(
      JSON.parse(type('get pod greedy -o jsonpath={.status.containerStatuses[0].lastState.terminated}')),
    ).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
    expect(type('get pod greedy --no-headers')).toMatch(/CrashLoopBackOff/);
  });

  test('reports a termination message and a failed hook', () => {
    expect(JSON.parse(type('get pod last -o jsonpath={.status.containerStatuses[0].state.terminated}'))).toMatchObject({
      exitCode: 3,
      message: 'goodbye\n',
    });
    expect(type('events --for pod/badhook')).toMatch(
      /Warning +FailedPostStartHook +Pod\/badhook +PostStartHook failed\n/,
    );
  });
});

describe('through the API server', () => {
  test.each([
    ['get --raw /api/v1/namespaces/default/services/web:80/proxy/', 'hooked\n'],
    [
      'get --raw /api/v1/namespaces/default/services/web:81/proxy/',
      'Error from server (ServiceUnavailable): no service port "81" found for service "web"\n[1]\n',
    ],
    ['get --raw /api/v1/nodes/node01/proxy/healthz', 'ok'],
  ])('%s', (line, screen) => expect(type(line)).toBe(screen));

  test('reports usage for every running container', () => {
    pass(1);
    const node = type('get pod web -o jsonpath={.spec.nodeName}');
    const summary = JSON.parse(type(`get --raw /api/v1/nodes/${node}/proxy/stats/summary`));
    const { containers } = summary.pods.find(({ podRef }: { podRef: { name: string } }) => podRef.name === 'web');
    expect(containers[0].memory.workingSetBytes).toBeGreaterThan(2_000_000);
    expect(containers[0].cpu.usageNanoCores).toBeLessThan(2_000_000);
  });
});

test("debug --target reads the files of another user's process only with SYS_PTRACE or as that user", () => {
  const { type, pass } = createKubectlTerminal();
  type('run web --image=nginxinc/nginx-unprivileged:1.29');
  pass(10);
  type('debug web --image=busybox --target=web -c general --profile=general -- sleep 600');
  type('debug web --image=busybox --target=web -c legacy --profile=legacy -- sleep 600');
  type('debug web --image=nginxinc/nginx-unprivileged:1.29 --target=web -c same --profile=legacy -- sleep 600');
  pass(10);
  const list = 'ls /proc/1/root/etc/nginx/conf.d';
  const failure = 'Permission denied\ncommand terminated with exit code 1\n[1]\n';
  expect(type(`exec web -c general -- ${list}`)).toBe('default.conf\n');
  expect(type(`exec web -c same -- ${list}`)).toBe('default.conf\n');
  expect(type(`exec web -c legacy -- ${list}`)).toBe(`ls: /proc/1/root/etc/nginx/conf.d: ${failure}`);
  expect(type('exec web -c legacy -- cat /proc/1/root/etc/passwd')).toBe(
    `cat: can't open '/proc/1/root/etc/passwd': ${failure}`,
  );
  expect(type('exec web -c legacy -- test -e /proc/1/root/etc')).toBe('command terminated with exit code 1\n[1]\n');
});

test("debug --target shows the target's environment and files in /proc", () => {
  const { type, apply, pass } = createKubectlTerminal();
  type('create configmap settings --from-literal=app.conf=verbose');
  apply(`
apiVersion: v1
kind: Pod
metadata: {name: bare}
spec:
  containers: [{name: app, image: registry.k8s.io/pause, env: [{name: STAGE, value: test}], volumeMounts: [{name: c, mountPath: /etc/app}]}]
  volumes: [{name: c, configMap: {name: settings}}]
`);
  type('debug bare --image=busybox --target=app -c look -- sleep 600');
  pass(10);
  const run = (command: string): string => type(`exec bare -c look -- ${command}`);
  expect(run('ls /proc/1/root/etc/app')).toBe('app.conf\n');
  expect(run('cat /proc/1/root/etc/app/app.conf')).toBe('verbose');
  expect(run('readlink /proc/1/root')).toBe('/\n');
  expect(run('cat /proc/1/environ').split('\0')).toContain('STAGE=test');
  expect(run('cat /proc/self/environ').split('\0')).not.toContain('STAGE=test');
  expect(run('ls /etc/app')).toBe(
    'ls: /etc/app: No such file or directory\ncommand terminated with exit code 1\n[1]\n',
  );
});
