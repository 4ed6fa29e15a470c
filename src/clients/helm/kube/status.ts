// Computes whether an object has reached its desired state and, if not, the reason. Mirrors kstatus.
import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import { type Json, parseTime } from '#lib/json.ts';

export interface KstatusResult {
  status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound' | 'Unknown';
  message: string;
}

const current = (message: string): KstatusResult => ({ status: 'Current', message });
const inProgress = (message: string): KstatusResult => ({ status: 'InProgress', message });
const failed = (message: string): KstatusResult => ({ status: 'Failed', message });

const conditionsOf = (object: Json): Json[] => object.status?.conditions ?? [];
const conditionOf = (object: Json, type: string): Json | undefined =>
  conditionsOf(object).find((condition) => condition.type === type);

/** Returns an InProgress status for the first count that is too low, such as `Ready: 0/1`. */
function checkMinimumCounts(
  counts: readonly (readonly [name: string, count: number | undefined, expected: number])[],
): KstatusResult | undefined {
  const short = counts.find(([, count = 0, expected]) => count < expected);
  return short && inProgress(`${short[0]}: ${short[1] ?? 0}/${short[2]}`);
}

const checkExtraReplicas = (count = 0, expected = 0): KstatusResult | undefined =>
  count > expected ? inProgress(`Pending termination: ${count - expected}`) : undefined;

function deployment({ spec, status = {} }: Json): KstatusResult {
  const progressing = conditionOf({ status }, 'Progressing');
  if (progressing?.reason === 'ProgressDeadlineExceeded') return failed('Progress deadline exceeded');
  const { replicas: expected = 1 } = spec;
  const isDone =
    spec.progressDeadlineSeconds === undefined ||
    (progressing?.status === 'True' && progressing.reason === 'NewReplicaSetAvailable');
  return (
    checkMinimumCounts([
      ['Replicas', status.replicas, expected],
      ['Updated', status.updatedReplicas, expected],
    ]) ??
    checkExtraReplicas(status.replicas, expected) ??
    checkMinimumCounts([
      ['Available', status.availableReplicas, status.updatedReplicas ?? 0],
      ['Ready', status.readyReplicas, expected],
    ]) ??
    (isDone ? undefined : inProgress('ReplicaSet not Available')) ??
    (conditionOf({ status }, 'Available')?.status === 'True' ? undefined : inProgress('Deployment not Available')) ??
    current(`Deployment is available. Replicas: ${status.replicas ?? 0}`)
  );
}

function statefulSet({ spec, status = {} }: Json): KstatusResult {
  if (spec.updateStrategy?.type === 'OnDelete') return current('StatefulSet is using the ondelete update strategy');
  const { replicas: expected = 1 } = spec;
  const partition = spec.updateStrategy?.rollingUpdate?.partition;
  const short =
    checkMinimumCounts([
      ['Replicas', status.replicas, expected],
      ['Ready', status.readyReplicas, expected],
    ]) ?? checkExtraReplicas(status.replicas, expected);
  if (short) return short;
  if (partition !== undefined)
    return (
      checkMinimumCounts([['updated', status.updatedReplicas, expected - partition]]) ??
      current(`Partition rollout complete. updated: ${status.updatedReplicas ?? 0}`)
    );

  if (status.currentRevision !== status.updateRevision)
    return (
      checkMinimumCounts([['current', status.currentReplicas, expected]]) ??
      inProgress('Waiting for updated revision to match current')
    );

  return (
    checkMinimumCounts([['current', status.currentReplicas, expected]]) ??
    current(`All replicas scheduled as expected. Replicas: ${status.replicas ?? 0}`)
  );
}

function replicaSet({ spec, status = {} }: Json): KstatusResult {
  if (conditionOf({ status }, 'ReplicaFailure')?.status === 'True')
    return inProgress('Replica Failure condition. Check Pods');
  const { replicas: expected = 1 } = spec;
  return (
    checkMinimumCounts([
      ['Labelled', status.fullyLabeledReplicas, expected],
      ['Available', status.availableReplicas, expected],
      ['Ready', status.readyReplicas, expected],
    ]) ??
    checkExtraReplicas(status.replicas, expected) ??
    current(`ReplicaSet is available. Replicas: ${status.replicas ?? 0}`)
  );
}

function daemonSet({ kind, status = {} }: Json): KstatusResult {
  if (status.observedGeneration === undefined) return inProgress(`${kind} status.observedGeneration not found`);
  const expected = status.desiredNumberScheduled;
  if (expected === undefined) return inProgress('Missing .status.desiredNumberScheduled');
  return (
    checkMinimumCounts([
      ['Current', status.currentNumberScheduled, expected],
      ['Updated', status.updatedNumberScheduled, expected],
      ['Available', status.numberAvailable, expected],
      ['Ready', status.numberReady, expected],
    ]) ?? current(`All replicas scheduled as expected. Replicas: ${expected}`)
  );
}

/** How long a Pod may be unschedulable before it counts as failed. */
const scheduleWindowMs = 15_000;

function pendingPod(pod: Json, now: number): KstatusResult {
  const scheduled = conditionOf(pod, 'PodScheduled');
  if (scheduled?.status !== 'False' || scheduled.reason !== 'Unschedulable')
    return inProgress('Pod is in the Pending phase');
  return now - scheduleWindowMs < parseTime(pod.metadata.creationTimestamp)
    ? inProgress('Pod has not been scheduled')
    : failed('Pod could not be scheduled');
}

