// A property test: logs that are read once at the end, from a cluster that is saved and loaded after every change, equal
// logs that are read every simulated second. A script that has exited has logged its last line.
import { expect } from 'vitest';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { Cluster } from '#cluster/index.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import type { Property } from '../../explore/property.ts';
import { settledClusterState } from '../../initialClusters.ts';

const request = 'wget -qO /dev/null -T 1 depot 2>/dev/null';

/** Each script prints `end` and its exit code before it exits. */
const scripts = [
  `until ${request}; do echo retry; sleep PAUSE; done; echo end 0`,
  `until ${request}; do echo retry; sleep PAUSE; done; echo connected; sleep 3600`,
  'until nslookup depot.default.svc.cluster.local >/dev/null 2>&1; do echo retry; sleep PAUSE; done; printf "end 0"',
  `while true; do ${request} && echo up || echo down; sleep PAUSE; done`,
  `for i in 1 2 3 4 5; do ${request} && echo end 0 && exit; echo try $i; sleep PAUSE; done; echo end 1; exit 1`,
  `sleep 20; if ${request}; then echo found; sleep PAUSE; echo end 0; else echo end 1; exit 1; fi`,
  'sleep 25; if [ -e /tmp/flag ]; then echo flagged; sleep PAUSE; echo end 0; else echo end 1; exit 1; fi',
  'until [ -e /tmp/flag ]; do echo waiting; sleep PAUSE; done; echo end 0',
];

const pods = ['a', 'b', 'c', 'd'];
const seconds = 60;

/** The commands to run at each second. */
function drawSchedule(seed: number): Map<number, string> {
  const draw = (key: string, count: number): number => (fnv32(`${seed}/${key}/draw`) >>> 8) % count;
  const clients = pods.map((pod, i) => {
    const script = scripts[(seed * pods.length + i + draw('offset', 2) * 2) % scripts.length] ?? '';
    return `kubectl run ${pod} --image=busybox --restart=Never -- sh -c '${script.replace('PAUSE', `${3 + draw(pod, 6)}`)}'`;
  });
  const outages = ['kubectl delete service depot', 'kubectl delete pod depot --wait=false', 'true'];
  return new Map([
    [0, ['kubectl run depot --image=nginx --port=80', ...clients].join('\n')],
    [10 + draw('flag', 4), pods.map((pod) => `kubectl exec ${pod} -- touch /tmp/flag`).join('\n')],
    [14 + draw('expose', 8), 'kubectl expose pod depot'],
    [35 + draw('outage', 10), outages[draw('kind', outages.length)] ?? ''],
  ]);
}

const readLogs = (cluster: Cluster): string[] => pods.map((pod) => runScript(cluster, `kubectl logs ${pod}`).stdout);

function runSchedule(seed: number, afterEachSecond: (cluster: Cluster, hasChanged: boolean) => Cluster): Cluster {
  let cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  const start = cluster.now;
  const schedule = drawSchedule(seed);
  for (let second = 0; second < seconds; second++) {
    const commands = schedule.get(second);
    if (commands) runScript(cluster, commands);
    cluster.advance(Math.max(cluster.now, start + (second + 1) * 1000));
    cluster = afterEachSecond(cluster, commands !== undefined);
  }
  return cluster;
}

function readEverySecond(cluster: Cluster): Cluster {
  const credential = { kind: 'component', user: 'admin', groups: ['system:masters'] } as const;
  for (const pod of pods)
    cluster.transport?.request({ method: 'GET', path: `/api/v1/namespaces/default/pods/${pod}/log`, credential });
  return cluster;
}

const reloadAfterChanges = (cluster: Cluster, hasChanged: boolean): Cluster =>
  hasChanged ? new Cluster(unpackCluster(packCluster(cluster.state))) : cluster;

const readExitCodes = (cluster: Cluster): string[] =>
  pods.map((pod) => runScript(cluster, `kubectl get pod ${pod} -o jsonpath={..terminated.exitCode}`).stdout);

export const lazyLogs: Property = {
  name: 'lazy-logs',
  seconds: 3,
  listSubjects: () => ['logs'],
  examples: [0, 1, 2, 3].map((seed) => ['logs', seed]),
  run(_, seed) {
    const lazy = runSchedule(seed, reloadAfterChanges);
    const eager = runSchedule(seed, readEverySecond);
    const logs = readLogs(lazy);
    expect(logs).not.toContain('');
    expect(logs).toEqual(readLogs(eager));
    expect(readExitCodes(lazy)).toEqual(readExitCodes(eager));
    expect(readExitCodes(lazy)).toEqual(logs.map((log) => /^end (\d)\n$/m.exec(log)?.[1] ?? ''));
  },
};
