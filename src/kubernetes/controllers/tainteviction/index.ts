// Evicts Pods from nodes with NoExecute taints that they do not tolerate, or once tolerationSeconds has elapsed.
// Mirrors pkg/controller/tainteviction.

import { deepEqual, parseTime } from '#lib/json.ts';
import { afterAwakeTime, type RequeueAt } from '#lib/sim/index.ts';
import { buildDisruptionCondition } from '../../apimachinery/conditions.ts';
import { keyOf, splitKey } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { Node, Pod } from '../../apis/types.ts';
import { type Component, type ComponentContext, type ObjectChange, watchResource } from '../../client/index.ts';
import { tryRecordEvent } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';
import { noExecuteTaints, secondsTolerated } from '../shared/taints.ts';

const name = 'taint-eviction-controller';

export const taintEviction: Component = {
  name,
  credential: controllerCredential('node-controller'),
  watches: [watchResource('pods', keysOfPod), watchResource('nodes', keysOfNode)],
  reconcile,
};

// Keys are `<namespace>/<pod> <since>`, where `since` is when the taints began to apply to the Pod, and
// `<namespace>/<pod> cancel` when the taints were removed.
function keysOfPod({ type, object, old }: ObjectChange<Pod>, { now }: ComponentContext): string[] {
  if (type === 'DELETED' || !object.spec?.nodeName) return [];
  const same =
    old?.spec?.nodeName === object.spec.nodeName && deepEqual(old?.spec?.tolerations, object.spec.tolerations);
  return same ? [] : [`${keyOf(object)} ${now}`];
}

function keysOfNode({ type, object, old }: ObjectChange<Node>, { client, now }: ComponentContext): string[] {
  if (type === 'DELETED') return [];
  const taints = noExecuteTaints(object);
  const before = old ? noExecuteTaints(old) : [];
  if (deepEqual(taints, before)) return [];
  const pods = client.list('pods', { fieldSelector: `spec.nodeName=${object.metadata.name}` });
  if (taints.length > 0) return pods.map((pod) => `${keyOf(pod)} ${now}`);
  return pods
    .filter((pod) => secondsTolerated(pod.spec.tolerations ?? [], before))
    .map((pod) => `${keyOf(pod)} cancel`);
}

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const [podKey = '', since] = key.split(' ');
  const { namespace, name: podName } = splitKey(podKey);
  const { client, now } = context;
  const pod = client.find('pods', podName, namespace);
  if (!pod || pod.metadata.deletionTimestamp) return undefined;
  if (since === 'cancel') return recordEvictionEvent(pod, `Cancelling deletion of Pod ${podKey}`, context);

  const node = pod.spec.nodeName ? client.find('nodes', pod.spec.nodeName) : undefined;
  const taints = node ? noExecuteTaints(node) : [];
  const seconds = secondsTolerated(pod.spec.tolerations ?? [], taints);
  if (seconds === undefined) return undefined;

  const added = Math.max(...taints.map((taint) => parseTime(taint.timeAdded) || 0));
  const due = afterAwakeTime(context, Math.max(Number(since), added), seconds * 1000);
  if (seconds > 0 && now < due) return due;

  recordEvictionEvent(pod, `Marking for deletion Pod ${podKey}`, context);
  ignoreNotFound(() => {
    client.updateStatus('pods', pod, (draft) => markDisrupted(draft, now));
    client.delete('pods', podName, namespace);
  });

  return undefined;
}

function recordEvictionEvent(pod: Pod, message: string, context: ComponentContext): undefined {
  tryRecordEvent(context, name, { involvedObject: pod, type: 'Normal', reason: 'TaintManagerEviction', message });
}

function markDisrupted(draft: Pod, now: number): void {
  const message = 'Taint manager: deleting due to NoExecute taint';
  const condition = buildDisruptionCondition('DeletionByTaintManager', message, now);
  draft.status!.conditions = [...(draft.status!.conditions ?? []).filter((c) => c.type !== condition.type), condition];
}
