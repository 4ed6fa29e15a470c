// Tests simulation invariants on both profiles: determinism, independence of step size, save and load, quiescence,
// crash recovery, and object validity.
import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { builtInResources } from '#kubernetes/apis/resources.ts';
import { validateMetadata } from '#kubernetes/apis/validation/metadata.ts';
import { deepCopy } from '#lib/json.ts';
import {
  type AdvanceStrategy,
  createAdminClient,
  createInitialState,
  runScenario,
  runScenarioSteps,
  type ScenarioProfile,
  scenarioStartTime,
  scenarioSteps,
} from './scenario.ts';

const profiles: ScenarioProfile[] = ['plain', 'standard'];

const atOnce: AdvanceStrategy = (cluster, until) => {
  cluster.advance(until);
  return cluster;
};

const bySeconds: AdvanceStrategy = (cluster, until) => {
  while (cluster.now < until) cluster.advance(Math.min(cluster.now + 1000, until));
  return cluster;
};

const reload = (cluster: Cluster): Cluster => new Cluster(JSON.parse(JSON.stringify(cluster.state)));

/** Saves and reloads the cluster between every two entries of the event queue. */
const saving: AdvanceStrategy = (cluster, until) => {
  let current = reload(cluster);
  while (current.step(until)) current = reload(current);
  current.advance(until);
  return current;
};

const objectsOf = (state: ClusterState): KubeObject[] =>
  Object.values(state.etcd.keys).map((kv) => kv.value as KubeObject);

/** An IPAddress is named after a random address, and a ClusterTrustBundle after a hash of its certificates. */
function stableNameOf({ kind, metadata, spec }: KubeObject): string {
  if (kind === 'IPAddress') return spec.parentRef.name;
  return kind === 'ClusterTrustBundle' ? spec.signerName : (metadata.generateName ?? metadata.name);
}

/** Summarizes the cluster's objects, omitting data that depends on the time and number of writes. */
function outcome(state: ClusterState): string[] {
  return objectsOf(state)
    .filter((o) => o.kind !== 'Event' && o.kind !== 'Lease')
    .map((o) =>
      [
        o.kind,
        o.metadata.namespace ?? '',
        stableNameOf(o),
        o.status?.phase ?? '',
        o.status?.readyReplicas ?? o.status?.succeeded ?? '',
      ].join(' '),
    )
    .sort();
}

for (const profile of profiles)
  describe(`invariants, profile ${profile}`, () => {
    let baseline: ReturnType<typeof runScenario>;
    beforeAll(() => {
      baseline = runScenario(profile, atOnce);
    });

    it('the same seed produces the same state', { tags: ['nightly'] }, () => {
      expect(runScenario(profile, atOnce)).toEqual(baseline);
    });

    it('a different seed produces different names and the same outcome', { tags: ['nightly'] }, () => {
      const other = runScenario(profile, atOnce, 'another');
      expect(Object.keys(other.etcd.keys)).not.toEqual(Object.keys(baseline.etcd.keys));
      expect(outcome(other)).toEqual(outcome(baseline));
    });

    it('advancing second by second produces the same state', { tags: ['nightly'] }, () => {
      expect(runScenario(profile, bySeconds)).toEqual(baseline);
    });

    it('saving and loading between any two queue entries produces the same state', { tags: ['nightly'] }, () => {
      expect(runScenario(profile, saving)).toEqual(JSON.parse(JSON.stringify(baseline)));
    });

    it('a full resync of an idle cluster causes no writes', () => {
      const cluster = new Cluster(deepCopy(baseline));
      cluster.advance(cluster.now + 600_000);
      const { revision } = cluster.state.etcd;
      cluster.relist();
      cluster.settle();
      const written = cluster.state.etcd.events.filter((event) => event.revision > revision);
      expect(written.map((event) => `${event.type} ${event.kv.key}`)).toEqual([]);
    });

    it('every stored object passes the validation of its kind', () => {
      const wrong: string[] = [];
      for (const resource of builtInResources.filter((r) => !r.storedAs)) {
        for (const [key, kv] of Object.entries(baseline.etcd.keys)) {
          if (!key.startsWith(resource.prefix)) continue;
          const object = deepCopy(kv.value as KubeObject);
          const errors = [
            ...validateMetadata(object, {
              nameRule: resource.logic.nameRule ?? 'dns1123subdomain',
              namespaced: resource.namespaced,
            }),
            ...(resource.logic.validate?.(object) ?? []),
          ];
          wrong.push(...errors.map((error) => `${key}: ${error.field}: ${error.detail}`));
        }
      }
      expect(wrong).toEqual([]);
    });
  });

