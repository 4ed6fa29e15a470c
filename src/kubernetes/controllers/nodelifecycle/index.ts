// Node lifecycle controller: detects missed kubelet heartbeats and maps node conditions to taints. Mirrors
// pkg/controller/nodelifecycle.

import { deepEqual, parseTime } from '#lib/json.ts';
import { afterAwakeTime, type Instant, type RequeueAt } from '#lib/sim/index.ts';
import { conditionOf, isReady } from '../../apimachinery/conditions.ts';
import { formatTime } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { Lease, Node, Taint } from '../../apis/types.ts';
import {
  type Component,
  type ComponentContext,
  commandLineOf,
  type ObjectChange,
  watchResource,
} from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { controllerCredential } from '../shared/identity.ts';
import { taintsOf } from '../shared/taints.ts';

/** The default of --node-monitor-grace-period since v1.32. */
const defaultGracePeriodMs = 50_000;
const getGracePeriod = (context: ComponentContext): number =>
  commandLineOf(context).duration('node-monitor-grace-period', defaultGracePeriodMs);
const leaseNamespace = 'kube-node-lease';
const source = 'node-controller';
const recordEvent = eventRecorderFor(source);

export const nodeLifecycle: Component = {
  name: 'node-lifecycle-controller',
  credential: controllerCredential('node-controller'),
  watches: [watchResource('nodes', keysOfNode), watchResource('leases.coordination.k8s.io', keysOfLease)],
  reconcile,
};

// Keys are `node <name>`, `new <name>` for an added Node, and `lease <name> <renewal>` for a written Lease. A healthy
// kubelet's renewals produce no writes, so one check after each write is enough.
function keysOfNode({ type, object }: ObjectChange<Node>): string[] {
  const { name } = object.metadata;
  return type === 'DELETED' ? [] : type === 'ADDED' ? [`new ${name}`, `node ${name}`] : [`node ${name}`];
}

function keysOfLease({ type, object }: ObjectChange<Lease>): string[] {
  return object.metadata.namespace === leaseNamespace && type !== 'DELETED'
    ? [`lease ${object.metadata.name} ${parseTime(object.spec?.renewTime)}`]
    : [];
}

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const [keyType, name = '', renewal] = key.split(' ');
  const node = context.client.find('nodes', name);
  if (!node) return undefined;
  if (keyType === 'new') return recordRegisteredNode(node, context);

  const grace = getGracePeriod(context);
  const due = afterAwakeTime(context, Number(renewal), grace);
  if (keyType === 'lease' && context.now < due) return due;

  const silent = isUnresponsive(node, context);
  const updatedNode = silent ? markUnknown(node, context) : node;
  syncTaints(updatedNode, context);
  if (!isReady(updatedNode)) markPodsNotReady(updatedNode, context);

  // If the Lease is missing or expired, the heartbeats in the Node's status determine the next check.
  const renewed = parseTime(leaseOf(node, context)?.spec?.renewTime);
  const isHeld = context.now < afterAwakeTime(context, renewed, grace);
  return silent || isHeld ? undefined : afterAwakeTime(context, lastHeartbeatOf(node, context), grace);
}

const leaseOf = (node: Node, { client }: ComponentContext): Lease | undefined =>
  client.find('leases.coordination.k8s.io', node.metadata.name, leaseNamespace);

function lastHeartbeatOf(node: Node, context: ComponentContext): Instant {
  const lease = parseTime(leaseOf(node, context)?.spec?.renewTime);
  const heartbeat = parseTime(conditionOf(node, 'Ready')?.lastHeartbeatTime);
  return Math.max(
    Number.isNaN(lease) ? 0 : lease,
    Number.isNaN(heartbeat) ? 0 : heartbeat,
    parseTime(node.metadata.creationTimestamp),
  );
}

const isUnresponsive = (node: Node, context: ComponentContext): boolean =>
  context.now >= afterAwakeTime(context, lastHeartbeatOf(node, context), getGracePeriod(context));

/**
 * Records the RegisteredNode Event for a new Node. Skips Nodes older than the grace period, which predate this
 * controller.
 */
function recordRegisteredNode(node: Node, context: ComponentContext): RequeueAt {
  if (context.now - parseTime(node.metadata.creationTimestamp) > getGracePeriod(context)) return undefined;
  const selector = `involvedObject.kind=Node,involvedObject.name=${node.metadata.name},reason=RegisteredNode`;
  if (context.client.list('events', { namespace: 'default', fieldSelector: selector }).length > 0) return undefined;
  const message = `Node ${node.metadata.name} event: Registered Node ${node.metadata.name} in Controller`;
  recordEvent(node, 'Normal', 'RegisteredNode', message, context);
  return undefined;
}

