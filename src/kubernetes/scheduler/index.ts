// The scheduler: binds each pending Pod to a node, or reports why none fits.

import { deepCopy } from '#lib/json.ts';
import { earliest, type Instant, type RequeueAt } from '#lib/sim/index.ts';
import { buildDisruptionCondition } from '../apimachinery/conditions.ts';
import { formatTime, splitKey } from '../apimachinery/object.ts';
import { ApiError, isNotFound } from '../apimachinery/status.ts';
import type { Pod, PodCondition } from '../apis/types.ts';
import { type Component, type ComponentContext, featuresOf, recordEvent } from '../client/index.ts';
import { createSchedulingCycle, type Diagnosis, runCycle } from './cycle.ts';
import { createSchedulerWatches, findProfileForPod, waitingPods } from './eventHandlers.ts';
import { isControllerOwned, SchedulingFailureCache } from './failureCache.ts';
import type { NodeInfo, SchedulerLister } from './framework.ts';
import { formatSchedulingFailure } from './message.ts';
import { isGated } from './plugins/schedulingGates.ts';
import { bindVolumes, isVolumeBindingPending } from './plugins/volumeBinding.ts';
import { findVictims, type PreemptionResult } from './preemption.ts';
import { getSchedulerProfiles, type SchedulerProfile } from './profiles.ts';
import { createCachingLister, createNodeInfo, priorityOf, takeSnapshot } from './snapshot.ts';

export { matchesNodeSelector } from '../apis/support/selectors.ts';
export { findAdmissionFailures } from './admission.ts';
export { requestsOf } from './amounts.ts';
export type { InsufficientResource } from './plugins/nodeResourcesFit.ts';

/**
 * An unschedulable Pod is retried after this many milliseconds even without a relevant change (upstream:
 * podMaxInUnschedulablePodsDuration).
 */
const retryIntervalMs = 300_000;

/** A controller can have thousands of Pods, so they are retried only often enough to always have an unexpired Event. */
const ownedRetryIntervalMs = 11 * retryIntervalMs;

const failureMarkOf = ({ metadata }: Pod): string => `FailedScheduling\u0000${metadata.uid}`;

/**
 * When the Pod is retried and its Event is repeated. The interval counts from the last Event, so that a retry that was
 * missed during an outage or a suspension is made up before that Event expires.
 */
function computeNextRetry(pod: Pod, { recorder, now }: ComponentContext): Instant {
  const reportedAt = recorder?.markedAt(failureMarkOf(pod));
  return (reportedAt ?? now) + (isControllerOwned(pod) ? ownedRetryIntervalMs : retryIntervalMs);
}

/** Each cluster needs its own scheduler, because it caches failures. */
export function createScheduler(): Component {
  const name = 'default-scheduler';
  const failureCache = new SchedulingFailureCache();
  return {
    name,
    credential: { kind: 'component', user: 'system:kube-scheduler', groups: ['system:authenticated'] },
    watches: createSchedulerWatches(name, failureCache),
    reconcile: (key, context) => schedule(name, key, failureCache, context),
  };
}

/** Tries every Pod that waits for one of the profiles of the context's scheduler. */
export function scheduleWaitingPods(context: ComponentContext): RequeueAt {
  const name = 'default-scheduler';
  return earliest(waitingPods(name, context).map((key) => schedule(name, key, new SchedulingFailureCache(), context)));
}

function schedule(
  scheduler: string,
  key: string,
  failureCache: SchedulingFailureCache,
  context: ComponentContext,
): RequeueAt {
  const { namespace, name: podName } = splitKey(key);
  const pod = context.client.find('pods', podName, namespace);
  const profile = pod && findProfileForPod(pod, getSchedulerProfiles(context, scheduler));
  if (!pod || !profile || isGated(pod.spec)) return undefined;

  const { name } = profile;
  const lister = createCachingLister(context.client);
  const known = failureCache.find(pod);
  if (known !== undefined) {
    recordFailedScheduling(name, pod, known, lister, context);
    if (podScheduledConditionOf(pod)?.message !== known) markUnschedulable(pod, known, undefined, context);
    return computeNextRetry(pod, context);
  }

  if (isVolumeBindingPending(pod, lister)) return undefined;
  const nodes = withNominated(takeSnapshot(lister), pod, lister);
  const outcome = runCycle(profile.plugins, createSchedulingCycle(pod, nodes, lister), context.seed);
  if ('node' in outcome) {
    context.reportRanking?.(outcome.ranking);
    return bind(name, pod, outcome.node, lister, context);
  }

  handleSchedulingFailure(profile, pod, nodes, outcome.diagnosis, lister, failureCache, context);
  return computeNextRetry(pod, context);
}

/** Counts nominated Pods of equal or higher priority as if they were already on their nominated nodes. */
function withNominated(nodes: NodeInfo[], pod: Pod, lister: SchedulerLister): NodeInfo[] {
  const expected = lister.list('pods').filter((other) => {
    const isSamePod = other.metadata.uid === pod.metadata.uid;
    return (
      !isSamePod &&
      !other.spec.nodeName &&
      other.status?.nominatedNodeName &&
      !other.metadata.deletionTimestamp &&
      priorityOf(other) >= priorityOf(pod)
    );
  });
  if (!expected.length) return nodes;
  return nodes.map((info) =>
    createNodeInfo(info.node, [
      ...info.pods,
      ...expected.filter((other) => other.status?.nominatedNodeName === info.name),
    ]),
  );
}

