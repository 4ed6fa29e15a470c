// Types and helpers shared by all API objects: metadata, copying, comparison and keys.

import { deepCopy, type Json } from '#lib/json.ts';
import { compareText } from '#lib/strings.ts';

/** Mirrors k8s.io/apimachinery/pkg/apis/meta/v1.ObjectMeta. */
export interface ObjectMeta {
  name: string;
  generateName?: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  creationTimestamp?: string | null;
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  ownerReferences?: OwnerReference[];
  finalizers?: string[];
  managedFields?: Json[];
}

/** The metadata of an object that the API server has accepted, or of a static Pod that the kubelet has loaded. */
export interface StoredObjectMeta extends ObjectMeta {
  uid: string;
}

export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
  blockOwnerDeletion?: boolean;
}

/** Any API object. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
  [field: string]: Json;
}

/** Any API object that was read from the API server. */
export interface StoredObject extends KubeObject {
  metadata: StoredObjectMeta;
}

export interface KubeList<T extends KubeObject = KubeObject> {
  apiVersion: string;
  kind: string;
  metadata: { resourceVersion?: string; continue?: string; remainingItemCount?: number };
  items: T[];
}

/** Whether a response is a list. A custom resource can also have an `items` field, but unlike a list it has a UID. */
export const isObjectList = (response: Json): boolean =>
  Array.isArray(response?.items) && response.metadata?.uid === undefined;

/** Returns a mutable copy. It shares the managedFields, which are large and only ever replaced. */
export function copyMetadata<T extends ObjectMeta>(metadata: T): T {
  const copy = { ...metadata };
  for (const field in copy) if (field !== 'managedFields') copy[field] = deepCopy(copy[field]);
  return copy;
}

/** Returns a mutable copy of an object, except for its managedFields (see `copyMetadata`). */
export function copyObject<T extends KubeObject>(object: T): T {
  const copy: KubeObject = { ...object };
  for (const field in copy) copy[field] = field === 'metadata' ? copyMetadata(object.metadata) : deepCopy(copy[field]);
  return copy as T;
}

/** Most calls format one of a few recent seconds. */
const formattedSeconds = new Map<number, string>();
const maxFormattedSeconds = 500;

/** Formats a timestamp as metav1.Time: whole seconds, in UTC. */
export function formatTime(at: number): string {
  const second = Math.floor(at / 1000);
  let text = formattedSeconds.get(second);
  if (text === undefined) {
    if (formattedSeconds.size >= maxFormattedSeconds) formattedSeconds.clear();
    text = `${new Date(at).toISOString().slice(0, 19)}Z`;
    formattedSeconds.set(second, text);
  }
  return text;
}

/** Formats a timestamp as metav1.MicroTime. */
export const formatMicroTime = (at: number): string => `${new Date(at).toISOString().slice(0, 23)}000Z`;

/** Returns the owner reference of the object's controller, if any. */
export const controllerOf = (object: { metadata: ObjectMeta }): OwnerReference | undefined =>
  object.metadata.ownerReferences?.find((ref) => ref.controller);

/** Returns the key that reconcilers use for an object: `namespace/name`, or only the name if it is cluster-scoped. */
export const keyOf = (object: { metadata: ObjectMeta }): string =>
  object.metadata.namespace ? `${object.metadata.namespace}/${object.metadata.name}` : object.metadata.name;

/** Splits a key from `keyOf` into namespace and name. */
export function splitKey(key: string): { namespace: string | undefined; name: string } {
  const slash = key.indexOf('/');
  return slash < 0
    ? { namespace: undefined, name: key }
    : { namespace: key.slice(0, slash), name: key.slice(slash + 1) };
}

/** Builds an owner reference that marks `owner` as the controller. */
export const controllerReference = (owner: KubeObject): OwnerReference => ({
  apiVersion: owner.apiVersion,
  kind: owner.kind,
  name: owner.metadata.name,
  uid: owner.metadata.uid ?? '',
  controller: true,
  blockOwnerDeletion: true,
});

/** Returns the most recently created object. Ties are broken by name. */
export const findNewest = (objects: readonly KubeObject[]): KubeObject | undefined =>
  objects.toSorted(
    (a, b) =>
      compareText(b.metadata.creationTimestamp ?? '', a.metadata.creationTimestamp ?? '') ||
      compareText(a.metadata.name, b.metadata.name),
  )[0];
