// The scenario for the invariant tests: a list of user actions, each followed by a delay.

import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { ApiClient } from '#kubernetes/client/index.ts';
import { baselineRelease, currentRelease } from '#releases/index.ts';

export type ScenarioProfile = ClusterState['profile'];

export const scenarioStartTime = Date.parse('2026-03-01T09:00:00Z');

export interface ScenarioStep {
  act?(client: ApiClient): void;
  /** Seconds to advance after the action. */
  pass: number;
}

const template = (labels: Record<string, string>, container: object, rest: object = {}) => ({
  metadata: { labels },
  spec: { containers: [{ name: 'c', image: 'nginx:1.27', ...container }], ...rest },
});

const deployment = (name: string, replicas: number, rest: object = {}) => ({
  metadata: { name, namespace: 'default' },
  spec: { replicas, selector: { matchLabels: { app: name } }, template: template({ app: name }, {}, rest) },
});

/**
 * A Deployment that scales up, updates, stalls on a bad image and scales down; also a Job, a ResourceQuota, a PVC and a
 * deleted Namespace.
 */
export const scenarioSteps: readonly ScenarioStep[] = [
  { act: (c) => c.create('deployments.apps', deployment('web', 3)), pass: 20 },
  {
    act: (c) =>
      c.create('services', {
        metadata: { name: 'web', namespace: 'default' },
        spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
      }),
    pass: 1,
  },
  {
    act: (c) =>
      c.patch('deployments.apps', 'web', 'default', {
        spec: { template: { spec: { containers: [{ name: 'c', image: 'nginx:1.28' }] } } },
      }),
    pass: 3,
  },
  {
    act: (c) =>
      c.patch('deployments.apps', 'web', 'default', { spec: { replicas: 5 } }, { subresource: 'scale', type: 'merge' }),
    pass: 40,
  },
  { act: (c) => c.create('namespaces', { metadata: { name: 'shop' } }), pass: 2 },
  {
    act: (c) =>
      c.create('resourcequotas', { metadata: { name: 'small', namespace: 'shop' }, spec: { hard: { pods: '2' } } }),
    pass: 2,
  },
  {
    act: (c) => c.create('deployments.apps', { ...deployment('api', 3), metadata: { name: 'api', namespace: 'shop' } }),
    pass: 15,
  },
  {
    act: (c) =>
      c.create('jobs.batch', {
        metadata: { name: 'count', namespace: 'default' },
        spec: {
          completions: 2,
          template: template(
            {},
            { image: 'busybox:1.36', command: ['sh', '-c', 'echo counted'] },
            { restartPolicy: 'Never' },
          ),
        },
      }),
    pass: 20,
  },
  { act: (c) => c.delete('namespaces', 'shop'), pass: 60 },
  { act: (c) => c.patch('nodes', 'node01', undefined, { spec: { unschedulable: true } }), pass: 5 },
  { act: (c) => c.create('deployments.apps', deployment('late', 2, { nodeSelector: { disk: 'none' } })), pass: 30 },
  { act: (c) => c.delete('deployments.apps', 'web', 'default', { propagationPolicy: 'Foreground' }), pass: 45 },
];

export const createAdminClient = (cluster: Cluster): ApiClient =>
  cluster.client('kubectl', { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] });

/** One profile runs the recorded release and the other the current one, so that the laws cover both. */
export const createInitialState = (profile: ScenarioProfile, seed = 'laws'): ClusterState =>
  Cluster.create({
    profile,
    seed,
    now: scenarioStartTime,
    release: profile === 'plain' ? baselineRelease : currentRelease,
  });

export type AdvanceStrategy = (cluster: Cluster, until: number) => Cluster;

/** Runs scenario steps. `advance` advances the clock and returns the cluster to continue with. */
export function runScenarioSteps(cluster: Cluster, advance: AdvanceStrategy, steps = scenarioSteps): Cluster {
  return steps.reduce((now, { act, pass }) => {
    act?.(createAdminClient(now));
    return advance(now, now.now + pass * 1000);
  }, cluster);
}

/** Runs the whole scenario on a one-minute-old cluster and returns the final state. */
export const runScenario = (profile: ScenarioProfile, advance: AdvanceStrategy, seed?: string): ClusterState =>
  runScenarioSteps(advance(new Cluster(createInitialState(profile, seed)), scenarioStartTime + 60_000), advance).state;
