// Why a Job does not complete, and why a CronJob has no successful run.
import { findNewest, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { isControlledBy } from '#kubernetes/controllers/shared/owners.ts';
import { isActive } from '#kubernetes/controllers/shared/pods.ts';
import { tryOr } from '#lib/errors.ts';
import { deepEqual } from '#lib/json.ts';
import {
  blameField,
  containerField,
  describeStep,
  findCondition,
  findTopOwner,
  locatePodField,
  nameOf,
  withSteps,
} from '../objects.ts';
import { explainPod, isPodHealthy } from '../pods/index.ts';
import { locate, namespaceFlag, printingError, sentence, step } from '../steps.ts';
import type { Answer, WhyContext } from '../types.ts';
import { explainMissingPods, listOwnedPods } from './replicas.ts';

const hasCondition = (job: KubeObject, type: string): boolean => findCondition(job, type)?.status === 'True';

/** A Job that is still running is healthy, unless a Pod of it has failed. */
export function isJobHealthy(job: KubeObject, context: WhyContext): boolean {
  if (hasCondition(job, 'Complete')) return true;
  if (hasCondition(job, 'Failed') || job.spec.suspend) return false;
  const pods = listOwnedPods(job, context);
  return pods.length > 0 && pods.every((pod) => isPodHealthy(pod, context));
}

function findLatestRun(cronJob: KubeObject, context: WhyContext): KubeObject | undefined {
  const jobs = context.client
    .list('jobs.batch', { namespace: cronJob.metadata.namespace })
    .filter((job) => isControlledBy(job, cronJob));
  return findNewest(jobs);
}

/** How long a new Job may take to complete, and how often it is looked at, in milliseconds. */
const trialRun = { duration: 120_000, interval: 20_000 };

function runTrialJob({ metadata: { name, namespace }, spec }: KubeObject, context: WhyContext): boolean {
  const { client, cluster } = context.fork();
  const metadata = { ...spec.jobTemplate.metadata, generateName: `${name}-`, namespace };
  const job = tryOr(
    () => client.create('jobs.batch', { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: spec.jobTemplate.spec }),
    undefined,
  );

  const end = cluster.now + trialRun.duration;
  while (job && cluster.now < end) {
    cluster.advance(cluster.now + trialRun.interval);
    const current = cluster.transport && client.find('jobs.batch', job.metadata.name, namespace);
    if (!current || current.status?.failed) return false;
    if (hasCondition(current, 'Complete')) return true;
  }
  return false;
}

const trialResults = new WeakMap<WhyContext, Map<string, boolean>>();

/** A failed Job stays until its CronJob's next run, even if the cause is gone. So a new one runs on a copy. */
function isPastFailure(job: KubeObject, cronJob: KubeObject, context: WhyContext): boolean {
  // A Job that hangs matters until it ends if it blocks the next one.
  const isSuperseded = !hasCurrentTemplate(job, cronJob) && cronJob.spec.concurrencyPolicy !== 'Forbid';
  if (!hasCondition(job, 'Failed') && !isSuperseded) return false;

  const results = trialResults.getOrInsert(context, new Map<string, boolean>());
  const { uid = '' } = cronJob.metadata;
  return results.getOrInsertComputed(uid, () => runTrialJob(cronJob, context));
}

function explainPastFailure(job: KubeObject, cronJob: KubeObject): Answer {
  const { name, namespace } = job.metadata;
  const text = sentence('workloads.pastFailure', { job: name, object: nameOf(cronJob) });
  return { steps: [step(text, `kubectl get jobs${namespaceFlag(namespace)}`, name)], state: 'healthy' };
}

export function isCronJobHealthy(cronJob: KubeObject, context: WhyContext): boolean {
  const job = findLatestRun(cronJob, context);
  return !cronJob.spec.suspend && (!job || isJobHealthy(job, context) || isPastFailure(job, cronJob, context));
}

function hasCurrentTemplate({ spec }: KubeObject, cronJob: KubeObject): boolean {
  const wanted = cronJob.spec.jobTemplate.spec;
  return (
    deepEqual(wanted.template.spec, spec.template.spec) && wanted.activeDeadlineSeconds === spec.activeDeadlineSeconds
  );
}

const explainSuspension = (object: KubeObject): Answer =>
  blameField(sentence('workloads.suspended', { object: nameOf(object) }), object, 'spec.suspend', 'suspend: true');

export function explainCronJob(cronJob: KubeObject, context: WhyContext): Answer {
  if (cronJob.spec.suspend) return explainSuspension(cronJob);
  const job = findLatestRun(cronJob, context);
  if (!job || isJobHealthy(job, context)) return { steps: [], state: 'healthy' };
  if (isPastFailure(job, cronJob, context)) return explainPastFailure(job, cronJob);

  const isCurrent = hasCurrentTemplate(job, cronJob);
  const text = sentence(isCurrent ? 'workloads.latestJob' : 'workloads.changedTemplate', {
    object: nameOf(cronJob),
    job: job.metadata.name,
  });
  const command = `kubectl get jobs${namespaceFlag(job.metadata.namespace)}`;
  return {
    steps: [step(text, command, job.metadata.name)],
    next: isCurrent ? { about: 'workload', object: job } : undefined,
  };
}

export function explainJob(job: KubeObject, context: WhyContext): Answer {
  if (isJobHealthy(job, context)) return { steps: [], state: 'healthy' };
  if (job.spec.suspend) return explainSuspension(job);

  const owner = findTopOwner(job, context.client);
  const isCurrent = owner.kind === 'CronJob' && hasCurrentTemplate(job, owner);
  if (isCurrent && isPastFailure(job, owner, context)) return explainPastFailure(job, owner);

  const object = nameOf(job);
  const reason = findCondition(job, 'Failed')?.reason;
  const first = reason
    ? printingError(describeStep(sentence('workloads.jobFailed', { object, reason }), job, reason))
    : describeStep(sentence('workloads.jobIncomplete', { object }), job, 'Pods Statuses');
  const pods = listOwnedPods(job, context).filter((pod) => !isPodHealthy(pod, context));
  const pod = pods.find(isActive) ?? pods.find(({ metadata }) => !metadata.deletionTimestamp);
  const lingering = pod && explainLingeringContainer(pod, context);
  if (pod) return withSteps([first], lingering ?? { steps: [], next: { about: 'pod', pod } });
  const refusal = explainMissingPods(job, context);
  if (refusal) return withSteps([first], refusal);
  const repeated = reason === undefined ? undefined : explainDeletedPods(job, context);
  if (repeated) return withSteps([first], repeated);
  if (reason !== 'DeadlineExceeded')
    return {
      steps: [first],
      next: reason ? undefined : { about: 'component', name: 'kube-controller-manager', controller: 'job-controller' },
    };
  // The deleted Pods may have been slow for any reason.
  const text = sentence('workloads.deadline', { object, seconds: job.spec.activeDeadlineSeconds });
  const field = `spec.${owner.spec.jobTemplate ? 'jobTemplate.spec.' : ''}activeDeadlineSeconds`;
  return { steps: [first], cause: { text, where: [locate(owner, field), locatePodField(job, '*', context)] } };
}

/** How long a Pod may take to start and to fail, in milliseconds. */
const podFailureTime = 60_000;

/** A failed Job has deleted the Pods that were still active, so one runs again on a copy. Its steps cannot be shown. */
function explainDeletedPods(job: KubeObject, context: WhyContext): Answer | undefined {
  const copy = context.fork();
  const { namespace } = job.metadata;
  const { metadata, spec } = job.spec.template;
  const labels = Object.fromEntries(
    Object.entries<string>(metadata.labels ?? {}).filter(([key]) => !key.endsWith('controller-uid')),
  );
  const { name } = copy.client.create('pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { generateName: `${job.metadata.name}-`, namespace, labels },
    spec,
  }).metadata;
  copy.cluster.advance(copy.cluster.now + podFailureTime);

  const pod = copy.client.find('pods', name, namespace);
  const { cause, next } = pod
    ? (explainLingeringContainer(pod, copy) ?? explainPod({ about: 'pod', pod }, copy))
    : { cause: undefined, next: undefined };
  if (next?.about === 'access') return { steps: [], next: { about: 'access', attributes: next.attributes } };

  const where = cause?.where.map((location) =>
    'kind' in location && location.name === name
      ? locatePodField(job, location.field?.replace(/^spec\./, '') ?? '*', context)
      : location,
  );
  return cause && where && { steps: [], cause: { ...cause, where } };
}

/** One container has finished the work, and another one never exits. */
function explainLingeringContainer(pod: Pod, context: WhyContext): Answer | undefined {
  const statuses = pod.status?.containerStatuses ?? [];
  const running = statuses.filter(({ state }) => state?.terminated?.exitCode !== 0);
  const container = pod.spec.containers?.find(({ name }) => name === running[0]?.name);
  if (!container || running.length === statuses.length || !running.every(({ state }) => state?.running))
    return undefined;
  const text = sentence('workloads.lingering', { container: container.name });
  return {
    steps: [describeStep(text, pod, /State: +Running/)],
    cause: { text, where: [locatePodField(pod, containerField(pod, container), context)] },
  };
}
