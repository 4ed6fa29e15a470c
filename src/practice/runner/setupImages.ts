// Lists the images that a task's setup has named. An unknown one may be the task's fault, and gets no notice.
import type { ClusterState } from '#cluster/index.ts';
import type { Json } from '#lib/json.ts';

/** Reads etcd, because the API server may be down. */
export function listSetupImages({ etcd }: ClusterState): string[] {
  const images = Object.values(etcd.keys).flatMap(({ value }): string[] => {
    const object: Json = value;
    const spec = object?.kind === 'Pod' ? object.spec : (object?.spec?.jobTemplate ?? object)?.spec?.template?.spec;
    return [spec?.containers, spec?.initContainers].flat().flatMap((container) => container?.image ?? []);
  });
  return [...new Set(images)];
}
