// DaemonSet controller: runs one Pod on every eligible node. Mirrors pkg/controller/daemon/daemon_controller.go.

import { deepEqual, parseTime } from '#lib/json.ts';
import type { Instant, RequeueAt } from '#lib/sim/index.ts';
import { isReady } from '../../apimachinery/conditions.ts';
import { fromLabelSelector } from '../../apimachinery/labels.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { DaemonSet, DaemonSetStatus, Node, Pod } from '../../apis/types.ts';
import { type Component, type ComponentContext, type ObjectChange, watchResource } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';
import { claimObjects, keysOfOwners, type OwnerKind } from '../shared/owners.ts';
import { createOwnedPod, recordPodDeletion } from '../shared/podControl.ts';
import { isActive, isAvailable, nextAvailability } from '../shared/pods.ts';
import {
  claimRevisions,
  ensureCurrentRevision,
  revisionHashOf,
  revisionLabel,
  truncateHistory,
} from '../shared/revisions.ts';
import { withoutZeros } from '../shared/status.ts';
import { getFailedPodBackoffEnd } from './backoff.ts';
import { buildDaemonPod, getDaemonPlacement, getTargetNodeName } from './placement.ts';
import { planUpdate } from './update.ts';

const source = 'daemonset-controller';
const recordEvent = eventRecorderFor(source);
const generationAnnotation = 'deprecated.daemonset.template.generation';
const revisionOptions = { hashLabel: revisionLabel };

const daemonSets: OwnerKind<'daemonsets.apps'> = {
  resource: 'daemonsets.apps',
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  selects: (owner, labels) => fromLabelSelector(owner.spec.selector).matches(labels),
};

export const daemonSet: Component = {
  name: source,
  credential: controllerCredential('daemon-set-controller'),
  computesBackoff: true,
  watches: [
    { resource: daemonSets.resource },
    watchResource('pods', keysOfOwners(daemonSets)),
    watchResource('controllerrevisions.apps', keysOfOwners(daemonSets)),
    watchResource('nodes', keysOfNode),
  ],
  reconcile,
};

function keysOfNode({ object, old }: ObjectChange<Node>, { client }: ComponentContext): string[] {
  const same =
    old && deepEqual(object.metadata.labels, old.metadata.labels) && deepEqual(object.spec?.taints, old.spec?.taints);
  return same ? [] : client.list(daemonSets.resource).map(keyOf);
}

type PodsByNode = Map<string, Pod[]>;

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const { namespace, name } = splitKey(key);
  const { client } = context;
  const set = client.find(daemonSets.resource, name, namespace);
  if (!set || set.metadata.deletionTimestamp) return undefined;

  const nodes = client.list('nodes');
  const revisions = claimRevisions(client, set);
  const revision = ensureCurrentRevision(client, set, revisions, revisionOptions, (collisionCount) => {
    client.updateStatus(daemonSets.resource, set, (draft) => {
      draft.status = { ...draft.status!, collisionCount };
    });
  });
  const hash = revisionHashOf(revision, revisionOptions);
  const selector = fromLabelSelector(set.spec.selector);
  const pods = claimObjects(client, client.list('pods', { namespace }), {
    resource: 'pods',
    owner: set,
    matches: (labels) => selector.matches(labels),
  });
  const byNode: PodsByNode = Map.groupBy(pods, getTargetNodeName);
  const requeueTimes: Instant[] = [];
  let failure: unknown;
  try {
    manage(set, nodes, byNode, hash, context, requeueTimes);
  } catch (error) {
    failure = error;
  }

  const live = new Set([hash, ...pods.map((pod) => pod.metadata.labels?.[revisionLabel])]);
  truncateHistory(
    client,
    revisions,
    (each) => live.has(revisionHashOf(each, revisionOptions)),
    set.spec.revisionHistoryLimit ?? 10,
  );

  writeStatus(set, nodes, byNode, hash, context);
  if (failure !== undefined) throw failure;

  const available = nextAvailability(pods, set.spec.minReadySeconds ?? 0, context);
  return requeueTimes.length > 0 ? Math.min(...requeueTimes, available ?? Number.POSITIVE_INFINITY) : available;
}