const conditionTypes = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

/** Sets the conditions of an unresponsive Node to Unknown. */
function markUnknown(node: Node, context: ComponentContext): Node {
  const time = formatTime(context.now);
  const known = node.status?.conditions ?? [];
  const conditions = known.map((c) => {
    if (!conditionTypes.includes(c.type) || c.status === 'Unknown') return c;
    return {
      ...c,
      status: 'Unknown',
      reason: 'NodeStatusUnknown',
      message: 'Kubelet stopped posting node status.',
      lastTransitionTime: time,
    };
  });
  for (const type of conditionTypes) {
    if (known.some((c) => c.type === type)) continue;
    const never = { reason: 'NodeStatusNeverUpdated', message: 'Kubelet never posted node status.' };
    conditions.push({
      type,
      status: 'Unknown',
      lastHeartbeatTime: node.metadata.creationTimestamp,
      lastTransitionTime: time,
      ...never,
    });
  }

  const wasReady = isReady(node);
  const marked = context.client.updateStatus('nodes', node, (draft) => {
    draft.status = { ...draft.status, conditions };
  });
  if (wasReady)
    recordEvent(node, 'Normal', 'NodeNotReady', `Node ${node.metadata.name} status is now: NodeNotReady`, context);
  return marked;
}

const notReady = 'node.kubernetes.io/not-ready';
const unreachable = 'node.kubernetes.io/unreachable';
const unschedulable = 'node.kubernetes.io/unschedulable';

/** Maps a condition type and status to a taint. */
const taintsByCondition: readonly [type: string, status: string, key: string, effects: readonly Taint['effect'][]][] = [
  ['Ready', 'False', notReady, ['NoSchedule', 'NoExecute']],
  ['Ready', 'Unknown', unreachable, ['NoSchedule', 'NoExecute']],
  ['MemoryPressure', 'True', 'node.kubernetes.io/memory-pressure', ['NoSchedule']],
  ['DiskPressure', 'True', 'node.kubernetes.io/disk-pressure', ['NoSchedule']],
  ['NetworkUnavailable', 'True', 'node.kubernetes.io/network-unavailable', ['NoSchedule']],
  ['PIDPressure', 'True', 'node.kubernetes.io/pid-pressure', ['NoSchedule']],
];
const managedKeys = new Set([...taintsByCondition.map(([, , key]) => key), unschedulable]);

function syncTaints(node: Node, context: ComponentContext): void {
  const desired: Taint[] = taintsByCondition
    .filter(([type, status]) => conditionOf(node, type)?.status === status)
    .flatMap(([, , key, effects]) => effects.map((effect) => ({ key, effect })));
  if (node.spec?.unschedulable) desired.push({ key: unschedulable, effect: 'NoSchedule' });

  const same = (a: Taint, b: Taint): boolean => a.key === b.key && a.effect === b.effect;
  const kept = taintsOf(node).filter(
    (taint) =>
      !managedKeys.has(taint.key) || taint.effect === 'PreferNoSchedule' || desired.some((w) => same(w, taint)),
  );
  const added = desired
    .filter((w) => !kept.some((taint) => same(w, taint)))
    .map((taint) => ({ ...taint, timeAdded: formatTime(context.now) }));
  const taints = [...kept, ...added];
  if (deepEqual(taints, taintsOf(node))) return;

  context.client.update('nodes', node, (draft) => {
    if (taints.length > 0) draft.spec = { ...draft.spec, taints };
    else delete draft.spec.taints;
  });
}

function markPodsNotReady(node: Node, context: ComponentContext): void {
  for (const pod of context.client.list('pods', { fieldSelector: `spec.nodeName=${node.metadata.name}` })) {
    if (!isReady(pod)) continue;
    const conditions = pod.status?.conditions?.map((c) =>
      c.type === 'Ready' ? { ...c, status: 'False', lastTransitionTime: formatTime(context.now) } : c,
    );
    ignoreNotFound(() =>
      context.client.updateStatus('pods', pod, (draft) => {
        draft.status = { ...draft.status, conditions };
      }),
    );
    recordEvent(pod, 'Warning', 'NodeNotReady', 'Node is not ready', context);
  }
}
