// Adding and removing finalizers.
import type { KubeObject } from '../../apimachinery/object.ts';
import { ignoreNotFound } from '../../apimachinery/status.ts';
import type { Client } from '../../client/index.ts';
import { patchMetadata } from './owners.ts';

export const hasFinalizer = (object: KubeObject, finalizer: string): boolean =>
  object.metadata.finalizers?.includes(finalizer) ?? false;

export function addFinalizer(client: Client, resource: string, object: KubeObject, finalizer: string): void {
  ignoreNotFound(() =>
    client.update(resource, object, (draft) => {
      draft.metadata.finalizers = [...(draft.metadata.finalizers ?? []), finalizer];
    }),
  );
}

export function removeFinalizer(client: Client, resource: string, object: KubeObject, finalizer: string): void {
  ignoreNotFound(() => client.update(resource, object, (draft) => dropFinalizer(draft, finalizer)));
}

export function dropFinalizer({ metadata }: KubeObject, finalizer: string): void {
  const left = (metadata.finalizers ?? []).filter((f) => f !== finalizer);
  if (left.length > 0) metadata.finalizers = left;
  else delete metadata.finalizers;
}

/** Removes a finalizer with a patch, for objects that the controller may patch but not update. */
export function removeFinalizerByPatch(client: Client, resource: string, object: KubeObject, finalizer: string): void {
  ignoreNotFound(() =>
    patchMetadata(client, resource, object, (draft) => {
      draft.metadata.finalizers = (draft.metadata.finalizers ?? []).filter((f) => f !== finalizer);
    }),
  );
}
