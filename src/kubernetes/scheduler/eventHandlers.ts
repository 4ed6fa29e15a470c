// Determines which changes requeue unscheduled Pods, and returns their keys with the highest priority first.

import { deepEqual, parseTime } from '#lib/json.ts';
import { keyOf } from '../apimachinery/object.ts';
import { isPodTerminal } from '../apis/core/pod/phase.ts';
import type { Node, PersistentVolumeClaim, Pod } from '../apis/types.ts';
import { type ComponentContext, type ComponentWatch, type ObjectChange, watchResource } from '../client/index.ts';
import type { SchedulingFailureCache } from './failureCache.ts';
import { isGated } from './plugins/schedulingGates.ts';
import { getSchedulerProfiles, type SchedulerProfile } from './profiles.ts';
import { priorityOf } from './snapshot.ts';

/**
 * Returns the profile that a pending Pod requests; undefined if the Pod needs no scheduling or belongs to another
 * scheduler.
 */
export const findProfileForPod = (pod: Pod, profiles: readonly SchedulerProfile[]): SchedulerProfile | undefined =>
  pod.spec.nodeName || pod.metadata.deletionTimestamp || isPodTerminal(pod)
    ? undefined
    : profiles.find(({ name }) => name === (pod.spec.schedulerName ?? 'default-scheduler'));

const created = (pod: Pod): number => parseTime(pod.metadata.creationTimestamp);

export function waitingPods(
  name: string,
  context: ComponentContext,
  mayHelp: (pod: Pod) => boolean = () => true,
): string[] {
  const profiles = getSchedulerProfiles(context, name);
  const pods = context.client
    .list('pods', { fieldSelector: 'spec.nodeName=' })
    .filter((pod) => findProfileForPod(pod, profiles) && !isGated(pod.spec) && mayHelp(pod));
  return pods.sort((a, b) => priorityOf(b) - priorityOf(a) || created(a) - created(b)).map(keyOf);
}

/** The Node fields that affect the plugins. */
const nodeFacts = (node: Node | undefined): object | undefined =>
  node && {
    labels: node.metadata.labels,
    taints: node.spec?.taints,
    unschedulable: node.spec?.unschedulable,
    allocatable: node.status?.allocatable,
  };

/** A Pod that is deleted, terminates or is resized may free resources for any pending Pod. */
function freesResources({ type, object, old }: ObjectChange<Pod>): boolean {
  if (!object.spec.nodeName) return type === 'DELETED' && Boolean(object.status?.nominatedNodeName);
  if (type === 'DELETED') return true;
  return (
    Boolean(old?.spec.nodeName) && (isPodTerminal(object) !== isPodTerminal(old) || !deepEqual(object.spec, old?.spec))
  );
}

/** A newly bound or relabeled Pod can only help Pods that have affinity or topology spread rules. */
const isBoundOrRelabeled = ({ object, old }: ObjectChange<Pod>): boolean =>
  Boolean(object.spec.nodeName) && (!old?.spec.nodeName || !deepEqual(object.metadata.labels, old.metadata.labels));
const dependsOnOtherPods = ({ spec }: Pod): boolean =>
  Boolean(spec.affinity?.podAffinity || spec.affinity?.podAntiAffinity || spec.topologySpreadConstraints?.length);

/** The fields of a pending Pod whose change justifies another attempt. */
const podFacts = (pod: Pod | undefined): object | undefined => pod && { spec: pod.spec, labels: pod.metadata.labels };

function* keysOfPod(
  name: string,
  failureCache: SchedulingFailureCache,
  change: ObjectChange<Pod>,
  context: ComponentContext,
): Iterable<string> {
  const { type, object, old } = change;
  if (type !== 'DELETED' && findProfileForPod(object, getSchedulerProfiles(context, name))) {
    if (type === 'ADDED' || !deepEqual(podFacts(object), podFacts(old))) yield keyOf(object);
    return;
  }
  const hasFreedResources = freesResources(change);
  if (!hasFreedResources && !isBoundOrRelabeled(change)) return;
  failureCache.forget();
  yield* waitingPods(name, context, hasFreedResources ? undefined : dependsOnOtherPods);
}

export function createSchedulerWatches(name: string, failureCache: SchedulingFailureCache): ComponentWatch[] {
  const all = (_: ObjectChange, context: ComponentContext): string[] => {
    failureCache.forget();
    return waitingPods(name, context);
  };
  const claimFacts = (claim: PersistentVolumeClaim | undefined): object | undefined =>
    claim && { spec: claim.spec, phase: claim.status?.phase, annotations: claim.metadata.annotations };
  return [
    watchResource('pods', (change, context) => keysOfPod(name, failureCache, change, context)),
    watchResource('nodes', (change, context) =>
      change.type === 'MODIFIED' && deepEqual(nodeFacts(change.object), nodeFacts(change.old))
        ? []
        : all(change, context),
    ),
    watchResource('persistentvolumeclaims', (change, context) =>
      deepEqual(claimFacts(change.object), claimFacts(change.old)) ? [] : all(change, context),
    ),
    watchResource('persistentvolumes', all),
    watchResource('storageclasses.storage.k8s.io', all),
    watchResource('csinodes.storage.k8s.io', all),
  ];
}