const controlPlane = 'node-role.kubernetes.io/control-plane';

/** Returns the name of the host that the scheduler runs on, for its Events. */
const schedulerHostname = ({ hostname }: ComponentContext, lister: SchedulerLister): string =>
  hostname ??
  lister.list('nodes').find(({ metadata }) => metadata.labels?.[controlPlane] !== undefined)?.metadata.name ??
  'localhost';

function bind(name: string, pod: Pod, info: NodeInfo, lister: SchedulerLister, context: ComponentContext): RequeueAt {
  const { client } = context;
  if (!bindVolumes(pod, info, lister, client)) return undefined; // the Pod is requeued when its PVC is bound
  const { name: podName, namespace, uid } = pod.metadata;
  const target = { kind: 'Node', name: info.name };
  try {
    client.create(
      'pods',
      { apiVersion: 'v1', kind: 'Binding', metadata: { name: podName, namespace, uid }, target },
      'binding',
    );
  } catch (error) {
    if (error instanceof ApiError && error.code === 403)
      recordFailedScheduling(name, pod, `running Bind plugin "DefaultBinder": ${error.message}`, lister, context);
    throw error;
  }
  recordEvent(context, name, {
    involvedObject: pod,
    type: 'Normal',
    reason: 'Scheduled',
    message: `Successfully assigned ${namespace}/${podName} to ${info.name}`,
    during: { action: 'Binding', on: schedulerHostname(context, lister) },
  });
  return undefined;
}

function handleSchedulingFailure(
  { name, plugins }: SchedulerProfile,
  pod: Pod,
  nodes: readonly NodeInfo[],
  diagnosis: Diagnosis,
  lister: SchedulerLister,
  failureCache: SchedulingFailureCache,
  context: ComponentContext,
): void {
  const preemption = findVictims(pod, nodes, diagnosis, plugins, lister);
  const message = formatSchedulingFailure(nodes.length, diagnosis, preemption, featuresOf(context));
  recordFailedScheduling(name, pod, message, lister, context);
  preemptVictims(pod, preemption, lister, context, name);
  markUnschedulable(pod, message, preemption.node, context);
  if (!preemption.node && preemption.victims.length === 0) failureCache.remember(pod, message);
}

/**
 * Records a FailedScheduling Event. An unchanged message is repeated only on the periodic retry, not on every cluster
 * change.
 */
function recordFailedScheduling(
  name: string,
  pod: Pod,
  message: string,
  lister: SchedulerLister,
  context: ComponentContext,
): void {
  const { recorder, now } = context;
  const isRecent = recorder?.markedAt(failureMarkOf(pod)) !== undefined && computeNextRetry(pod, context) > now;
  if (isRecent && podScheduledConditionOf(pod)?.message === message) return;
  recordEvent(context, name, {
    involvedObject: pod,
    type: 'Warning',
    reason: 'FailedScheduling',
    message,
    during: { action: 'Scheduling', on: schedulerHostname(context, lister) },
  });
  recorder?.mark(failureMarkOf(pod), now);
}

const podScheduledConditionOf = (pod: Pod): PodCondition | undefined =>
  (pod.status?.conditions ?? []).find((c) => c.type === 'PodScheduled');

function markUnschedulable(
  pod: Pod,
  message: string,
  nominated: string | undefined,
  { client, now }: ComponentContext,
): void {
  client.updateStatus('pods', pod, (draft) => {
    const known = podScheduledConditionOf(draft);
    const changed = known?.status === 'False' ? known.lastTransitionTime : formatTime(now);
    const generation = draft.metadata.generation;
    const condition = {
      type: 'PodScheduled',
      ...(generation ? { observedGeneration: generation } : {}),
      status: 'False',
      lastProbeTime: null,
      lastTransitionTime: changed,
      reason: 'Unschedulable',
      message,
    };
    const others = (draft.status?.conditions ?? []).filter((c) => c.type !== 'PodScheduled');
    draft.status = { ...draft.status, conditions: [...others, condition] };
    if (nominated) draft.status.nominatedNodeName = nominated;
  });
}

function preemptVictims(
  pod: Pod,
  { node, victims }: PreemptionResult,
  lister: SchedulerLister,
  context: ComponentContext,
  name: string,
): void {
  const { client, now } = context;
  for (const victim of victims) {
    if (victim.metadata.deletionTimestamp) continue;
    try {
      client.updateStatus('pods', victim, (draft) => {
        const message = `${name}: preempting to accommodate a higher priority pod`;
        const condition = buildDisruptionCondition('PreemptionByScheduler', message, now);
        draft.status = { ...draft.status, conditions: [...deepCopy(draft.status?.conditions ?? []), condition] };
      });
      client.delete('pods', victim.metadata.name, victim.metadata.namespace);
      recordEvent(context, name, {
        involvedObject: victim,
        type: 'Normal',
        reason: 'Preempted',
        message: `Preempted by pod ${pod.metadata.uid} on node ${node}`,
        during: { action: 'Preempting', on: schedulerHostname(context, lister), related: pod },
      });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}
