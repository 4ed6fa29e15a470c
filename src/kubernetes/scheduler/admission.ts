// The kubelet's admission checks for a Pod, however its node was chosen. They reuse the scheduler's plugins on a single
// node.

import { toleratesAll } from '../apis/support/selectors.ts';
import type { Node, Pod } from '../apis/types.ts';
import { requestsOf } from './amounts.ts';
import { createSchedulingCycle } from './cycle.ts';
import type { SchedulerLister, SchedulerPlugin } from './framework.ts';
import { nodeAffinity } from './plugins/nodeAffinity.ts';
import { nodePorts } from './plugins/nodePorts.ts';
import { findInsufficientResources, type InsufficientResource } from './plugins/nodeResourcesFit.ts';
import { taintToleration } from './plugins/taintToleration.ts';
import { createNodeInfo } from './snapshot.ts';

/** A rejection reason and the name of the plugin that reported it. */
export interface PluginAdmissionFailure {
  plugin: string;
  reason: string;
}

const emptyLister: SchedulerLister = { list: () => [], find: () => undefined };

/** An extended resource, such as a device, that the node does not advertise is managed elsewhere and is not checked. */
const isExtended = (resource: string): boolean => resource.includes('/') && !resource.includes('kubernetes.io/');

/** Only NoExecute taints matter here; the other effects apply only to scheduling. */
const toleratesNoExecuteTaints = ({ spec }: Pod, node: Node): boolean =>
  toleratesAll(
    spec.tolerations,
    (node.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute'),
  );

/**
 * Returns the reasons that the node cannot run the Pod alongside `others`, in the order that the kubelet checks them.
 * Static Pods ignore taints.
 */
export function findAdmissionFailures(
  pod: Pod,
  node: Node,
  others: readonly Pod[],
  isStatic: boolean,
): (InsufficientResource | PluginAdmissionFailure)[] {
  const info = createNodeInfo(node, others);
  const cycle = createSchedulingCycle(pod, [info], emptyLister);
  const refusedBy = (plugin: SchedulerPlugin): PluginAdmissionFailure[] =>
    (plugin.prepare(cycle)?.filter?.(info)?.reasons ?? []).map((reason) => ({ plugin: plugin.name, reason }));
  return [
    ...findInsufficientResources(requestsOf(pod.spec), info).filter(
      ({ resource, capacity }) => capacity > 0 || !isExtended(resource),
    ),
    ...refusedBy(nodeAffinity),
    ...refusedBy(nodePorts),
    ...(isStatic || toleratesNoExecuteTaints(pod, node)
      ? []
      : [{ plugin: taintToleration.name, reason: "node(s) had taints that the pod didn't tolerate" }]),
  ];
}
