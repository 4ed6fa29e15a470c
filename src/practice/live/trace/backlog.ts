// Counts the work that piles up while a component is stopped.

import type { Cluster } from '#cluster/index.ts';
import { listServedObjects } from '#cluster/storedObjects.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { nodeNameOf } from '#linux/host/index.ts';
import { type ClusterComponent, findKubeletHost } from './components.ts';

/** Returns the Pods that are waiting to be scheduled. */
export const filterUnscheduledPods = (pods: readonly KubeObject[]): KubeObject[] =>
  pods.filter((pod) => !pod.spec.nodeName && !pod.metadata.deletionTimestamp && !isPodTerminal(pod));

/**
 * Returns workloads whose latest generation has not been observed, and ReplicaSets without their desired number of
 * Pods.
 */
function findUnreconciledWorkloads(cluster: Cluster): KubeObject[] {
  const pods = listServedObjects(cluster.server, 'pods').filter(({ metadata }) => !metadata.deletionTimestamp);
  const ownedBy = (uid: string | undefined): number =>
    pods.filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.uid === uid)).length;
  const kinds = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'].flatMap((resource) =>
    listServedObjects(cluster.server, resource),
  );
  const isNew = ({ metadata, status }: KubeObject): boolean => status?.observedGeneration !== metadata.generation;
  return [
    ...kinds.filter(isNew),
    ...listServedObjects(cluster.server, 'replicasets.apps').filter(
      (set) => isNew(set) || set.spec.replicas !== ownedBy(set.metadata.uid),
    ),
  ];
}

/** Returns a node's Pods that are waiting to start or terminate. */
const filterUnsyncedPods = (pods: readonly KubeObject[], node: string): KubeObject[] =>
  pods.filter(
    (pod) =>
      pod.spec.nodeName === node && (pod.metadata.deletionTimestamp !== undefined || pod.status?.phase === 'Pending'),
  );

/** Returns the number of objects waiting for a stopped component, or undefined if that cannot be counted. */
export function countBacklog(cluster: Cluster, component: ClusterComponent): number | undefined {
  if (component === 'kube-scheduler') return filterUnscheduledPods(listServedObjects(cluster.server, 'pods')).length;
  if (component === 'kube-controller-manager') return findUnreconciledWorkloads(cluster).length;
  const host = findKubeletHost(cluster.state.hosts, component);
  return host && filterUnsyncedPods(listServedObjects(cluster.server, 'pods'), nodeNameOf(host)).length;
}
