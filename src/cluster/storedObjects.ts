// Lists a cluster's objects without a request, so it also works while the API server is down.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import type { Json } from '#lib/json.ts';
import type { ClusterState } from './state.ts';

/** The objects of these kinds, or all objects, as etcd has them. It parses every value, and skips the encrypted ones. */
export const listStoredObjects = ({ etcd }: ClusterState, ...kinds: string[]): KubeObject[] =>
  Object.values(etcd.keys).flatMap(({ value }: Json) =>
    value?.kind && value.metadata?.name && (kinds.length === 0 || kinds.includes(value.kind)) ? [value] : [],
  );

/** The objects of one resource as the API server decodes them. `*` stands for all custom resources. */
export function listServedObjects(server: ApiServer, resource: string): KubeObject[] {
  if (resource === '*')
    return server
      .resources()
      .flatMap((each) => (each.isCustom && !each.storedAs ? server.storage.list(each, undefined) : []));
  const info = server.resourceNamed(resource);
  return info ? server.storage.list(info, undefined) : [];
}
