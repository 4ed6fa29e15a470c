// Health checks that put the application to work: they replace its Pods, run its Jobs and try to evict its Pods.
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Job } from '#kubernetes/apis/types.ts';
import type { Finding } from '../../checks/kind.ts';
import type { LabCluster } from '../../labCluster.ts';
import { describeCommandError, describePodStatus, toExcerpt } from './errors.ts';
import { startupSteps, waitUntil, withApi } from './observe.ts';
import type { HealthTarget } from './target.ts';

export const restartWorkloads = (world: LabCluster, { namespace, workloads }: HealthTarget): readonly Finding[] =>
  withApi(() => {
    const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date(world.now).toISOString() };
    for (const { resource, name } of workloads)
      if (world.client.find(resource, name, namespace))
        world.client.patch(resource, name, namespace, { spec: { template: { metadata: { annotations } } } });
    return [];
  });

const jobNameFor = (cronJob: string): string => `${cronJob}-health-check`;

/** Starts a run of each CronJob now. A CronJob that would not start its next run itself is reported instead. */
const startJobs = (world: LabCluster, { namespace, cronJobs }: HealthTarget): readonly Finding[] =>
  withApi(() =>
    cronJobs.flatMap((name) => {
      const spec = world.client.find('cronjobs.batch', name, namespace)?.spec;
      if (!spec || spec.suspend)
        return [
          {
            expected: `CronJob ${name} starts Jobs`,
            found: spec ? 'no Job is started on its schedule' : 'it does not exist',
          },
        ];
      const metadata = { name: jobNameFor(name), namespace };
      world.client.create('jobs.batch', { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: spec.jobTemplate.spec });
      return [];
    }),
  );

function describeIncompleteJob(world: LabCluster, { metadata: { name, namespace }, status }: Job): string {
  const hasFailed = status?.conditions?.some((each) => each.type === 'Failed' && each.status === 'True');
  const pod = world.client.list('pods', { namespace, labelSelector: `job-name=${name}` }).at(-1);
  const state = hasFailed ? 'it has the status Failed' : 'it does not finish';
  return pod ? `${state}, and its Pod has the status ${describePodStatus(world, pod)}` : `${state}, and it has no Pod`;
}

const checkJobs = (world: LabCluster, { namespace, cronJobs }: HealthTarget): readonly Finding[] =>
  withApi(() =>
    cronJobs.flatMap((name) => {
      const job = world.client.find('jobs.batch', jobNameFor(name), namespace);
      return !job || job.status?.completionTime
        ? []
        : [{ expected: `a new Job from CronJob ${name} completes`, found: describeIncompleteJob(world, job) }];
    }),
  );

export function checkNewJobs(world: LabCluster, target: HealthTarget): readonly Finding[] {
  const unstarted = startJobs(world, target);
  if (unstarted.length > 0) return unstarted;
  waitUntil(world, startupSteps, () => checkJobs(world, target).length === 0);
  return checkJobs(world, target);
}

export function checkMetrics(world: LabCluster, ignoredNodes: readonly string[] = []): Finding[] {
  const result = world.kubectl(['top', 'nodes'], {});
  const unknown = result.stdout.match(/^\S+(?= +<unknown>)/gm)?.find((name) => !ignoredNodes.includes(name));
  if (result.status === 0 && !unknown) return [];
  const found = unknown ? `the usage of ${unknown} is <unknown>` : describeCommandError(result);
  return [{ expected: 'kubectl top shows every node', found }];
}

function findEvictionError(world: LabCluster, name: string, namespace: string): string | undefined {
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
  try {
    world.client.create('pods', { ...eviction, deleteOptions: { dryRun: ['All'] } }, 'eviction');
    return undefined;
  } catch (error) {
    if (error instanceof ApiError) return toExcerpt(error.message);
    throw error;
  }
}

/** Requests the evictions of a drain as a dry run. */
export const checkEvictions = (world: LabCluster, { namespace }: HealthTarget): readonly Finding[] =>
  withApi(() =>
    world.client
      .list('pods', { namespace })
      .flatMap(({ metadata }) => findEvictionError(world, metadata.name, namespace) ?? [])
      .slice(0, 1)
      .map((found) => ({ expected: 'every worker node can be drained', found })),
  );
