// Injects the faults of an incident into a healthy cluster, and removes the traces that would point at them.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { skipClusterTime } from '#cluster/sleep.ts';
import { allMachines, workHostOf } from '#cluster/state.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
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

/** Longer than the time to live of an Event, so that only the Events of ongoing failures remain. */
const skippedMs = 65 * 60_000;

/** Long enough for the Pods of an unreachable node to be evicted. */
const runBeforeSkipMs = 6 * 60_000;

/** Long enough for every ongoing failure to be reported again. */
const runAfterSkipMs = 5 * 60_000;

/** Long enough for a scheduled Job to start and finish. */
const jobRunMs = 40_000;

/**
 * A run ends early after queuing this many reconciles. Without an API server, kubelets retry constantly, which changes
 * nothing but is slow to simulate.
 */
const maxQueuedPerRun = 400;

/** Runs a step. The files that it writes keep their modification times. */
function runInjectionStep(cluster: Cluster, step: InjectionStep): void {
  const workHost = workHostOf(cluster.state);
  const { host, run } = typeof step === 'string' ? { host: workHost.name, run: step } : step;
  const target = allMachines(cluster.state).find(({ name }) => name === host) ?? workHost;
  const before = { ...target.files };
  const { status, stderr } = runScriptOnHost(cluster, host, `set -e\n${run}`);
  if (status !== 0) throw new PreparationError(run.trim(), stderr.trim());
  for (const [path, file] of Object.entries(target.files)) {
    const original = before[path]?.at;
    if (file.at === original) continue;
    const { at: _, ...undated } = file;
    target.files[path] = original === undefined ? undated : { ...undated, at: original };
  }
}

function mergeFieldSets(into: Json, from: Json): void {
  for (const [field, children] of Object.entries(from)) {
    into[field] ??= {};
    mergeFieldSets(into[field], children);
  }
}

/**
 * Hides an injected change in `managedFields`, by moving the fields that kubectl wrote since `since` to the manager
 * that created the object. An object that was itself injected is dated `createdAt`. Returns undefined if nothing
 * was injected.
 */
function attributeToCreator(object: Json, since: Instant, createdAt: string): Json {
  const isInjected = ({ manager, time }: Json): boolean =>
    manager.startsWith('kubectl') && (time === undefined || Date.parse(time) >= since);
  if (!object.metadata?.managedFields?.some(isInjected)) return undefined;
  const metadata = deepCopy(object.metadata);
  const injected: Json[] = metadata.managedFields.filter(isInjected);
  metadata.managedFields = metadata.managedFields.filter((entry: Json) => !injected.includes(entry));
  let creator = metadata.managedFields.find(({ subresource }: Json) => !subresource);
  if (Date.parse(metadata.creationTimestamp) >= since) metadata.creationTimestamp = createdAt;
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
  const [until, lastQueued] = [cluster.now + spanMs, state.sim.seq + maxQueuedPerRun];
  while (cluster.now < until && state.sim.seq < lastQueued) cluster.advance(cluster.now + faultIntervalMs);
}

/** Skips time, but runs the cluster whenever a CronJob is due, so that Jobs start on schedule. */
function skipBetweenJobs(state: ClusterState, until: Instant): void {
  while (state.sim.now < until) {
    const schedule = state.sim.agenda.filter(
      (entry) => entry.process === 'cronjob-controller' && entry.at > state.sim.now,
    );
    skipClusterTime(state, Math.min(until, ...schedule.map(({ at }) => at)));
    if (state.sim.now < until) runCluster(state, jobRunMs);
  }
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
  for (const steps of [distractions, ...faults.map(({ inject }) => inject).reverse()]) {
    if (steps.length === 0) continue;
    // A running cluster may cache the objects that were rewritten, so each group gets a new one.
    const cluster = new Cluster(state, false);
    const { revision } = state.etcd;
    const since = cluster.now - 1000;
    for (const step of steps) runInjectionStep(cluster, step);
    cluster.advance(cluster.now + faultIntervalMs);
    before = recordInjection(
      before,
      steps === distractions ? 'distracted' : 'broken',
      createLabWorld(cluster),
      namespace,
    );
    hideKubectlChanges(state, revision, since, createdAt);
  }
  runCluster(state, runBeforeSkipMs);
  skipBetweenJobs(state, state.sim.now + skippedMs);
  runCluster(state, runAfterSkipMs);
  return before;
}
