// The get handler: returns one stored object in the requested API version.

import type { KubeObject } from '../../apimachinery/object.ts';
import { notFound } from '../../apimachinery/status.ts';
import type { ResourceDefinition } from '../../apis/resources.ts';
import { type ApiHandlerResult, getQueryParam, type ResourceContext } from '../context.ts';
import { parseResourceVersion, tooLargeRevisionError } from '../listOptions.ts';
import { registryHooksOf } from '../registry/index.ts';

/** Converts a stored object to the served API version. */
export const toServed = (resource: ResourceDefinition, object: KubeObject): KubeObject =>
  resource.storedAs && resource.logic.fromStored ? resource.logic.fromStored(object) : object;

export function getObject(context: ResourceContext): KubeObject {
  const { resource, info, server } = context;
  const name = info.name as string;
  const { find } = registryHooksOf(resource);
  const object = find ? find(context, name) : server.storage.get(resource, info.namespace, name);
  if (!object) throw notFound(resource, name);
  return object;
}

export function handleGet(context: ResourceContext): ApiHandlerResult {
  const { revision } = context.server.storage.etcd;
  const requestedRevision = parseResourceVersion(context, getQueryParam(context, 'resourceVersion') ?? '', 'get');
  if (requestedRevision > revision) throw tooLargeRevisionError(requestedRevision, revision);
  return { code: 200, body: toServed(context.resource, getObject(context)) };
}
