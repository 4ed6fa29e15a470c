// Opens data in the shapes that the step to format 16 converts. oldShapes.json.br has sandboxes that early builds saved:
//   lostServer                (70d0523) a kubelet that was restarted with a wrong port, whose file is right again
//   etcdRunning, etcdStopped  (efcc021) etcd after its manifest was moved away and back, or only away
//   attach                    (1e06b5f) a shell that was attached to, and an nginx whose ConfigMap has changed
//   dns                       (5f56a5ef3^) a script that has looked up two names, and prints the results after a sleep
// oldNames.json.br has a sandbox of 3.0.0, with the fields that the step to format 17 renames.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { withValues } from '#practice/labs/index.ts';
import { createTerminal, runScript } from '#practice/terminal/scripts/userScript.ts';
import { extractArchive } from './savedData.ts';
import { openSaved } from './upgrades.ts';

/** Returns a function that runs a script in the sandbox, and saves it. */
function openSandbox(name: string, archive = 'oldShapes'): (script: string) => string {
  const root = mkdtempSync(join(tmpdir(), 'shapes-'));
  extractArchive(`../${archive}.json.br`, root);
  const home = join(root, name);
  const clock = JSON.parse(readFileSync(join(home, 'cluster.json'), 'utf8').split('\n')[1] ?? '');
  vi.useFakeTimers({ toFake: ['Date'], now: clock.wall + 1000 });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(root, { recursive: true, force: true });
  });

  return (script) => {
    const lease = openLab(home);
    return withLease(lease, () => {
      const { stdout } = runScript(lease.cluster, script);
      lease.skip(0);
      return stdout;
    });
  };
}

it('keeps a kubelet disconnected until it is restarted', () => {
  const run = openSandbox('lostServer');
  const status = "sleep 90; kubectl get node node01 --no-headers | awk '{print $2}'";
  expect([run(status), run(`ssh node01 sudo systemctl restart kubelet; ${status}`)]).toEqual(['NotReady\n', 'Ready\n']);
});

const startEtcd = 'ssh controlplane sudo mv /root/etcd.yaml /etc/kubernetes/manifests/; sleep 400';
const listConfigMaps = 'kubectl get configmaps -o name | grep -v root-ca';

it('keeps the data of a running etcd, also across its next restart', () => {
  const run = openSandbox('etcdRunning');
  const stopEtcd = 'ssh controlplane sudo mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 60';
  expect(run(listConfigMaps)).toBe('configmap/kept\nconfigmap/later\n');
  expect(run(`${stopEtcd}; ${startEtcd}; ${listConfigMaps}`)).toBe('configmap/kept\nconfigmap/later\n');
});

it('keeps the data of a stopped etcd', () => {
  expect(openSandbox('etcdStopped')(`${startEtcd}; ${listConfigMaps}`)).toBe('configmap/kept\n');
});

it('keeps the output of an attached session, and the configuration that a server has read', () => {
  expect(openSandbox('attach')('kubectl logs sh; kubectl exec web -- curl -s localhost')).toBe('first\nsecond\nold\n');
});

it('keeps what a running script has looked up', () => {
  const output = openSandbox('dns')('kubectl delete service web >/dev/null; sleep 300; kubectl logs client');
  expect(output).toBe("wget: bad address 'nowhere'\n2 1\n");
});

it.each(['lab', 'exam'] as const)('keeps the one history of all shells in the %s of format 2', (name) => {
  const { store, progress } = openSaved('0.1.0-format-2.json.br', name);
  const { terminal } = store.readProgress();
  const history = store.withCluster((cluster) => createTerminal(cluster, terminal as never).history);
  expect(history).not.toEqual([]);
  expect(history).toEqual(progress.terminal.history);
});

it.each([3, 4])("continues in the terminal of an exam's connected task in format %d", (format) => {
  const { session } = openSaved(`0.1.0-format-${format}.json.br`, 'exam');
  expect(session.exam.terminal.read()).toMatchSnapshot();
});

it('does not count a task that was created in advance as opened, and can open it', { tags: ['nightly'] }, () => {
  const { session, store } = openSaved('0.1.0-format-3.json.br', 'exam');
  const listOpened = () => session.exam.view()?.tasks.flatMap(({ n, state }) => (state === 'new' ? [] : n));
  const before = listOpened();
  session.exam.open(4);
  expect([before, listOpened()]).toEqual([
    [2, 3, 5, 17],
    [2, 3, 4, 5, 17],
  ]);

  const { host, lab = '', values = {} } = store.readExam()?.tasks[3] ?? {};
  const shells = [{ host: 'base', user: 'candidate', cwd: '/home/candidate' }];
  const script = `ssh ${host} bash -s <<'SOLUTION'\n${withValues(store.labInUse(lab) ?? expect.unreachable(), values).solution}\nSOLUTION`;
  store.withCluster((cluster) => runScript(cluster, script, { shells }));
  expect(session.exam.finish().tasks.flatMap(({ n, points, opened }) => (opened ? `${n}: ${points}` : []))).toEqual([
    '2: 0',
    '3: 0',
    '4: 100',
    '5: 100',
    '17: 100',
  ]);
});

it('continues as 3.0.0 does with its pending log lines, mounts, Service rules, large files and replayed inputs', () => {
  const script = `kubectl logs deploy/web | grep -c 'GET /marker'
kubectl exec mounted -- sh -c 'cat /a; echo; wget -qO- web | grep -c nginx'
ssh node01 du -h /opt/big
sleep 600; kubectl logs script
kubectl get pod first mounted script --no-headers | awk '{print $1, $3, $4}'
kubectl get events --field-selector involvedObject.name=node01 -o custom-columns=:reason,:count --no-headers | grep -e Starting -e Schedulable | xargs`;

  expect(openSandbox('names', 'oldNames')(script)).toBe(`2
old
6
100M\t/opt/big
6 wget: can't connect to remote host (10.244.9.9): No route to host 1
first Running 0
mounted Running 0
script Running 0
NodeNotSchedulable 1
`);
});

it('adds what the programs of the first release have loaded at their start', () => {
  const { store } = openSaved('0.1.0-format-2.json.br', 'lab');
  const { hosts } = store.withCluster(({ state }) => state);
  const runs = hosts
    .flatMap(({ pods }) => Object.values(pods))
    .flatMap(({ containers }) => Object.values(containers).flatMap(({ run }) => run ?? []));

  expect(runs.filter(({ config }) => config).length).toBe(runs.length);
  expect(hosts[1]).toMatchObject({
    kubeletConfig: expect.stringContaining('staticPodPath'),
    runtimeConfig: expect.stringContaining('SystemdCgroup'),
    units: { kubelet: { definition: { restart: 'always' } } },
  });
});
