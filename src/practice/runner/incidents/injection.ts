// Injects the faults of an incident into a healthy cluster, and removes the traces of the lab's own API requests.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { skipClusterTime } from '#cluster/sleep.ts';
import { workHostOf } from '#cluster/state.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { EventQueue, type Instant } from '#lib/sim/index.ts';
import {
  type IncidentPlan,
  type InjectionStep,
  type LabSnapshot,
  PreparationError,
  recordInjection,
} from '../../labs/index.ts';
import { runScriptOnHost } from '../scripts/run.ts';
import { createLabWorld } from '../world.ts';

/** How long a fault takes effect before the next one is injected, which may disable the components involved. */
const faultIntervalMs = 20_000;

/** How long the faults have lasted when the task is shown. Long enough to evict the Pods of an unreachable node. */
const faultAgeMs = 10 * 60_000;

/** How long the application runs before the next Job of its hourly CronJob is due. */
const firstJobDelayMs = 42 * 60_000;

/** The faults are injected this long before a CronJob is due, so that its latest Job shows their effect. */
const jobLeadMs = 2 * 60_000;

/**
 * A run ends early after queuing this many reconciles. Without an API server, kubelets retry constantly, which changes
 * nothing but is slow to simulate.
 */
const maxQueuedPerRun = 800;

/** The reasons of the Events that report a change itself rather than its consequences. */
const changeReasons = new Set(['Killing', 'ScalingReplicaSet', 'SuccessfulDelete']);

/** The kinds whose Pods, status or Events show when they were created, so that an earlier date would contradict them. */
const datedKinds = new Set(['DaemonSet', 'Deployment', 'Job', 'PersistentVolumeClaim', 'Pod', 'StatefulSet']);

function runInjectionStep(cluster: Cluster, step: InjectionStep): void {
  const workHost = workHostOf(cluster.state);
  const { host, run } = typeof step === 'string' ? { host: workHost.name, run: step } : step;
  const { status, stderr } = runScriptOnHost(cluster, host, `set -e\n${run}`);
  if (status !== 0) throw new PreparationError(run.trim(), stderr.trim());
}

function mergeFieldSets(into: Json, from: Json): void {
  for (const [field, children] of Object.entries(from)) {
    into[field] ??= {};
    mergeFieldSets(into[field], children);
  }
}

/**
 * Hides an injected change in `managedFields`, by moving the fields that kubectl wrote since `since` to the manager
 * that created the object. An object that was itself injected is dated `createdAt` if nothing contradicts that.
 * Returns undefined if nothing was injected.
 */
function attributeToCreator(object: Json, since: Instant, createdAt: string): Json {
  const isInjected = ({ manager, time }: Json): boolean =>
    manager.startsWith('kubectl') && (time === undefined || Date.parse(time) >= since);
  if (!object.metadata?.managedFields?.some(isInjected)) return undefined;

  const metadata = deepCopy(object.metadata);
  const injected: Json[] = metadata.managedFields.filter(isInjected);
  metadata.managedFields = metadata.managedFields.filter((entry: Json) => !injected.includes(entry));

  let creator = metadata.managedFields.find(({ subresource }: Json) => !subresource);
  if (Date.parse(metadata.creationTimestamp) >= since && !datedKinds.has(object.kind))
    metadata.creationTimestamp = createdAt;
  if (!creator) {
    const { subresource: _, ...first } = injected[0];
    creator = { ...first, manager: 'kubectl-create', time: metadata.creationTimestamp, fieldsV1: {} };
    metadata.managedFields.unshift(creator);
  }

  for (const { fieldsV1 } of injected) mergeFieldSets(creator.fieldsV1, fieldsV1);
  return { ...object, metadata };
}