const programs = ['kube-scheduler', 'kube-controller-manager'] as const;

/** Kills a component, advances to `until` plus 30 seconds, and restarts it. */
function withoutProgram(cluster: Cluster, program: (typeof programs)[number], until: number): Cluster {
  const [host] = cluster.state.hosts;
  const running = host?.processes[program];
  if (!host || !running) throw new Error(`${program} does not run`);
  delete host.processes[program];
  cluster.advance(Math.max(until, cluster.now + 1));
  cluster.advance(cluster.now + 30_000);
  host.processes[program] = running;
  return atOnce(cluster, cluster.now);
}

describe('a 30-second component outage does not change the final outcome', () => {
  /** The cluster state before each step of the scenario. */
  const states: ClusterState[] = [];
  const inTheEnd = (cluster: Cluster): string[] => outcome(atOnce(cluster, cluster.now + 900_000).state);
  let undisturbed: string[];
  beforeAll(() => {
    const cluster = atOnce(new Cluster(createInitialState('plain')), scenarioStartTime + 60_000);
    for (const step of scenarioSteps) {
      states.push(deepCopy(cluster.state));
      runScenarioSteps(cluster, atOnce, [step]);
    }
    undisturbed = inTheEnd(cluster);
  });

  for (const at of scenarioSteps.keys())
    it.each(programs)(`%s, after step ${at}`, (program) => {
      const cluster = new Cluster(deepCopy(states[at] as ClusterState));
      runScenarioSteps(cluster, (now, until) => withoutProgram(now, program, until), scenarioSteps.slice(at, at + 1));
      expect(inTheEnd(runScenarioSteps(cluster, atOnce, scenarioSteps.slice(at + 1)))).toEqual(undisturbed);
    });
});

describe('a kubelet failure', () => {
  it('makes its node NotReady after 50 seconds and reschedules its Pods after five minutes', () => {
    const cluster = new Cluster(createInitialState('standard'));
    cluster.advance(scenarioStartTime + 60_000);
    const client = createAdminClient(cluster);
    client.create('deployments.apps', {
      metadata: { name: 'web', namespace: 'default' },
      spec: {
        replicas: 4,
        selector: { matchLabels: { app: 'web' } },
        template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } },
      },
    });
    cluster.advance(cluster.now + 30_000);
    const host = cluster.state.hosts.find(({ name }) => name === 'node01');
    const kubelet = host?.units.kubelet;
    if (!kubelet) throw new Error('no kubelet on node01');
    kubelet.active = 'inactive';
    const ready = (): string | undefined =>
      client.get('nodes', 'node01').status?.conditions?.find((c) => c.type === 'Ready')?.status;
    const nodes = (): string[] =>
      client
        .list('pods', { namespace: 'default' })
        .filter((pod) => !pod.metadata.deletionTimestamp)
        .map((pod) => pod.spec.nodeName ?? '');
    const stopped = cluster.now;
    cluster.advance(stopped + 29_000);
    expect(ready()).toBe('True');
    cluster.advance(stopped + 56_000);
    expect(ready()).toBe('Unknown');
    expect(nodes()).toContain('node01');
    cluster.advance(stopped + 290_000);
    expect(nodes()).toContain('node01');
    cluster.advance(stopped + 360_000);
    expect(nodes()).toEqual(['node02', 'node02', 'node02', 'node02']);
  });
});
