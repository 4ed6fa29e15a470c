// Garbage collector: deletes objects whose owners are all gone, and completes foreground and orphan deletions. Mirrors
// pkg/controller/garbagecollector.
import { deepEqual } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import type { KubeObject, OwnerReference } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { Client, Component, ComponentContext, ObjectChange, PropagationPolicy } from '../../client/index.ts';
import { eventRecorderFor } from '../shared/events.ts';
import { hasFinalizer, removeFinalizer } from '../shared/finalizers.ts';
import { controllerCredential } from '../shared/identity.ts';
import { resourceOfKind, watchEverything } from '../shared/resources.ts';
import { untilThrottled } from '../shared/throttling.ts';
import {
  classifyOwner,
  dependentsOf,
  findOwnerReference,
  foregroundFinalizer,
  type GarbageCollectorItem,
  isWaitingForDependents,
  orphanFinalizer,
} from './graph.ts';

const name = 'garbage-collector-controller';
const recordEvent = eventRecorderFor(name);

export const garbageCollector: Component = {
  name,
  credential: controllerCredential('generic-garbage-collector'),
  watches: watchEverything(keysOf),
  reconcile,
};

// Queue keys have two forms: `item <resource> <namespace> <name>` for an existing object, and `gone <uid> <namespace>`
// for a deleted one.
const itemKey = (resource: string, namespace: string | undefined, itemName: string): string =>
  `item ${resource} ${namespace ?? ''} ${itemName}`;

function keysOf(change: ObjectChange, { client }: ComponentContext): string[] {
  const { object, old } = change;
  const { namespace, uid, ownerReferences } = object.metadata;
  const at = resourceOfKind(client, object);
  if (!at) return [];
  if (change.type === 'DELETED') return [`gone ${uid} ${namespace ?? ''}`, ...ownersKeys(client, object)];

  const sameOwners = old && deepEqual(ownerReferences, old.metadata.ownerReferences);
  const sameDeletionState =
    old &&
    old.metadata.deletionTimestamp === object.metadata.deletionTimestamp &&
    deepEqual(object.metadata.finalizers, old.metadata.finalizers);
  const isRelevant =
    (ownerReferences?.length && !sameOwners) || (object.metadata.deletionTimestamp && !sameDeletionState);
  const keys = isRelevant ? [itemKey(at.resource, namespace, object.metadata.name)] : [];
  return old && !sameOwners ? [...keys, ...ownersKeys(client, old)] : keys;
}

/** Returns the keys of an object's owners, which may be waiting for its deletion. */
const ownersKeys = (client: Client, object: KubeObject): string[] =>
  (object.metadata.ownerReferences ?? []).flatMap((ref) => {
    const at = resourceOfKind(client, ref);
    return at ? [itemKey(at.resource, at.namespaced ? object.metadata.namespace : undefined, ref.name)] : [];
  });

function reconcile(key: string, context: ComponentContext): RequeueAt {
  const [keyType, a = '', b = '', c = ''] = key.split(' ');
  const { client } = context;
  if (keyType === 'gone') {
    for (const dependent of untilThrottled(dependentsOf(client, a, b || undefined), context))
      processItem(dependent, context);
    return undefined;
  }
  const object = client.find(a, c, b || undefined);
  const at = object && resourceOfKind(client, object);
  if (at) processItem({ at, object }, context);
  return undefined;
}

function processItem(item: GarbageCollectorItem, context: ComponentContext): void {
  const { object } = item;
  if (object.metadata.deletionTimestamp) {
    if (hasFinalizer(object, orphanFinalizer)) orphanDependents(item, context);
    else if (hasFinalizer(object, foregroundFinalizer)) awaitDependents(item, context);
    return;
  }
  deleteIfUnowned(item, context);
}

/** Deletes an object that has no live owner. If it has one, only removes the references to the other owners. */
function deleteIfUnowned({ at, object }: GarbageCollectorItem, context: ComponentContext): void {
  const { client } = context;
  const refs = object.metadata.ownerReferences ?? [];
  if (refs.length === 0) return;

  for (const ref of refs) warnOnInvalidOwnerScope(object, ref, context);
  const states = refs.map((ref) => classifyOwner(client, object, ref));
  if (states.includes('solid')) {
    if (states.every((state) => state === 'solid')) return;
    setOwnerReferences(
      { at, object },
      refs.filter((_, i) => states[i] === 'solid'),
      client,
    );
    return;
  }

  const hasDependents = (): boolean =>
    dependentsOf(client, object.metadata.uid ?? '', object.metadata.namespace).length > 0;
  const choosePolicy = (): PropagationPolicy => {
    if (states.includes('waiting') && hasDependents()) return 'Foreground';
    if (hasFinalizer(object, orphanFinalizer)) return 'Orphan';
    return hasFinalizer(object, foregroundFinalizer) ? 'Foreground' : 'Background';
  };
  const policy: PropagationPolicy = choosePolicy();
  ignoreNotFound(() =>
    client.delete(at.resource, object.metadata.name, object.metadata.namespace, {
      propagationPolicy: policy,
      preconditions: { uid: object.metadata.uid ?? '' },
    }),
  );
}

/** Warns if a cluster-scoped object references a namespaced owner, which is invalid. */
function warnOnInvalidOwnerScope(object: KubeObject, ref: OwnerReference, context: ComponentContext): void {
  if (object.metadata.namespace || !resourceOfKind(context.client, ref)?.namespaced) return;
  const message = `ownerRef [${ref.apiVersion}/${ref.kind}, namespace: , name: ${ref.name}, uid: ${ref.uid}] does not exist in namespace ""`;
  recordEvent(object, 'Warning', 'OwnerRefInvalidNamespace', message, context);
}

/** Foreground deletion: keeps the owner until its blocking dependents are gone. */
function awaitDependents(owner: GarbageCollectorItem, context: ComponentContext): void {
  const { client } = context;
  const uid = owner.object.metadata.uid ?? '';
  const blocking = dependentsOf(client, uid, owner.object.metadata.namespace).filter(
    ({ object }) => findOwnerReference(object, uid)?.blockOwnerDeletion,
  );
  if (blocking.length === 0) {
    removeFinalizer(client, owner.at.resource, owner.object, foregroundFinalizer);
    return;
  }
  for (const dependent of untilThrottled(blocking, context))
    if (!isWaitingForDependents(dependent.object)) processItem(dependent, context);
}

function orphanDependents(owner: GarbageCollectorItem, { client, shouldYield }: ComponentContext): void {
  const uid = owner.object.metadata.uid ?? '';
  for (const dependent of dependentsOf(client, uid, owner.object.metadata.namespace)) {
    if (shouldYield?.()) return;
    setOwnerReferences(
      dependent,
      (dependent.object.metadata.ownerReferences ?? []).filter((ref) => ref.uid !== uid),
      client,
    );
  }
  removeFinalizer(client, owner.at.resource, owner.object, orphanFinalizer);
}

function setOwnerReferences(
  { at, object }: GarbageCollectorItem,
  refs: readonly OwnerReference[],
  client: Client,
): void {
  ignoreNotFound(() =>
    client.update(at.resource, object, (draft) => {
      if (refs.length > 0) draft.metadata.ownerReferences = [...refs];
      else delete draft.metadata.ownerReferences;
    }),
  );
}
