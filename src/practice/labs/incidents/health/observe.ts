// Health checks that only observe the cluster. Findings show errors but no causes, because the user sees them before
// solving.
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Json } from '#lib/json.ts';
import type { Finding } from '../../checks/kind.ts';
import { SearchLimitError } from '../../checks/sets/solver.ts';
import type { LabCluster, LabCommandResult } from '../../labCluster.ts';
import type { ExpectedOutput } from '../types.ts';
import { describeCommandError, describeUnreadyPod, toExcerpt } from './errors.ts';
import type { ExpectedWorkload, HealthTarget } from './target.ts';

/** Enough to notice a Service that sends only some requests to a broken backend. */
const requestsPerSample = 6;

/** Returns the findings of `evaluate`, or a finding for the API error that prevented it. */
export function withApi(evaluate: () => readonly Finding[]): readonly Finding[] {
  try {
    return evaluate();
  } catch (error) {
    const expected = 'API requests succeed';
    if (error instanceof ApiError) return [{ expected, found: toExcerpt(error.message) }];
    if (error instanceof Error && error.message === 'connection refused')
      return [{ expected, found: 'the connection to the API server was refused' }];
    if (error instanceof SearchLimitError)
      return [{ expected: 'rules that can be compared with the healthy cluster', found: 'the rules are too complex' }];
    throw error;
  }
}

export const matchesOutput = ({ pattern }: ExpectedOutput, { stdout, stderr }: LabCommandResult): boolean =>
  new RegExp(pattern, 'm').test(stdout + stderr);

/** `stdout` ends with a line that has the status code. An error page is represented by its title. */
function describeResponse(result: LabCommandResult): string {
  const lines = result.stdout.split('\n');
  const status = Number(lines.pop());
  if (!status) return describeCommandError(result);
  const body = lines.join('\n');
  const text = toExcerpt(/<title>(.*)<\/title>/.exec(body)?.[1] ?? body);
  return text.startsWith(String(status)) ? `HTTP ${text}` : `HTTP ${status}${text && ` with the response "${text}"`}`;
}

export function checkResponses(world: LabCluster, { request }: HealthTarget): Finding[] {
  for (let i = 0; i < requestsPerSample; i++) {
    const result = world.shell('base', `${request.run} --max-time 3 -w '\\n%{http_code}'`);
    if (!matchesOutput(request, result))
      return [{ expected: 'every request succeeds', found: describeResponse(result) }];
  }
  return [];
}

export const findPodSpec = (world: LabCluster, { resource, name }: ExpectedWorkload, namespace: string): Json =>
  world.client.find(resource, name, namespace)?.spec?.template.spec;

/** Returns undefined if the workload is rolled out and has at least `replicas` ready Pods. */
export function describeShortfall(
  world: LabCluster,
  { kind, replicas }: { kind: string; replicas: number },
  object: Json,
): string | undefined {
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
  const isComplete = status.observedGeneration === metadata.generation && updated === desired && total === desired;
  if (ready >= needed && isComplete) return undefined;

  const progress = ready < needed ? `${ready} of ${needed} Pods are ready` : 'the rollout is not complete';
  const selector = Object.entries(spec.template.metadata?.labels ?? {}).map((label) => label.join('='));
  const pod = describeUnreadyPod(world, metadata.namespace, selector.join(','));
  return pod ? `${progress}, and a Pod is ${pod}` : progress;
}

export const checkWorkloads = (world: LabCluster, { namespace, workloads }: HealthTarget): readonly Finding[] =>
  withApi(() =>
    workloads.flatMap((workload) => {
      const found = describeShortfall(world, workload, world.client.find(workload.resource, workload.name, namespace));
      return found ? [{ expected: `${workload.kind} ${workload.name} is rolled out and ready`, found }] : [];
    }),
  );

/** A node stays Ready without its kubelet while the controller manager cannot mark it. */
function checkHeartbeat({ client, now }: LabCluster, node: string): Finding[] {
  const lease = client.find('leases.coordination.k8s.io', node, 'kube-node-lease');
  const { renewTime = '', leaseDurationSeconds = 0 } = lease?.spec ?? {};
  const isExpired = Date.parse(renewTime) + leaseDurationSeconds * 1000 < now;
  return isExpired ? [{ expected: `node ${node} is healthy`, found: 'its kubelet has stopped reporting' }] : [];
}

export const checkNodes = (world: LabCluster): readonly Finding[] =>
  withApi(() =>
    world.hosts.flatMap(({ name }) => {
      const conditions = world.client.find('nodes', name)?.status?.conditions ?? [];
      const problems = conditions
        .filter(({ type, status }) => (status === 'True') !== (type === 'Ready'))
        .map(({ type }) => type);
      if (conditions.length > 0 && problems.length === 0) return checkHeartbeat(world, name);
      const problem = problems.includes('Ready') ? 'it is NotReady' : `it has the condition ${problems[0]}`;
      const found = conditions.length > 0 ? problem : 'it is not registered';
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
    // A retry that came before the repair had taken effect has started another backoff.
    world.retryNow();
    world.advance(world.now + seconds * 1000);
  }
  return false;
}
