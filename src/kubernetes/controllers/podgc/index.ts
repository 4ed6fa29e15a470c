// Pod garbage collector: deletes Pods of deleted nodes, terminated Pods beyond a threshold, and terminating Pods that
// are unscheduled or on an out-of-service node. Mirrors pkg/controller/podgc.

import { parseTime } from '#lib/json.ts';
import { afterAwakeTime, type RequeueAt } from '#lib/sim/index.ts';
import { buildDisruptionCondition, isReady } from '../../apimachinery/conditions.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import { isPodTerminal } from '../../apis/core/pod/phase.ts';
import type { Node, Pod } from '../../apis/types.ts';
import {
  type Component,
  type ComponentContext,
  commandLineOf,
  type ObjectChange,
  watchResource,
} from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { taintsOf } from '../shared/taints.ts';

/** Time allowed for a deleted node to reappear: upstream's quarantine time plus its check period. */
const nodeQuarantineMs = 60_000;
/** Default --terminated-pod-gc-threshold. A value of zero or less keeps all terminated Pods. */
const defaultTerminatedPodThreshold = 12_500;
const outOfService = 'node.kubernetes.io/out-of-service';

export const podGarbageCollector: Component = {
  name: 'pod-garbage-collector-controller',
  credential: controllerCredential('pod-garbage-collector'),
  watches: [watchResource('pods', keysOfPod), watchResource('nodes', keysOfNode)],
  reconcile,
};

// Keys are `finished`, and `<namespace>/<pod> <since>` for a Pod that may have lost its node at instant `since`.
function keysOfPod({ type, object, old }: ObjectChange<Pod>, { client, now }: ComponentContext): string[] {
  if (type === 'DELETED') return [];
  const keys = isPodTerminal(object) && !(old && isPodTerminal(old)) ? ['finished'] : [];
  const moved =
    object.spec?.nodeName !== old?.spec?.nodeName ||
    object.metadata.deletionTimestamp !== old?.metadata.deletionTimestamp;
  if (moved && (object.metadata.deletionTimestamp || !client.find('nodes', object.spec?.nodeName ?? '')))
    keys.push(`${keyOf(object)} ${now}`);
  return keys;
}

function keysOfNode({ type, object }: ObjectChange<Node>, { client, now }: ComponentContext): string[] {
  if (type !== 'DELETED' && !taintsOf(object).some(({ key }) => key === outOfService)) return [];
  return client
    .list('pods', { fieldSelector: `spec.nodeName=${object.metadata.name}` })
    .map((pod) => `${keyOf(pod)} ${now}`);
}

function reconcile(key: string, context: ComponentContext): RequeueAt {
  if (key === 'finished') return collectFinished(context);
  const [podKey = '', since] = key.split(' ');
  const { namespace, name } = splitKey(podKey);
  const pod = context.client.find('pods', name, namespace);
  if (!pod) return undefined;

  const nodeName = pod.spec.nodeName;
  if (!nodeName) {
    if (pod.metadata.deletionTimestamp) markFailedAndDelete(pod, undefined, context);
    return undefined;
  }

  const node = context.client.find('nodes', nodeName);
  if (node) {
    const abandoned =
      pod.metadata.deletionTimestamp && !isReady(node) && taintsOf(node).some((taint) => taint.key === outOfService);
    if (abandoned) markFailedAndDelete(pod, undefined, context);
    return undefined;
  }

  const due = afterAwakeTime(context, Number(since), nodeQuarantineMs);
  if (context.now < due) return due;

  markFailedAndDelete(pod, 'PodGC: node no longer exists', context);
  return undefined;
}

function collectFinished(context: ComponentContext): RequeueAt {
  const kept = commandLineOf(context).number('terminated-pod-gc-threshold', defaultTerminatedPodThreshold);
  if (kept <= 0) return undefined;
  const finished = context.client.list('pods').filter(isPodTerminal);
  const oldestFirst = finished.sort(
    (a, b) => parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp),
  );
  for (const pod of oldestFirst.slice(0, Math.max(0, finished.length - kept)))
    markFailedAndDelete(pod, undefined, context);
  return undefined;
}

/** Force-deletes a Pod, first marking it Failed if it has not terminated. */
function markFailedAndDelete(pod: Pod, disruption: string | undefined, { client, now }: ComponentContext): void {
  const { name, namespace } = pod.metadata;
  const conditions = disruption ? [buildDisruptionCondition('DeletionByPodGC', disruption, now)] : undefined;
  const status = { phase: 'Failed', ...(conditions && { conditions }) };
  ignoreNotFound(() => {
    if (!isPodTerminal(pod))
      client.patch('pods', name, namespace, { status }, { type: 'strategic', subresource: 'status' });
    client.delete('pods', name, namespace, { gracePeriodSeconds: 0 });
  });
}
