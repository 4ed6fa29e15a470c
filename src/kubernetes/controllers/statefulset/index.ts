// StatefulSet controller: manages ordered Pods with stable names and PVCs. Mirrors pkg/controller/statefulset.

import { deepEqual } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { isReady } from '../../apimachinery/conditions.ts';
import { scaledValue } from '../../apimachinery/intOrString.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { splitKey } from '../../apimachinery/object.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { ControllerRevision, Pod, StatefulSet, StatefulSetStatus } from '../../apis/types.ts';
import { type Client, type Component, type ComponentContext, featuresOf, watchResource } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { claimObjects, keysOfOwners, type OwnerKind } from '../shared/owners.ts';
import { isAvailable, nextAvailability } from '../shared/pods.ts';
import { claimRevisions, ensureCurrentRevision, truncateHistory } from '../shared/revisions.ts';
import { withoutZeros } from '../shared/status.ts';
import { buildStatefulSetPod, ordinalOf, podName, replicasOf, revisionOfPod, startOrdinalOf } from './identity.ts';
import {
  createClaims,
  createPod,
  deletePod,
  recordRecreatingPodEvent,
  statefulSetControllerName,
  syncClaimOwners,
} from './podControl.ts';

const revisionOptions = { hashLabel: 'controller.kubernetes.io/hash' };

const statefulSets: OwnerKind<'statefulsets.apps'> = {
  resource: 'statefulsets.apps',
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  selects: (owner, labels) => fromLabelSelector(owner.spec.selector).matches(labels),
};

export const statefulSet: Component = {
  name: statefulSetControllerName,
  credential: controllerCredential('statefulset-controller'),
  watches: [
    { resource: statefulSets.resource },
    watchResource('pods', keysOfOwners(statefulSets)),
    watchResource('controllerrevisions.apps', keysOfOwners(statefulSets)),
  ],
  reconcile,
};

/** The state shared by the steps of one StatefulSet reconcile. */
interface StatefulSetSyncContext {
  set: StatefulSet;
  pods: readonly Pod[];
  /** `current` is the revision of Pods below the partition, and `update` the target revision of the rest. */
  current: ControllerRevision;
  update: ControllerRevision;
  context: ComponentContext;
}

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const { client } = context;
  const set = client.find(statefulSets.resource, name, namespace);
  if (!set) return undefined;

  const selector = fromLabelSelector(set.spec.selector);
  const pods = claimObjects(client, client.list('pods', { namespace }), {
    resource: 'pods',
    owner: set,
    matches: (labels) => selector.matches(labels),
    adoptable: (pod) => ordinalOf(set, pod) >= 0,
  });
  const revisions = claimRevisions(client, set);
  const update = updateRevision(set, revisions, client);
  if (!update) return undefined;

  const current = revisions.find((revision) => revision.metadata.name === set.status?.currentRevision) ?? update;
  const view: StatefulSetSyncContext = { set, pods, current, update, context };
  let failure: unknown;
  try {
    if (!set.metadata.deletionTimestamp) managePods(view);
    syncClaimOwners(set, pods, context);
  } catch (error) {
    failure = error;
  }

  const live = new Set([current.metadata.name, update.metadata.name]);
  const hashes = new Set(pods.map(revisionOfPod));
  truncateHistory(
    client,
    revisions,
    (each) => live.has(each.metadata.name) || hashes.has(each.metadata.name),
    set.spec.revisionHistoryLimit ?? 10,
  );

  writeStatus(view);
  if (failure !== undefined) throw failure;

  return nextAvailability(pods, set.spec.minReadySeconds ?? 0, context);
}

/**
 * Returns the update revision. A StatefulSet being deleted gets no new revision, which would be garbage collected and
 * recreated in a loop.
 */
function updateRevision(
  set: StatefulSet,
  revisions: readonly ControllerRevision[],
  client: Client,
): ControllerRevision | undefined {
  if (set.metadata.deletionTimestamp) return revisions.at(-1);
  return ensureCurrentRevision(client, set, revisions, revisionOptions, (collisionCount) => {
    client.updateStatus(statefulSets.resource, set, (draft) => {
      draft.status = { ...draft.status!, collisionCount };
    });
  });
}

const isOrdered = (set: StatefulSet): boolean => set.spec.podManagementPolicy !== 'Parallel';
const strategyOf = (set: StatefulSet): string => set.spec.updateStrategy?.type ?? 'RollingUpdate';
const isRolling = (set: StatefulSet): boolean => strategyOf(set) === 'RollingUpdate';
const isPodAvailable = ({ set, context }: StatefulSetSyncContext, pod: Pod): boolean =>
  isReady(pod) && isAvailable(pod, set.spec.minReadySeconds ?? 0, context);

/**
 * Creates Pods in ascending ordinal order, and removes or updates them in descending order. OrderedReady handles one
 * Pod at a time.
 */
function managePods(view: StatefulSetSyncContext): void {
  const { set, pods } = view;
  if (strategyOf(set) === 'Recreate' && !deleteOldRevisions(view)) return;

  const first = startOrdinalOf(set);
  const end = startOrdinalOf(set) + replicasOf(set);
  const byOrdinal = new Map(pods.map((pod) => [ordinalOf(set, pod), pod]));
  for (let ordinal = first; ordinal < end; ordinal++) {
    if (view.context.shouldYield?.()) return;
    if (!processReplica(view, ordinal, byOrdinal.get(ordinal)) && isOrdered(set)) return;
  }

  const condemned = pods
    .filter((pod) => ordinalOf(set, pod) < first || ordinalOf(set, pod) >= end)
    .sort((a, b) => ordinalOf(set, b) - ordinalOf(set, a));
  if (!removeCondemned(view, condemned)) return;

  if (isRolling(set)) deleteOutdatedPods(view, byOrdinal);
}

