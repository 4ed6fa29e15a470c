// Scenarios that run the source code in one process. Prints the rows of the scenario named by the argument as JSON.

import { openLab, resetCluster } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { packCluster } from '#app/store/pack.ts';
import { labHome } from '#app/system/home.ts';
import { liveSelection, viewTrace } from '#app/ui/screens/components/state.ts';
import { Cluster } from '#cluster/index.ts';
import { TraceStepCache } from '#practice/live/trace/index.ts';
import { runScriptOnHost } from '#practice/runner/scripts/run.ts';

const createdAt = Date.parse('2026-03-02T10:00:00Z');
const admin = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;

interface Row {
  label: string;
  value: number;
  unit: string;
  aim?: number;
}

function measureBestTime(work: () => unknown, rounds = 7): number {
  const taken = Array.from({ length: rounds }, () => {
    const began = performance.now();
    work();
    return performance.now() - began;
  });
  return Math.min(...taken);
}

/** Measures one idle day of a cluster with twenty identical Pods, and the first log read after it. */
function benchmarkIdleDay(kind: string, command: readonly string[]): Row[] {
  const cluster = new Cluster(Cluster.settled({ profile: 'standard', now: createdAt }), false);
  const client = cluster.client('bench', admin);
  for (let i = 0; i < 20; i++)
    client.create('pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `pod-${i}`, namespace: 'default' },
      spec: { containers: [{ name: 'c', image: 'busybox', command: [...command] }] },
    });
  cluster.advance(createdAt + 10 * 60_000);
  const day = measureBestTime(() => cluster.advance(cluster.now + 24 * 3600_000), 1);
  const read = {
    method: 'GET',
    path: '/api/v1/namespaces/default/pods/pod-0/log',
    query: { tailLines: '1' },
    credential: admin,
  } as const;
  const firstRead = measureBestTime(() => cluster.transport?.request(read), 1);
  return [
    { label: `an idle day of 20 ${kind} Pods`, value: day, unit: 'ms' },
    { label: 'the first log request after it', value: firstRead, unit: 'ms' },
  ];
}

const benchmarkLogs = (): Row[] => [
  ...benchmarkIdleDay('silent', ['sleep', 'infinity']),
  ...benchmarkIdleDay('logging', ['sh', '-c', 'while true; do date; sleep 1; done']),
];

/**
 * Measures the cost of an etcd snapshot of a cluster with 1,000 ConfigMaps, and how much snapshots and a change add to
 * the save file.
 */
function benchmarkSnapshots(): Row[] {
  const cluster = new Cluster(Cluster.settled({ profile: 'kubeadm', now: createdAt }), false);
  const client = cluster.client('bench', admin);
  const add = (name: string): unknown =>
    client.create('configmaps', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, namespace: 'default' },
      data: { text: name.repeat(200) },
    });
  for (let i = 0; i < 1000; i++) add(`map-${i}`);
  const pki = '/etc/kubernetes/pki/etcd';
  const save = (): void => {
    const { status, stderr } = runScriptOnHost(
      cluster,
      'controlplane',
      `etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save /root/now.db`,
    );
    if (status !== 0) throw new Error(stderr);
  };
  const size = (): number => [...packCluster(cluster.state)].reduce((sum, line) => sum + line.length, 0);
  const measureGrowth = (label: string, work: () => unknown): Row => {
    const before = size();
    work();
    return { label: `save file growth: ${label}`, value: (size() - before) / 1000, unit: 'kB' };
  };
  const copy = (): unknown => JSON.parse(JSON.stringify(cluster.state));
  return [
    measureGrowth('the first snapshot', save),
    measureGrowth('another snapshot', save),
    measureGrowth('one more ConfigMap', () => add('one-more')),
    {
      label: 'a snapshot : a copy of the state',
      value: measureBestTime(save) / measureBestTime(copy, 3),
      unit: 'x',
      aim: 1,
    },
  ];
}

function createDeployment(cluster: Cluster, replicas: number): void {
  const template = { metadata: { labels: { app: 'many' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  cluster.client('kubectl', admin).create('deployments.apps', {
    metadata: { name: 'many', namespace: 'default' },
    spec: { replicas, selector: { matchLabels: { app: 'many' } }, template },
  });
}

/** Measures how long the app cannot handle keys and signals while it catches up on two minutes of starting Pods. */
function benchmarkCatchUp(): Row[] {
  let wall = Date.now();
  Date.now = () => wall;
  const lease = openLab(labHome());
  return [100, 10_000].map((replicas) => {
    resetCluster(lease, 'standard');
    withLease(lease, () => createDeployment(lease.cluster, replicas));
    wall += 120_000;
    let longest = 0;
    for (let isDone = false; !isDone;) {
      const began = performance.now();
      isDone = lease.catchUpBriefly();
      longest = Math.max(longest, performance.now() - began);
    }
    return { label: `the longest slice with ${replicas} replicas`, value: longest, unit: 'ms', aim: 100 };
  });
}

/** Measures the CPU time to compute what the components view shows after one of 200 Pods is replaced. */
function benchmarkComponentsView(): Row[] {
  const cluster = new Cluster(Cluster.settled({ profile: 'standard', now: createdAt }), false);
  const client = cluster.client('kubectl', admin);
  createDeployment(cluster, 200);
  cluster.advance(cluster.now + 120_000);
  const cache = new TraceStepCache();
  const translations = loadTranslations('en');
  const taken = Array.from({ length: 15 }, () => {
    const [pod] = client.list('pods', { namespace: 'default' });
    client.delete('pods', pod?.metadata.name ?? '', 'default');
    cluster.settle();
    const began = process.cpuUsage();
    viewTrace(cluster, cache, liveSelection, translations);
    const { user, system } = process.cpuUsage(began);
    return (user + system) / 1000;
  });
  const value = taken.sort((a, b) => a - b)[7] as number;
  return [{ label: 'compute the view after a change among 200 Pods', value, unit: 'ms', aim: 16 }];
}

const scenarios: Record<string, () => Row[]> = {
  'catch-up': benchmarkCatchUp,
  logs: benchmarkLogs,
  snapshots: benchmarkSnapshots,
  'components-view': benchmarkComponentsView,
};
console.log(JSON.stringify(scenarios[process.argv[2] ?? '']?.()));
