// Shared controller for ReplicaSets and ReplicationControllers. Mirrors pkg/controller/replicaset/replica_set.go.

import { errorMessage } from '#lib/errors.ts';
import { deepEqual } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { conditionOf, isReady } from '../../apimachinery/conditions.ts';
import { controllerOf, controllerReference, formatTime, splitKey } from '../../apimachinery/object.ts';
import { ApiError } from '../../apimachinery/status.ts';
import type {
  ObjectOf,
  Pod,
  ReplicaSet,
  ReplicaSetCondition,
  ReplicaSetStatus,
  ReplicationController,
} from '../../apis/types.ts';
import { type Component, type ComponentContext, watchResource } from '../../client/index.ts';
import { tryRecordEvent } from './events.ts';
import { controllerCredential } from './identity.ts';
import { claimObjects, keysOfOwners } from './owners.ts';
import { createOwnedPod, recordPodDeletion } from './podControl.ts';
import { isActive, isAvailable, isPodTerminating, nextAvailability, podFromTemplate } from './pods.ts';
import { siblingUids, sortPodsForDeletion } from './rank.ts';
import { withoutZeros } from './status.ts';
import { untilThrottled } from './throttling.ts';

type ReplicaResource = 'replicasets.apps' | 'replicationcontrollers';
type ReplicaOwner = ReplicaSet | ReplicationController;

/** The differences between ReplicaSet and ReplicationController. */
export interface ReplicaKind<R extends ReplicaResource = ReplicaResource> {
  name: string;
  resource: R;
  apiVersion: string;
  kind: string;
  selects(owner: ObjectOf<R>, labels: Record<string, string> | undefined): boolean;
  /** Whether the status includes `terminatingReplicas`. */
  countsTerminating: boolean;
}

/** Maximum number of Pods created or deleted in one reconcile. */
const burstReplicas = 500;

export const createReplicaController = <R extends ReplicaResource>(of: ReplicaKind<R>): Component => ({
  name: of.name,
  credential: controllerCredential(of.name),
  watches: [{ resource: of.resource }, watchResource('pods', keysOfOwners<ReplicaResource>(of))],
  reconcile: (key, context) => reconcile(of, key, context),
});

function reconcile(of: ReplicaKind, key: string, context: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const { client } = context;
  const set = client.find(of.resource, name, namespace);
  if (!set) return undefined;

  const all = client.list('pods', { namespace });
  const terminating = all.filter((pod) => isPodTerminating(pod) && controllerOf(pod)?.uid === set.metadata.uid);
  const pods = claimObjects(client, all.filter(isActive), {
    resource: 'pods',
    owner: set,
    matches: (labels) => of.selects(set, labels),
  });
  let failure: unknown;
  try {
    if (!set.metadata.deletionTimestamp) manageReplicas(of, set, pods, all, context);
  } catch (error) {
    failure = error;
  }

  writeStatus(of, set, pods, terminating.length, failure, context);
  if (failure !== undefined) throw failure;

  return nextAvailability(pods, set.spec.minReadySeconds ?? 0, context);
}

function manageReplicas(
  of: ReplicaKind,
  set: ReplicaOwner,
  pods: readonly Pod[],
  all: readonly Pod[],
  context: ComponentContext,
): void {
  const surplus = pods.length - (set.spec.replicas ?? 0);
  if (surplus < 0) {
    createPods(of, set, Math.min(-surplus, burstReplicas), context);
    return;
  }
  if (surplus === 0) return;
  const siblings = siblingUids(set, context.client.list(of.resource, { namespace: set.metadata.namespace }));
  const related = all.filter((pod) => isActive(pod) && siblings.has(controllerOf(pod)?.uid ?? ''));
  const condemned = sortPodsForDeletion(pods, related, context.now).slice(0, Math.min(surplus, burstReplicas));
  for (const pod of untilThrottled(condemned, context)) deletePod(of, set, pod, context);
}

function createPods(of: ReplicaKind, set: ReplicaOwner, count: number, context: ComponentContext): void {
  for (let i = 0; i < count && !context.shouldYield?.(); i++) {
    const draft = podFromTemplate(set.spec.template, set, controllerReference(set));
    if (!createOwnedPod(of.name, set, draft, context)) return;
  }
}

function deletePod(of: ReplicaKind, set: ReplicaOwner, pod: Pod, context: ComponentContext): void {
  try {
    context.client.delete('pods', pod.metadata.name, pod.metadata.namespace);
    recordPodDeletion(of.name, set, pod, context);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (error.reason === 'NotFound') return;
    tryRecordEvent(context, of.name, {
      involvedObject: set,
      type: 'Warning',
      reason: 'FailedDelete',
      message: `Error deleting: ${error.message}`,
    });
    throw error;
  }
}

function writeStatus(
  of: ReplicaKind,
  set: ReplicaOwner,
  pods: readonly Pod[],
  terminating: number,
  failure: unknown,
  context: ComponentContext,
): void {
  const required = Object.entries(set.spec.template?.metadata?.labels ?? {});
  const minReady = set.spec.minReadySeconds ?? 0;
  const ready = pods.filter(isReady);
  const status: ReplicaSetStatus = {
    replicas: pods.length,
    ...withoutZeros({
      fullyLabeledReplicas: pods.filter((pod) =>
        required.every(([name, value]) => pod.metadata.labels?.[name] === value),
      ).length,
      readyReplicas: ready.length,
      availableReplicas: minReady ? ready.filter((pod) => isAvailable(pod, minReady, context)).length : ready.length,
      observedGeneration: set.metadata.generation,
      conditions: conditions(set, pods.length, failure, context),
    }),
    ...(of.countsTerminating ? { terminatingReplicas: terminating } : {}),
  };
  if (deepEqual(status, set.status)) return;
  if (!context.client.find(of.resource, set.metadata.name, set.metadata.namespace)) return;
  context.client.updateStatus(of.resource, set, (draft) => {
    draft.status = status;
  });
}

function conditions(
  set: ReplicaOwner,
  count: number,
  failure: unknown,
  { now }: ComponentContext,
): ReplicaSetCondition[] {
  const known = set.status?.conditions ?? [];
  if (failure === undefined) return known.filter((c) => c.type !== 'ReplicaFailure');
  if (conditionOf(set, 'ReplicaFailure')) return known;
  const reason = count < (set.spec.replicas ?? 0) ? 'FailedCreate' : 'FailedDelete';
  return [
    ...known,
    {
      type: 'ReplicaFailure',
      status: 'True',
      lastTransitionTime: formatTime(now),
      reason,
      message: errorMessage(failure),
    },
  ];
}
