// Lists the objects that a comparison of sets covers: all objects of a simulated cluster, but only the lab's own
// objects on a real one, where other people work too.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isNotFound } from '#kubernetes/apimachinery/status.ts';
import { findBuiltInByName } from '#kubernetes/apis/resources.ts';
import type { ObjectOf, ResourceName } from '#kubernetes/apis/types.ts';
import type { LabCluster } from '../labCluster.ts';

/** Returns undefined on a simulated cluster, where every namespace belongs to the lab. */
export const listOwnNamespaces = (world: LabCluster): string[] | undefined =>
  world.ownObjects?.().flatMap(({ resource, name }) => (resource === 'namespaces' ? [name] : []));

/** Lists a resource that may not be served. */
export function listIfAvailable<R extends string>(
  world: LabCluster,
  resource: ResourceName<R>,
  namespace?: string,
): ObjectOf<R>[] {
  try {
    return world.client.list<R>(resource, { namespace });
  } catch (error) {
    if (isNotFound(error)) return [];
    throw error;
  }
}

/** Lists a namespaced resource in the lab's namespaces. */
export const listInOwnNamespaces = <R extends string>(world: LabCluster, resource: ResourceName<R>): ObjectOf<R>[] =>
  (listOwnNamespaces(world) ?? [undefined]).flatMap((namespace) => listIfAvailable<R>(world, resource, namespace));

/** Lists the lab's objects of any resource, in one namespace or in all. */
export function listOwnObjects(world: LabCluster, resource: string, namespace?: string): KubeObject[] {
  const own = world.ownObjects?.();
  if (!own) return listIfAvailable(world, resource, namespace);
  if (findBuiltInByName(resource)?.namespaced === false)
    return own.flatMap((ref) => (ref.resource === resource && world.client.find(resource, ref.name)) || []);
  return (listOwnNamespaces(world) ?? [])
    .filter((name) => name === (namespace ?? name))
    .flatMap((name) => listIfAvailable(world, resource, name))
    .filter(({ metadata }) => metadata.namespace !== undefined);
}
