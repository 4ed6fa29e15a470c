// Predicates on Deployments, StatefulSets, DaemonSets and ReplicaSets: their rollout and their Pods.
import type { ObjectMeta } from '#kubernetes/apimachinery/object.ts';
import type { DaemonSet, Deployment, Pod } from '#kubernetes/apis/types.ts';
import { isOwnedBy } from './objects.ts';

/** The fields of a Deployment include those that StatefulSets and ReplicaSets have in common with it. */
interface Workload {
  kind: string;
  metadata: ObjectMeta;
  spec: Pick<Deployment['spec'], 'replicas' | 'paused'>;
  status?: Partial<Deployment['status'] & DaemonSet['status']>;
}

type ReplicaCounts = Record<'desired' | 'total' | 'updated' | 'ready' | 'available', number>;

export function countReplicas({ kind, spec, status = {} }: Workload): ReplicaCounts {
  if (kind === 'DaemonSet')
    return {
      desired: status.desiredNumberScheduled ?? 0,
      total: (status.currentNumberScheduled ?? 0) + (status.numberMisscheduled ?? 0),
      updated: status.updatedNumberScheduled ?? 0,
      ready: status.numberReady ?? 0,
      available: status.numberAvailable ?? 0,
    };
  return {
    desired: spec.replicas ?? 1,
    total: status.replicas ?? 0,
    // A ReplicaSet has only one template.
    updated: (kind === 'ReplicaSet' ? status.replicas : status.updatedReplicas) ?? 0,
    ready: status.readyReplicas ?? 0,
    available: status.availableReplicas ?? 0,
  };
}

const isObserved = ({ metadata, status }: Workload): boolean =>
  (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0);

/** Without `replicas`, any scale except zero passes. */
export function isRolloutComplete(workload: Workload, replicas?: number): boolean {
  const { desired, total, updated, available } = countReplicas(workload);
  const wanted = replicas ?? Math.max(desired, 1);
  return isObserved(workload) && [desired, total, updated, available].every((count) => count === wanted);
}

export function describeRollout(workload: Workload): string {
  const { desired, total, updated, available } = countReplicas(workload);
  // The totals of other kinds include terminating or misscheduled Pods, whatever their template.
  const old = workload.kind === 'Deployment' ? total - updated : 0;
  return [
    desired !== total && `${desired} desired`,
    `${updated} updated, ${available} available, ${total} total`,
    old > 0 && `of which ${old} still ${old === 1 ? 'has' : 'have'} an old Pod template`,
    workload.spec.paused && 'and the rollout is paused',
    !isObserved(workload) && 'and the controller has not processed the latest change',
  ]
    .filter(Boolean)
    .join(', ');
}

/** Follows the owner, because the user can change the labels of the Pods, or give them to a test Pod. */
export function listOwnedPods({ kind, metadata: { name, namespace } }: Workload, pods: readonly Pod[]): Pod[] {
  const isOwned = (pod: Pod): boolean =>
    kind === 'Deployment'
      ? isOwnedBy(pod, 'ReplicaSet', `${name}-${pod.metadata.labels?.['pod-template-hash']}`)
      : isOwnedBy(pod, kind, name);
  return pods.filter((pod) => pod.metadata.namespace === namespace && !pod.metadata.deletionTimestamp && isOwned(pod));
}