/** Rewrites stored objects in place, without new revisions, because an API request would leave its own trace. */
function hideKubectlChanges({ etcd }: ClusterState, revision: number, since: Instant, createdAt: string): void {
  for (const [key, stored] of Object.entries(etcd.keys)) {
    const value = stored.modRevision > revision && attributeToCreator(stored.value, since, createdAt);
    if (value) etcd.keys[key] = { ...stored, value };
  }
}

/** Lets the cluster run for `spanMs`, or for a shorter time if it is very busy. */
function runCluster(state: ClusterState, spanMs: number): void {
  const cluster = new Cluster(state, false);
  const until = cluster.now + spanMs;
  const lastQueued = state.sim.seq + maxQueuedPerRun;
  while (cluster.now < until && state.sim.seq < lastQueued) cluster.advance(cluster.now + faultIntervalMs);
}

/** Deletes the Events that announce a change, in place like `hideKubectlChanges`. */
function deleteChangeEvents({ etcd }: ClusterState): void {
  for (const [key, stored] of Object.entries(etcd.keys)) {
    const event: Json = key.startsWith('/registry/events/') && stored.value;
    if (event && changeReasons.has(event.reason)) delete etcd.keys[key];
  }
}

const cronJobController = 'cronjob-controller';

const nextJobTime = ({ sim }: ClusterState): Instant =>
  Math.min(
    ...sim.agenda.filter((entry) => entry.process === cronJobController && entry.at > sim.now).map(({ at }) => at),
  );

/**
 * Moves the hourly CronJobs of a newly deployed application to the minute at which the faults will need them, so that
 * an incident is the same at any time of day. It rewrites them in place, like `hideKubectlChanges`.
 */
export function scheduleJobs({ etcd, sim }: ClusterState): void {
  const minute = new Date(sim.now + firstJobDelayMs).getUTCMinutes();
  for (const [key, stored] of Object.entries(etcd.keys)) {
    const cronJob: Json = key.startsWith('/registry/cronjobs/') && stored.value;
    if (!cronJob) continue;
    const schedule = cronJob.spec.schedule.replace(/^\d+(?= \* )/, minute);
    etcd.keys[key] = { ...stored, value: { ...cronJob, spec: { ...cronJob.spec, schedule } } };
  }
  new EventQueue(sim.agenda).expedite((event) => event.process === cronJobController, sim.now);
}

/** Skips time while the cluster is healthy, because restart counts, Events and journals do not grow during a skip. */
function skipToNextJob(state: ClusterState): void {
  const until = nextJobTime(state) - jobLeadMs;
  if (!Number.isFinite(until) || until <= state.sim.now) return;
  skipClusterTime(state, until);
  runCluster(state, faultIntervalMs);
}

/** Mutates the state, in which the application runs in `namespace`. Returns the snapshot with what was injected. */
export function injectIncident(
  state: ClusterState,
  { faults, distractions }: IncidentPlan,
  healthy: LabSnapshot,
  namespace = 'default',
): LabSnapshot {
  let before = healthy;
  const application: Json = state.etcd.keys[`/registry/namespaces/${namespace}`]?.value;
  const createdAt: string = application.metadata.creationTimestamp;
  const inject = (stage: 'distracted' | 'broken', steps: readonly InjectionStep[]): void => {
    // A running cluster may cache the objects that were rewritten, so each group gets a new one.
    const cluster = new Cluster(state, false);
    const { revision } = state.etcd;
    const since = cluster.now - 1000;
    for (const step of steps) runInjectionStep(cluster, step);
    cluster.advance(cluster.now + faultIntervalMs);
    before = recordInjection(before, stage, createLabWorld(cluster), namespace);
    hideKubectlChanges(state, revision, since, createdAt);
  };
  if (distractions.length > 0) inject('distracted', distractions);
  skipToNextJob(state);
  for (const fault of faults.toReversed()) inject('broken', fault.inject);
  deleteChangeEvents(state);

  const shownAt = state.sim.now + faultAgeMs;
  runCluster(state, faultAgeMs);
  new Cluster(state, false).sleep(shownAt);
  return before;
}
