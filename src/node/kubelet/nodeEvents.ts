// The Events that a kubelet records about its Node: kubelet start, reboot, readiness and schedulability.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Node, NodeStatus } from '#kubernetes/apis/types.ts';
import { type ComponentContext, recordEvent } from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type HostState, nodeNameOf } from '#linux/host/index.ts';
import { ifReachable } from './podSyncContext.ts';

/** The kubelet does not know the Node's UID and uses its name instead. */
const nodeOf = (host: HostState): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: nodeNameOf(host), uid: nodeNameOf(host) },
});

export function recordNodeEvent(
  host: HostState,
  context: ComponentContext,
  reason: string,
  message: string,
  type: 'Normal' | 'Warning' = 'Normal',
): void {
  ifReachable(() =>
    recordEvent(context, 'kubelet', { involvedObject: nodeOf(host), type, reason, message, host: nodeNameOf(host) }),
  );
}

const recordStatusEvent = (host: HostState, context: ComponentContext, state: string): void =>
  recordNodeEvent(host, context, state, `Node ${nodeNameOf(host)} status is now: ${state}`);

const statusIn = (status: NodeStatus | undefined, condition: string): string | undefined =>
  status?.conditions?.find(({ type }) => type === condition)?.status;

/** Each condition, with the Event reasons for becoming true and becoming false. */
const conditionEventReasons = [
  ['DiskPressure', 'NodeHasDiskPressure', 'NodeHasNoDiskPressure'],
  ['Ready', 'NodeReady', 'NodeNotReady'],
] as const;

/**
 * Records Events for a status change. `before` is the status in the API and `after` the new status. Skipped on hollow
 * nodes.
 */
export function recordNodeStatusEvents(
  host: HostState,
  before: NodeStatus | undefined,
  after: NodeStatus,
  context: ComponentContext,
): void {
  if (host.runtime === 'hollow') return;
  const started = host.units.kubelet?.since;
  const isNew = started !== undefined && host.reportedStart !== undefined && host.reportedStart !== started;
  if (started !== undefined) host.reportedStart = started;
  if (isNew) {
    recordNodeEvent(host, context, 'Starting', 'Starting kubelet.');
    for (const state of ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'])
      recordStatusEvent(host, context, state);
    recordNodeEvent(host, context, 'NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods');
  }

  const known = before?.nodeInfo?.bootID;
  const bootID = after.nodeInfo!.bootID;
  if (known && known !== bootID)
    recordNodeEvent(
      host,
      context,
      'Rebooted',
      `Node ${nodeNameOf(host)} has been rebooted, boot id: ${bootID}`,
      'Warning',
    );

  const isLowOnMemory = statusIn(after, 'MemoryPressure') === 'True';
  if (isLowOnMemory !== (statusIn(before, 'MemoryPressure') === 'True'))
    recordStatusEvent(host, context, isLowOnMemory ? 'NodeHasInsufficientMemory' : 'NodeHasSufficientMemory');
  for (const [condition, trueReason, falseReason] of conditionEventReasons) {
    const was = statusIn(before, condition);
    const is = statusIn(after, condition);
    if (was !== undefined && was !== is) recordStatusEvent(host, context, is === 'True' ? trueReason : falseReason);
  }
}

/**
 * How often the kubelet checks its Node (nodeStatusUpdateFrequency), and the delay of the first check after it starts,
 * in milliseconds.
 */
const statusUpdateIntervalMs = 10_000;
const firstStatusUpdateMs = 1_420;

/**
 * Records an Event when the Node is cordoned or uncordoned. While the Event is pending, returns the time of the next
 * check.
 */
export function recordSchedulableEvent(
  host: HostState,
  { spec }: Node,
  context: ComponentContext,
): Instant | undefined {
  const isCordoned = spec.unschedulable === true;
  if (host.runtime === 'hollow' || isCordoned === (host.reportedUnschedulable ?? false)) return undefined;
  const passed =
    (context.now - (host.units.kubelet?.since ?? host.bootedAt) + statusUpdateIntervalMs - firstStatusUpdateMs) %
    statusUpdateIntervalMs;
  if (passed > 0) return context.now + statusUpdateIntervalMs - passed;
  host.reportedUnschedulable = isCordoned;
  recordStatusEvent(host, context, isCordoned ? 'NodeNotSchedulable' : 'NodeSchedulable');
  return undefined;
}
