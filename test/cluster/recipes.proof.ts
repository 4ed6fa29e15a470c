// Recipes that learners copy from courses and study notes.
import { describe, expect, it } from 'vitest';
import { User } from '../damage/user.ts';
import { TerminalDriver } from '../terminalUser.ts';

const run = (...lines: string[]): string => new User().output(lines.join('\n'));

describe('etcd', () => {
  const etcdctl = 'cd /etc/kubernetes/pki/etcd; timeout 8 etcdctl --cert ca.crt --key ca.key';
  const restore = 'etcdutl snapshot restore /opt/s.db --data-dir';
  const move = 'mv /var/lib/etcd /var/lib/old';
  const replaceWith = (path: string) => `rm -r /var/lib/etcd; cp -a ${path} /var/lib/etcd`;

  it.each([
    [`${move}; ${restore} /var/lib/etcd`, '', 'before'],
    [
      `rm -r /var/lib/etcd; ${restore} /var/lib/etcd; sha256sum /var/lib/etcd/member/snap/db; rm /opt/s.db`,
      '',
      'before',
    ],
    [`${restore} /tmp/new; rm -r /var/lib/etcd/member; mv /tmp/new/member /var/lib/etcd`, '', 'before'],
    [replaceWith('/opt/copy'), '', 'before'],
    [`${move}; ${restore} /var/lib/etcd`, replaceWith('/var/lib/old'), 'after'],
    [`${move}; mv /var/lib/old /var/lib/etcd`, '', 'after'],
    ['chown -R root:root /var/lib/etcd; chmod -R go-rwx /var/lib/etcd', '', 'after'],
  ])('writes only to the file that it opened: %s; %s', (whileRunning, whileStopped, name) => {
    const user = new User();
    user.succeed(`set -e; kubectl create namespace before
      ${etcdctl} --cacert ca.crt snapshot save /opt/s.db; cp -a /var/lib/etcd /opt/copy
      kubectl delete namespace before; kubectl create namespace after
      ${whileRunning}`);
    user.reload();
    user.succeed(`mv /etc/kubernetes/manifests/*.yaml /tmp; sleep 60
      ${whileStopped}
      mv /tmp/*.yaml /etc/kubernetes/manifests; sleep 90`);

    expect(user.output('kubectl get namespaces before after --ignore-not-found -o name')).toBe(`namespace/${name}\n`);
  });

  it("trusts the server's own certificate, and explains brackets", () => {
    expect(
      run(
        `for ca in ca server peer; do ${etcdctl} --cacert $ca.crt snapshot save /opt/s.db &>/dev/null; echo $ca $?; done`,
        `${etcdctl} --cacert ca.crt --endpoints=https://[127.0.0.1]:2379 member list`,
      ),
    ).toMatchInlineSnapshot(`
      "ca 0
      server 0
      peer 124
      cka-lab: an endpoint with an IPv4 address or a name in brackets is not simulated. This is a limit of the lab. Remove the brackets, which are meant for IPv6 addresses.
      "
    `);
  });
});

function runPod(mountPath: string, containers: object[], volume: object = { emptyDir: {} }): string {
  const spec = {
    nodeName: 'controlplane',
    volumes: [{ name: 'shared', ...volume }],
    containers: containers.map((each) => ({ ...each, volumeMounts: [{ name: 'shared', mountPath }] })),
  };
  return `kubectl run web --image=nginx --overrides='${JSON.stringify({ spec })}' &>/dev/null; sleep 60`;
}

const sidecar = (script: string) => ({ name: 'reader', image: 'busybox', command: ['sh', '-c', script] });

