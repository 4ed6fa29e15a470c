// Owner and dependent relationships, read from the API on every reconcile instead of cached.
import type { KubeObject, OwnerReference } from '../../apimachinery/object.ts';
import type { Client } from '../../client/index.ts';
import { hasFinalizer } from '../shared/finalizers.ts';
import { type DeletableResource, ownableResources, resourceOfKind } from '../shared/resources.ts';

/** An object and its API resource. */
export interface GarbageCollectorItem {
  at: DeletableResource;
  object: KubeObject;
}

export const findOwnerReference = (object: KubeObject, uid: string): OwnerReference | undefined =>
  object.metadata.ownerReferences?.find((ref) => ref.uid === uid);

/**
 * Returns the objects owned by `uid`. Searches the owner's namespace, or the whole cluster for a cluster-scoped owner.
 */
export function dependentsOf(client: Client, uid: string, namespace: string | undefined): GarbageCollectorItem[] {
  const found: GarbageCollectorItem[] = [];
  for (const at of ownableResources(client)) {
    if (namespace && !at.namespaced) continue;
    for (const object of client.list(at.resource, { namespace: at.namespaced ? namespace : undefined }))
      if (findOwnerReference(object, uid)) found.push({ at, object });
  }
  return found;
}

export type OwnerState = 'solid' | 'absent' | 'waiting';

/**
 * Classifies an owner as present (`solid`), missing or replaced by another of the same name (`absent`), or in
 * foreground deletion (`waiting`).
 */
export function classifyOwner(client: Client, object: KubeObject, ref: OwnerReference): OwnerState {
  const at = resourceOfKind(client, ref);
  if (!at) return 'solid';
  if (at.namespaced && !object.metadata.namespace) return 'solid';
  const owner = client.find(at.resource, ref.name, at.namespaced ? object.metadata.namespace : undefined);
  if (owner?.metadata.uid !== ref.uid) return 'absent';
  return isWaitingForDependents(owner) ? 'waiting' : 'solid';
}

export const foregroundFinalizer = 'foregroundDeletion';
export const orphanFinalizer = 'orphan';
export const isWaitingForDependents = (object: KubeObject): boolean =>
  Boolean(object.metadata.deletionTimestamp) && hasFinalizer(object, foregroundFinalizer);
