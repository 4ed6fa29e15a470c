// Handlers for create (POST) and update (PUT), which take a whole object in the body.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { badRequest, conflict, forbidden, notFound } from '../../apimachinery/status.ts';
import { formatForbiddenMessage } from '../authorization/index.ts';
import type { ApiHandlerResult, ResourceContext } from '../context.ts';
import { decodeObject, decodeUpdate } from '../decodeBody.ts';
import { registryHooksOf } from '../registry/index.ts';
import { storageKeyOf } from '../storage.ts';
import { checkWriteOptions } from '../writeOptions.ts';
import { toServed } from './read.ts';
import { createObject, ensureRequestNamespace, updateObject } from './write.ts';

export function handleCreate(context: ResourceContext): ApiHandlerResult {
  const { resource, info } = context;
  checkWriteOptions(context, 'CreateOptions');

  const object = decodeObject(context);
  ensureRequestNamespace(context, object);
  if (resource.namespaced && !info.namespace) throw badRequest('an empty namespace may not be set during creation');

  const { toResponse } = registryHooksOf(resource);
  if (toResponse) return { code: 201, body: toResponse(context, object) };

  return { code: 201, body: toServed(resource, createObject(context, object)) };
}

/**
 * If the body specifies a UID, it must match the stored object, so that a recreated object with the same name is not
 * updated.
 */
function checkUid({ resource, info }: ResourceContext, object: Json, old: KubeObject | undefined): void {
  const { uid } = object.metadata;
  const name = info.name as string;
  if (!uid || uid === old?.metadata.uid) return;
  const reason = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${old?.metadata.uid ?? ''}`;
  throw conflict(
    resource,
    name,
    `StorageError: invalid object, Code: 4, Key: ${storageKeyOf(resource, info.namespace, name)}, ResourceVersion: 0, AdditionalErrorMsg: ${reason}`,
  );
}

/** A few kinds allow PUT to create a missing object, if the user also has the create permission. */
function createOnUpdate(context: ResourceContext, object: Json): ApiHandlerResult {
  const { resource, info, server, user } = context;
  const name = info.name as string;
  if (!registryHooksOf(resource).createsOnUpdate || info.subresource) throw notFound(resource, name);
  const attributes = {
    user,
    verb: 'create',
    isResource: true,
    path: '',
    group: resource.group,
    resource: resource.resource,
    subresource: '',
    namespace: info.namespace,
    name,
  };
  if (!server.authorize(attributes).allowed) throw forbidden(resource, name, formatForbiddenMessage(attributes));
  return { code: 201, body: toServed(resource, createObject(context, object)) };
}

export function handleUpdate(context: ResourceContext): ApiHandlerResult {
  const { resource, info, server } = context;
  checkWriteOptions(context, 'UpdateOptions');

  const object = decodeUpdate(context);
  ensureRequestNamespace(context, object);

  const name = info.name as string;
  if (!object.metadata.name)
    throw badRequest(`the name of the object (${name} based on URL) was undeterminable: name must be provided`);
  if (object.metadata.name !== name)
    throw badRequest(`the name of the object (${object.metadata.name}) does not match the name on the URL (${name})`);

  const old = server.storage.get(resource, info.namespace, name);
  if (!old && !registryHooksOf(resource).createsOnUpdate) throw notFound(resource, name);

  checkUid(context, object, old);
  if (!old) return createOnUpdate(context, object);

  return { code: 200, body: toServed(resource, updateObject(context, object, old)) };
}