/** Creates missing Pods, deletes Pods from ineligible nodes and applies the rolling update. */
function manage(
  set: DaemonSet,
  nodes: readonly Node[],
  byNode: PodsByNode,
  hash: string,
  context: ComponentContext,
  requeueTimes: Instant[],
): void {
  const missing: string[] = [];
  const running: PodsByNode = new Map();
  for (const node of nodes) {
    const { name } = node.metadata;
    const pods = byNode.get(name) ?? [];
    const { run, keep } = getDaemonPlacement(set, node);
    if (run) {
      running.set(name, pods);
      if (cleanUpNodePods(set, pods, name, context, requeueTimes)) missing.push(name);
      continue;
    }
    if (!keep) for (const pod of pods) deleteDaemonPod(set, pod, context);
  }
  for (const [name, pods] of byNode)
    if (!nodes.some((node) => node.metadata.name === name))
      for (const pod of pods) if (!pod.spec.nodeName) deleteDaemonPod(set, pod, context);
  const update = planUpdate(set, running, hash, context);
  for (const pod of update.remove) deleteDaemonPod(set, pod, context);
  for (const node of [...missing, ...update.surge]) createDaemonPod(set, node, hash, context);
}

/** Deletes terminated and duplicate Pods on a node. Returns whether the node needs a new Pod. */
function cleanUpNodePods(
  set: DaemonSet,
  pods: readonly Pod[],
  node: string,
  context: ComponentContext,
  requeueTimes: Instant[],
): boolean {
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp || !isPodTerminal(pod)) continue;
    const failed = pod.status?.phase === 'Failed';
    const until = failed ? getFailedPodBackoffEnd(set, pod, node, context) : 0;
    if (until > context.now) {
      requeueTimes.push(until);
      return false;
    }
    const message = `Found ${failed ? 'failed' : 'succeeded'} daemon pod ${keyOf(pod)} on node ${node}, will try to ${failed ? 'kill' : 'delete'} it`;
    recordEvent(
      set,
      failed ? 'Warning' : 'Normal',
      failed ? 'FailedDaemonPod' : 'SucceededDaemonPod',
      message,
      context,
    );
    deleteDaemonPod(set, pod, context);
  }
  const active = pods.filter((pod) => isActive(pod));
  const surging = new Set(active.map((pod) => pod.metadata.labels?.[revisionLabel])).size > 1;
  if (active.length > 1 && !surging) {
    const oldestFirst = active.sort(
      (a, b) => parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp),
    );
    for (const pod of oldestFirst.slice(1)) deleteDaemonPod(set, pod, context);
  }
  // A terminating Pod still blocks its replacement.
  return pods.every((pod) => !pod.metadata.deletionTimestamp && isPodTerminal(pod));
}

function createDaemonPod(set: DaemonSet, node: string, hash: string, context: ComponentContext): void {
  const generation = set.metadata.annotations?.[generationAnnotation] ?? '1';
  createOwnedPod(source, set, buildDaemonPod(set, node, hash, generation), context);
}

function deleteDaemonPod(set: DaemonSet, pod: Pod, context: ComponentContext): void {
  if (pod.metadata.deletionTimestamp) return;
  ignoreNotFound(() => context.client.delete('pods', pod.metadata.name, pod.metadata.namespace));
  recordPodDeletion(source, set, pod, context);
}

function writeStatus(
  set: DaemonSet,
  nodes: readonly Node[],
  byNode: PodsByNode,
  hash: string,
  context: ComponentContext,
): void {
  const { client } = context;
  const counts = { desired: 0, current: 0, misscheduled: 0, ready: 0, updated: 0, available: 0 };
  for (const node of nodes) {
    const pods = (byNode.get(node.metadata.name) ?? []).sort(
      (a, b) => parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp),
    );
    if (!getDaemonPlacement(set, node).run) {
      if (pods.length > 0) counts.misscheduled++;
      continue;
    }
    counts.desired++;
    const pod =
      pods.find((p) => p.metadata.labels?.[revisionLabel] === hash && isReady(p)) ?? pods.find(isReady) ?? pods[0];
    if (!pod) continue;
    counts.current++;
    if (isReady(pod)) counts.ready++;
    if (isAvailable(pod, set.spec.minReadySeconds ?? 0, context)) counts.available++;
    if (pod.metadata.labels?.[revisionLabel] === hash) counts.updated++;
  }
  const status: DaemonSetStatus = {
    currentNumberScheduled: counts.current,
    numberMisscheduled: counts.misscheduled,
    desiredNumberScheduled: counts.desired,
    numberReady: counts.ready,
    ...withoutZeros({
      observedGeneration: set.metadata.generation,
      updatedNumberScheduled: counts.updated,
      numberAvailable: counts.available,
      numberUnavailable: counts.desired - counts.available,
      collisionCount: set.status?.collisionCount,
    }),
  };
  if (deepEqual(status, set.status)) return;
  client.updateStatus(daemonSets.resource, set, (draft) => {
    draft.status = status;
  });
}