/** Deletes all Pods of other revisions at once, whatever the Pod management policy. Returns whether none is left. */
function deleteOldRevisions({ set, pods, update, context }: StatefulSetSyncContext): boolean {
  const outdated = pods.filter((pod) => revisionOfPod(pod) !== update.metadata.name);
  for (const pod of outdated) {
    if (context.shouldYield?.()) break;
    if (!pod.metadata.deletionTimestamp) deletePod(set, pod, context);
  }
  return outdated.length === 0;
}

/** Creates or replaces the Pod of an ordinal if needed. Returns whether it exists and is available. */
function processReplica(view: StatefulSetSyncContext, ordinal: number, pod: Pod | undefined): boolean {
  const { set, context } = view;
  if (!pod) {
    const revision = revisionFor(view, ordinal);
    createPod(set, buildStatefulSetPod(set, ordinal, revision, revision.metadata.name), context);
    return false;
  }
  if (isPodTerminal(pod)) {
    if (pod.metadata.deletionTimestamp) return false;
    recordRecreatingPodEvent(set, pod, context);
    deletePod(set, pod, context);
    return false;
  }
  if (pod.metadata.deletionTimestamp) return false;
  if (pod.status?.phase === 'Pending') createClaims(set, ordinal, podName(set, ordinal), context);
  return isPodAvailable(view, pod);
}

/**
 * Returns the revision for a new Pod: the current one below the partition or where the update has not arrived yet,
 * otherwise the update revision.
 */
function revisionFor({ set, current, update }: StatefulSetSyncContext, ordinal: number): ControllerRevision {
  if (!isRolling(set)) return update;
  const partition: number | undefined = set.spec.updateStrategy?.rollingUpdate?.partition;
  const kept = partition === undefined ? (set.status?.currentReplicas ?? 0) : partition;
  return ordinal < startOrdinalOf(set) + kept ? current : update;
}

function removeCondemned(view: StatefulSetSyncContext, condemned: readonly Pod[]): boolean {
  const { set, context } = view;
  const firstUnhealthy = [...view.pods]
    .sort((a, b) => ordinalOf(set, a) - ordinalOf(set, b))
    .find((pod) => !isPodAvailable(view, pod));
  for (const pod of condemned) {
    if (pod.metadata.deletionTimestamp) {
      if (isOrdered(set)) return false;
      continue;
    }
    if (!isReady(pod) && isOrdered(set) && pod !== firstUnhealthy) return false;
    if (context.shouldYield?.()) return false;
    deletePod(set, pod, context);
    if (isOrdered(set)) return false;
  }
  return true;
}

/** Deletes outdated Pods from the highest ordinal down to the partition, up to maxUnavailable at a time. */
function deleteOutdatedPods(view: StatefulSetSyncContext, byOrdinal: ReadonlyMap<number, Pod>): void {
  const { set, update, context } = view;
  const { partition = 0, maxUnavailable } = set.spec.updateStrategy?.rollingUpdate ?? {};
  const most = maxUnavailable === undefined ? 1 : Math.max(1, scaledValue(maxUnavailable, replicasOf(set), false));
  let unavailable = 0;
  for (let ordinal = startOrdinalOf(set) + replicasOf(set) - 1; ordinal >= startOrdinalOf(set) + partition; ordinal--) {
    const pod = byOrdinal.get(ordinal);
    if (unavailable >= most) return;
    if (pod && revisionOfPod(pod) !== update.metadata.name && !pod.metadata.deletionTimestamp) {
      deletePod(set, pod, context);
      unavailable++;
    } else if (!pod || !isPodAvailable(view, pod)) unavailable++;
  }
}

function writeStatus(view: StatefulSetSyncContext): void {
  const { set, current, update, context } = view;
  const uids = new Set(view.pods.map(({ metadata }) => metadata.uid));
  const pods = context.client
    .list('pods', { namespace: set.metadata.namespace })
    .filter((pod) => uids.has(pod.metadata.uid));
  const alive = pods.filter((pod) => !pod.metadata.deletionTimestamp && !isPodTerminal(pod));
  const of = (revision: ControllerRevision): number =>
    alive.filter((pod) => revisionOfPod(pod) === revision.metadata.name).length;
  const counts = { ready: pods.filter(isReady).length, current: of(current), updated: of(update) };
  const done =
    (strategyOf(set) !== 'OnDelete' || featuresOf(context).onDeleteCompletesUpdate) &&
    counts.updated === pods.length &&
    counts.ready === pods.length &&
    pods.length === replicasOf(set);
  const status: StatefulSetStatus = {
    replicas: pods.length,
    availableReplicas: pods.filter((pod) => isPodAvailable(view, pod)).length,
    currentRevision: done ? update.metadata.name : current.metadata.name,
    updateRevision: update.metadata.name,
    collisionCount: set.status?.collisionCount ?? 0,
    ...withoutZeros({
      observedGeneration: set.metadata.generation,
      readyReplicas: counts.ready,
      currentReplicas: done ? counts.updated : counts.current,
      updatedReplicas: counts.updated,
    }),
  };
  const latest = context.client.find(statefulSets.resource, set.metadata.name, set.metadata.namespace);
  if (!latest || deepEqual(status, latest.status)) return;

  context.client.updateStatus(statefulSets.resource, latest, (draft) => {
    draft.status = status;
  });
}