function runningPod(pod: Json): KstatusResult {
  if (isReady(pod)) return current('Pod is Ready');
  const crashing = (pod.status.containerStatuses ?? [])
    .filter(({ state }: Json) => state?.waiting?.reason === 'CrashLoopBackOff')
    .map(({ name }: Json) => name);
  return crashing.length > 0
    ? failed(`Containers in CrashLoop state: ${crashing.join(',')}`)
    : inProgress('Pod is running but is not Ready');
}

function pod(object: Json, now: number): KstatusResult {
  const phase = object.status?.phase;
  if (phase === 'Succeeded') return current('Pod has completed successfully');
  if (phase === 'Failed') return current('Pod has completed, but not successfully');
  if (phase === 'Running') return runningPod(object);
  return phase === 'Pending' ? pendingPod(object, now) : inProgress('Pod phase not available');
}

/** Returns the status of a completed or failed Job, or undefined if it has not finished. */
function finishedJobStatus({ spec, status = {} }: Json): KstatusResult | undefined {
  const expected = spec.completions ?? spec.parallelism ?? 1;
  if (conditionOf({ status }, 'Complete')?.status === 'True')
    return current(`Job Completed. succeeded: ${status.succeeded ?? 0}/${expected}`);
  return conditionOf({ status }, 'Failed')?.status === 'True'
    ? failed(`Job Failed. failed: ${status.failed ?? 0}/${expected}`)
    : undefined;
}

function job(object: Json): KstatusResult {
  const { startTime, succeeded = 0, active = 0, failed: lost = 0 } = object.status ?? {};
  return (
    finishedJobStatus(object) ??
    (startTime
      ? current(`Job in progress. success:${succeeded}, active: ${active}, failed: ${lost}`)
      : inProgress('Job not started'))
  );
}

function customResourceDefinition(object: Json): KstatusResult {
  const [names, established] = ['NamesAccepted', 'Established'].map((type) => conditionOf(object, type));
  if (names?.status === 'False') return failed(names.message);
  if (established?.status === 'False' && established.reason !== 'Installing') return failed(established.message);
  return established?.status === 'True' ? current('CRD is established') : inProgress('Install in progress');
}

const alwaysReady = (): KstatusResult => current('Resource is always ready');

/** Status functions, keyed by group and kind. */
const rules: Readonly<Record<string, (object: Json, now: number) => KstatusResult>> = {
  Service: ({ spec }) =>
    spec.type === 'LoadBalancer' && !spec.clusterIP
      ? inProgress('ClusterIP not set. Service type: LoadBalancer')
      : current('Service is ready'),
  Pod: pod,
  Secret: alwaysReady,
  ConfigMap: alwaysReady,
  PersistentVolumeClaim: ({ status }) =>
    status?.phase === 'Bound'
      ? current('PVC is Bound')
      : inProgress(`PVC is not Bound. phase: ${status?.phase ?? 'unknown'}`),
  'apps/StatefulSet': statefulSet,
  'apps/DaemonSet': daemonSet,
  'apps/Deployment': deployment,
  'apps/ReplicaSet': replicaSet,
  'policy/PodDisruptionBudget': () => current('AllowedDisruptions has been computed.'),
  'batch/CronJob': alwaysReady,
  'batch/Job': job,
  'apiextensions.k8s.io/CustomResourceDefinition': customResourceDefinition,
};

/** Returns the key into `rules`, such as `apps/Deployment` or `Pod`. */
const keyOf = ({ apiVersion, kind }: Json): string =>
  apiVersion.includes('/') ? `${apiVersion.replace(/\/.*/, '')}/${kind}` : kind;

/** Runs the checks that apply to every kind. Returns undefined if they do not determine the status. */
function checkGenericStatus({ kind, metadata, status }: Json): KstatusResult | undefined {
  if (metadata.deletionTimestamp) return { status: 'Terminating', message: 'Resource scheduled for deletion' };
  const generation = metadata.generation;
  const observed = status?.observedGeneration;
  if (generation !== undefined && observed !== undefined && generation !== observed)
    return inProgress(`${kind} generation is ${generation}, but latest observed generation is ${observed}`);
  const condition = conditionsOf({ status }).find(
    ({ type, status: is }) => is === 'True' && (type === 'Reconciling' || type === 'Stalled'),
  );
  if (!condition) return undefined;
  return condition.type === 'Stalled' ? failed(condition.message) : inProgress(condition.message);
}

export function computeResourceStatus(object: Json, now: number): KstatusResult {
  const general = checkGenericStatus(object);
  if (general) return general;
  const rule = rules[keyOf(object)];
  if (rule) return rule(object, now);
  const ready = conditionOf(object, 'Ready');
  if (!ready) return current('Resource is current');
  return ready.status === 'True' ? current('Resource is Ready') : inProgress(ready.message ?? '');
}

/** The status of a Job for --wait-for-jobs, which requires it to complete. */
export const computeJobCompletionStatus = (object: Json): KstatusResult =>
  finishedJobStatus(object) ?? inProgress('Job in progress');

/** The status of a hook resource: Jobs and Pods must succeed, and other kinds only need to exist. */
export function computeHookStatus(object: Json): KstatusResult {
  if (keyOf(object) === 'batch/Job') return computeJobCompletionStatus(object);
  if (keyOf(object) !== 'Pod') return current('Resource is current');
  const { name } = object.metadata;
  const phase = object.status?.phase;
  if (phase === 'Succeeded') return current(`pod ${name} succeeded`);
  return phase === 'Failed' ? failed(`pod ${name} failed`) : inProgress('Pod in progress');
}
