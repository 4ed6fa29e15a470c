// Controller owner references: adopting and releasing objects by selector, and mapping changes of owned objects to
// their owners' keys.
import { deepCopy } from '#lib/json.ts';
import {
  controllerOf,
  controllerReference,
  type KubeObject,
  keyOf,
  type OwnerReference,
} from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { ObjectOf, ResourceName } from '../../apis/types.ts';
import type { Client, ComponentContext, ObjectChange } from '../../client/index.ts';

export const isControlledBy = (object: KubeObject, owner: KubeObject): boolean =>
  controllerOf(object)?.uid === owner.metadata.uid;

type Labels = Record<string, string> | undefined;

/** A kind of owner that controls other objects by selector. */
export interface OwnerKind<R extends string> {
  resource: ResourceName<R>;
  apiVersion: string;
  kind: string;
  /** Whether the owner's selector matches these labels. */
  selects?(owner: ObjectOf<R>, labels: Labels): boolean;
}

/**
 * Returns a watch handler that enqueues an object's current and previous controller or, for an orphan, every owner that
 * could adopt it.
 */
export function keysOfOwners<R extends string>(
  of: OwnerKind<R>,
): (change: ObjectChange, context: ComponentContext) => Iterable<string> {
  return (change, { client }) => {
    const keys = new Set<string>();
    const { object, old } = change;
    for (const each of old ? [object, old] : [object]) {
      const ref = controllerOf(each);
      if (ref?.kind === of.kind && ref.apiVersion === of.apiVersion)
        keys.add(keyOf({ metadata: { ...each.metadata, name: ref.name } }));
    }
    if (of.selects && change.type !== 'DELETED' && !controllerOf(object)) {
      for (const owner of client.list<R>(of.resource, { namespace: object.metadata.namespace }))
        if (of.selects(owner, object.metadata.labels)) keys.add(keyOf(owner));
    }
    return keys;
  };
}

/**
 * Sets owner references, applying `edit` in the same write. Uses a patch because controllers may patch Pods but not
 * update them.
 */
function setReferences<T extends KubeObject>(
  client: Client,
  resource: string,
  object: T,
  references: OwnerReference[],
  edit?: (draft: T) => void,
): T {
  return patchMetadata(client, resource, object, (draft) => {
    draft.metadata.ownerReferences = references;
    edit?.(draft);
  });
}

/** Patches owner references and finalizers. A list that becomes empty is removed. */
export function patchMetadata<T extends KubeObject>(
  client: Client,
  resource: string,
  object: T,
  edit: (draft: T) => void,
): T {
  const draft = deepCopy(object);
  edit(draft);
  const { uid, resourceVersion, name, namespace } = object.metadata;
  const listed = <Item>(list: readonly Item[] | undefined): readonly Item[] | null =>
    list && list.length > 0 ? list : null;
  const metadata = {
    uid,
    resourceVersion,
    ownerReferences: listed(draft.metadata.ownerReferences),
    finalizers: listed(draft.metadata.finalizers),
  };
  return client.patch(resource, name, namespace, { metadata }, { type: 'merge' }) as T;
}

export interface ClaimObjectsOptions<T extends KubeObject> {
  resource: string;
  owner: KubeObject;
  matches(labels: Labels): boolean;
  releasing?(draft: T): void;
  /** Additional condition that a matching orphan must meet to be adopted. */
  adoptable?(object: T): boolean;
}

/**
 * Adopts matching orphans, releases objects that no longer match, and returns the candidates that the owner then
 * controls.
 */
export function claimObjects<T extends KubeObject>(
  client: Client,
  candidates: readonly T[],
  { resource, owner, matches, releasing, adoptable }: ClaimObjectsOptions<T>,
): T[] {
  const claimed: T[] = [];
  for (const object of candidates) {
    const ref = controllerOf(object);
    const fits = matches(object.metadata.labels);
    if (ref) {
      if (ref.uid !== owner.metadata.uid) continue;
      if (fits) claimed.push(object);
      else if (!owner.metadata.deletionTimestamp) {
        const others = (object.metadata.ownerReferences ?? []).filter((r) => r.uid !== owner.metadata.uid);
        ignoreNotFound(() => setReferences(client, resource, object, others, releasing));
      }
      continue;
    }
    if (owner.metadata.deletionTimestamp || !fits || object.metadata.deletionTimestamp) continue;
    if (adoptable && !adoptable(object)) continue;
    const adopted = ignoreNotFound(() =>
      setReferences(client, resource, object, [...(object.metadata.ownerReferences ?? []), controllerReference(owner)]),
    );
    if (adopted) claimed.push(adopted);
  }
  return claimed;
}
