// The admission plugin interface and the request that plugins receive.

import type { KubeObject } from '../../apimachinery/object.ts';
import type { ResourceDefinition } from '../../apis/resources.ts';
import type { BuiltInResources, ObjectOf, ResourceName } from '../../apis/types.ts';
import type { ResourceContext } from '../context.ts';

export type AdmissionOperation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';

/** `T` is the type of the request's object. Use `isRequestFor` to narrow it. */
export interface AdmissionRequest<T = KubeObject> {
  operation: AdmissionOperation;
  resource: ResourceDefinition;
  /** The resource name with its group: `pods`, `deployments.apps`. */
  resourceText: string;
  subresource: string;
  namespace: string | undefined;
  /** During mutation, this is the generateName prefix if the name has not been generated yet. */
  name: string;
  /** The new object. It is mutable in `mutate`, read-only in `validate`, and undefined on DELETE. */
  object: T;
  old: T | undefined;
  context: ResourceContext;
}

/** A plugin rejects a request by throwing an ApiError. */
export interface AdmissionPlugin {
  /** The name used in --enable-admission-plugins. */
  readonly name: string;
  /** The plugin runs only if it is explicitly enabled. */
  readonly offByDefault?: boolean;
  mutate?(request: AdmissionRequest): void;
  validate?(request: AdmissionRequest): void;
}

export const isWrite = ({ operation }: AdmissionRequest): boolean => operation === 'CREATE' || operation === 'UPDATE';

/**
 * Whether the request is for the resource or one of its subresources. The caller must check the subresource before it
 * reads `object`, because some subresources, such as `pods/binding`, take an object of another kind.
 */
export const isRequestFor = <R extends keyof BuiltInResources>(
  request: AdmissionRequest,
  resource: R,
): request is AdmissionRequest<BuiltInResources[R]> => request.resourceText === resource;

/** Returns read access to stored objects for an admission plugin. */
export const createAdmissionReader = ({ context }: AdmissionRequest) => ({
  find: <R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> | undefined => {
    const info = context.server.resourceNamed(resource);
    return info && (context.server.storage.get(info, namespace, name) as ObjectOf<R> | undefined);
  },
  list: <R extends string>(resource: ResourceName<R>, namespace?: string): ObjectOf<R>[] => {
    const info = context.server.resourceNamed(resource);
    return info ? (context.server.storage.list(info, namespace) as ObjectOf<R>[]) : [];
  },
});