describe("nginx's logs", () => {
  const nginx = { name: 'web', image: 'nginx' };
  const request = (path: string) => `kubectl exec web -c web -- curl -so /dev/null 'localhost${path}'; sleep 1`;

  it.each([
    ['the entrypoint', nginx, undefined],
    ['a shell', { ...nginx, command: ['sh', '-c', 'nginx -g "daemon off;"'] }, undefined],
    ['the entrypoint, with a hostPath', nginx, { hostPath: { path: '/srv/logs' } }],
  ])('reach a sidecar if it is started by %s', (_, server, volume) => {
    const output = run(
      runPod('/var/log/nginx', [server, sidecar('cd /var/log/nginx; tail -f error.log access.log')], volume),
      request('/?exec'),
      'ip=$(kubectl get pod web -o jsonpath={.status.podIP}); curl -so /dev/null $ip/missing; sleep 1',
      'kubectl run client --image=busybox -- sh -c "for i in 1 2; do wget -O- $ip/?pod; sleep 5; done; sleep 1d" >/dev/null',
      "sleep 60; kubectl logs web -c reader | grep -oE '\\] .GET [^ ]+|==> .*|epoll|\\[error\\]'",
      "kubectl logs web -c web | grep -cE 'GET|notice'",
    );
    expect(output.trimEnd().split('\n')).toEqual([
      ...['==> error.log <==', 'epoll', '==> access.log <==', '] "GET /?exec'],
      ...['==> error.log <==', '[error]', '==> access.log <==', '] "GET /missing', '] "GET /?pod', '] "GET /?pod', '0'],
    ]);
  });

  const follow = 'tail -f /var/log/nginx/access.log';
  const cutPaths = (log: string): string[] => log.match(/(?<=GET )\S+|tail: .*|.*exit code.*/g) ?? [];

  it.each([
    ['exec', `kubectl exec web -c web -- ${follow}`, [], { emptyDir: {} }],
    ['exec in the sidecar', `kubectl exec web -c reader -- ${follow}`, [], { emptyDir: {} }],
    ['exec, with a hostPath', `kubectl exec web -c web -- ${follow}`, [], { hostPath: { path: '/srv/logs' } }],
    ['exec -it', `kubectl exec -it web -c web -- ${follow}`, [], { emptyDir: {} }],
    ['an interactive shell', 'kubectl exec -it web -c reader -- sh', [follow], { emptyDir: {} }],
    ['a script that continues', `kubectl exec -it web -c web -- sh -c 'bash; ${follow}'`, ['exit'], { emptyDir: {} }],
  ])('are followed without repeating a line by %s', async (_, command, typed, volume) => {
    const user = new User();
    user.succeed(`${runPod('/var/log/nginx', [nginx, sidecar('sleep 1d')], volume)}; ${request('/a')}
      ip=$(kubectl get pod web -o jsonpath={.status.podIP})
      kubectl run client --image=busybox -- sh -c "for i in b c d; do sleep 8; wget -O- $ip/\\$i; done; sleep 1d"`);

    const screen = await new TerminalDriver(user.cluster).type(`timeout 50 ${command}`, { typed });
    expect(cutPaths(screen)).toEqual(['/a', '/b', '/c', '/d']);
  });

  it('are links without a volume, and other paths are files', () => {
    const configure = 'echo "access_log /var/log/nginx/own.log;" > /etc/nginx/conf.d/log.conf; nginx -s reload';
    expect(
      run(
        runPod('/data', [nginx]),
        `kubectl exec web -- sh -c '${configure}' 2>/dev/null; sleep 1`,
        request('/'),
        "kubectl exec web -- ls -l /var/log/nginx | grep -oE '[a-z]+.log.*'",
        'kubectl exec web -- grep -c GET /var/log/nginx/own.log; kubectl logs web | grep -c GET',
      ),
    ).toMatchInlineSnapshot(`
      "access.log -> /dev/stdout
      error.log -> /dev/stderr
      own.log
      1
      1
      "
    `);
  });
});

it("keeps the event simulator's file on the node", () => {
  const simulator = { name: 'web', image: 'kodekloud/event-simulator', env: [{ name: 'LOG_HANDLERS', value: 'file' }] };
  expect(
    run(
      runPod('/log', [simulator, sidecar('tail -n+1 -f /log/app.log')], { hostPath: { path: '/srv/app' } }),
      "head -n 2 /srv/app/app.log | cut -d' ' -f3-; kubectl logs web -c web; sleep 10",
      'diff <(kubectl logs web -c reader | head -n 70) <(head -n 70 /srv/app/app.log) && echo same',
    ),
  ).toMatchInlineSnapshot(`
    "INFO in event-simulator: USER4 is viewing page2
    INFO in event-simulator: USER3 logged out
    same
    "
  `);
});

it.each([
  ['mongo', 'WiredTiger\n'],
  ['httpd', ''],
])('creates the hostPath of %s', (image, first) => {
  const pod = runPod('/data/db', [{ name: 'web', image }], { hostPath: { path: '/srv/db' } });
  expect(run(pod, 'ls /srv/db | grep -x WiredTiger')).toBe(first);
});

it('attaches to output that has no newline', () => {
  const loop = 'sleep 8; for i in 1 2 3; do printf OK!; sleep 2; done; echo; printf end; sleep 1d';
  const attach = `timeout 40 kubectl run -qi load --image=busybox --restart=Never -- sh -c '${loop}' </dev/null`;
  expect(run(attach, 'echo; kubectl logs load')).toBe('OK!OK!OK!\nend\nOK!OK!OK!\n');
});

it('finds the root directory, and an empty directory of a node', () => {
  expect(
    run(
      'kubectl run files --image=python -- python -m http.server >/dev/null; sleep 90',
      'curl -s $(kubectl get pod files -o jsonpath={.status.podIP}):8000 | grep etc/',
      'kubectl debug -q node/node01 --image=busybox -- ls -d /host/etc/kubernetes/manifests; sleep 30',
      'kubectl logs $(kubectl get pods -o name | grep debugger)',
    ),
  ).toMatchInlineSnapshot(`
    "<li><a href="etc/">etc/</a></li>
    /host/etc/kubernetes/manifests
    "
  `);
});
