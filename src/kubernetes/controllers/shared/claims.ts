// Shared helpers for PVCs, PersistentVolumes and StorageClasses.
import { parseTime } from '#lib/json.ts';
import { isDefaultStorageClass } from '../../apis/storage/storageclass/defaultClass.ts';
import type { StorageClass } from '../../apis/types.ts';
import type { Client } from '../../client/index.ts';

export * from '../../apis/core/persistentvolumeclaim/binding.ts';

/** Returns the default StorageClass, or the newest if several are marked as default. */
export function findDefaultStorageClass(client: Client): StorageClass | undefined {
  return client
    .list('storageclasses.storage.k8s.io')
    .filter(isDefaultStorageClass)
    .sort(
      (a, b) =>
        parseTime(b.metadata.creationTimestamp) - parseTime(a.metadata.creationTimestamp) ||
        (a.metadata.name < b.metadata.name ? -1 : 1),
    )[0];
}
