// Health checks that only observe the cluster. Findings describe symptoms, because the user sees them before solving.
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Json } from '#lib/json.ts';
import type { Finding } from '../../checks/kind.ts';
import { SearchLimitError } from '../../checks/sets/solver.ts';
import type { LabCluster, LabCommandResult } from '../../labCluster.ts';
import type { ExpectedOutput } from '../types.ts';
import type { ExpectedWorkload, HealthTarget } from './target.ts';

/** Enough to notice a Service that sends only some requests to a broken backend. */
const requestsPerSample = 6;

/** Returns the findings of `evaluate`, or a finding for the API error that prevented it. */
export function withApi(evaluate: () => readonly Finding[]): readonly Finding[] {
  try {
    return evaluate();
  } catch (error) {
    const expected = 'API requests succeed';
    if (error instanceof ApiError) return [{ expected, found: `a request failed with status ${error.code}` }];
    if (error instanceof Error && error.message === 'connection refused')
      return [{ expected, found: 'the API server is not reachable' }];
    if (error instanceof SearchLimitError)
      return [{ expected: 'rules that can be compared with the healthy cluster', found: 'the rules are too complex' }];
    throw error;
  }
}

export const matchesOutput = ({ pattern }: ExpectedOutput, { stdout, stderr }: LabCommandResult): boolean =>
  new RegExp(pattern, 'm').test(stdout + stderr);

export function checkResponses(world: LabCluster, { request }: HealthTarget): Finding[] {
  for (let i = 0; i < requestsPerSample; i++) {
    const result = world.shell('base', `${request.run} --max-time 3 -w '\\n%{http_code}'`);
    if (matchesOutput(request, result)) continue;
    const status = Number(result.stdout.split('\n').at(-1));
    const found = status === 200 ? 'a response with the wrong content' : status ? `HTTP ${status}` : 'no response';
    return [{ expected: 'every request succeeds', found }];
  }
  return [];
}

export const findPodSpec = (world: LabCluster, { resource, name }: ExpectedWorkload, namespace: string): Json =>
  world.client.find(resource, name, namespace)?.spec?.template.spec;

function describeShortfall({ kind, replicas }: ExpectedWorkload, object: Json): string | undefined {
  if (!object) return 'it does not exist';
  const { metadata, spec, status = {} } = object;
  const [desired, total, updated = 0, ready = 0] =
    kind === 'DaemonSet'
      ? [
          status.desiredNumberScheduled,
          status.currentNumberScheduled,
          status.updatedNumberScheduled,
          status.numberReady,
        ]
      : [spec.replicas, status.replicas, status.updatedReplicas, status.readyReplicas];
  const needed = Math.max(desired ?? 0, replicas);
  if (ready < needed) return `${ready} of ${needed} Pods are ready`;
  const isComplete = status.observedGeneration === metadata.generation && updated === desired && total === desired;
  return isComplete ? undefined : 'the rollout is not complete';
}

export const checkWorkloads = (world: LabCluster, { namespace, workloads }: HealthTarget): readonly Finding[] =>
  withApi(() =>
    workloads.flatMap((workload) => {
      const found = describeShortfall(workload, world.client.find(workload.resource, workload.name, namespace));
      return found ? [{ expected: `${workload.kind} ${workload.name} is rolled out and ready`, found }] : [];
    }),
  );

export const checkNodes = (world: LabCluster): readonly Finding[] =>
  withApi(() =>
    world.hosts.flatMap(({ name }) => {
      const conditions = world.client.find('nodes', name)?.status?.conditions ?? [];
      const isHealthy = conditions.every(({ type, status }) => (status === 'True') === (type === 'Ready'));
      if (conditions.length > 0 && isHealthy) return [];
      const found = conditions.length > 0 ? 'it reports a problem' : 'it is not registered';
      return [{ expected: `node ${name} is healthy`, found }];
    }),
  );

/** The number of container restarts in the application, by Pod name. */
export function countRestarts(world: LabCluster, { namespace }: HealthTarget): Map<string, number> {
  return new Map(
    world.client
      .list('pods', { namespace })
      .map(({ metadata, status }) => [
        metadata.name,
        (status?.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0),
      ]),
  );
}

/** The seconds between attempts. Together they outlast the longest backoff of a container, five minutes. */
export const recoverySteps = [10, 20, 60, 240];

/** The seconds between attempts for Pods that were just created. */
export const startupSteps = [15, 15, 30, 60, 120];

/** Advances the clock step by step until `isDone` returns true. Returns false if the steps were used up first. */
export function waitUntil(world: LabCluster, steps: readonly number[], isDone: () => boolean): boolean {
  for (const seconds of steps) {
    if (isDone()) return true;
    world.advance(world.now + seconds * 1000);
  }
  return false;
}
