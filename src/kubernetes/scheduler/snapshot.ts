// The snapshot of nodes and their Pods that one scheduling cycle uses.
import { memoizeFrozen } from '#lib/json.ts';
import { isPodTerminal } from '../apis/core/pod/phase.ts';
import type { Node, ObjectOf, Pod, ResourceName } from '../apis/types.ts';
import type { Client } from '../client/index.ts';
import { nonZeroRequestsOf, parseResourceAmounts, requestsOf, sumRequests } from './amounts.ts';
import type { NodeInfo, SchedulerLister } from './framework.ts';

const allocatableOf = memoizeFrozen((node: Node) => parseResourceAmounts(node.status?.allocatable));

export function createNodeInfo(node: Node, pods: readonly Pod[]): NodeInfo {
  const labels = node.metadata.labels ?? {};
  return {
    node,
    name: node.metadata.name,
    labels,
    allocatable: allocatableOf(node),
    pods,
    requested: sumRequests(pods, requestsOf),
    requestedNonZero: sumRequests(pods, nonZeroRequestsOf),
  };
}

export function takeSnapshot(lister: SchedulerLister): NodeInfo[] {
  const byNode = new Map<string, Pod[]>();
  for (const pod of lister.list('pods')) {
    if (!pod.spec.nodeName || isPodTerminal(pod)) continue;
    const nodePods = byNode.get(pod.spec.nodeName);
    if (nodePods) nodePods.push(pod);
    else byNode.set(pod.spec.nodeName, [pod]);
  }
  return lister.list('nodes').map((node) => createNodeInfo(node, byNode.get(node.metadata.name) ?? []));
}

/** Creates a lister that lists each resource once and caches the result. */
export function createCachingLister(client: Client): SchedulerLister {
  const lists = new Map<string, readonly unknown[]>();
  return {
    list<R extends string>(resource: ResourceName<R>) {
      const known = lists.get(resource);
      if (known) return known as readonly ObjectOf<R>[];
      const items = client.list<R>(resource);
      lists.set(resource, items);
      return items;
    },
    find: (resource, name, namespace) => client.find(resource, name, namespace),
  };
}

export const priorityOf = (pod: Pod): number => pod.spec.priority ?? 0;
