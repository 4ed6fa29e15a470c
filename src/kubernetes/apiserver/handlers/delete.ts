// Delete handlers. An object is removed immediately, after a grace period, or once its last finalizer is gone. The
// propagation policy determines how dependents are handled.
import { getOwn, type Json } from '#lib/json.ts';
import { copyObject, formatTime, type KubeObject } from '../../apimachinery/object.ts';
import { conflict, notFound } from '../../apimachinery/status.ts';
import { createAdmissionRequest, runValidatingAdmission } from '../admission/index.ts';
import type { ApiHandlerResult, ResourceContext } from '../context.ts';
import { parseListOptions } from '../listOptions.ts';
import { registryHooksOf } from '../registry/index.ts';
import { buildSelectionPredicate } from '../selectors.ts';
import { deleteOptionsOf, type ParsedDeleteOptions } from '../writeOptions.ts';

/** The finalizers that make the garbage collector handle dependents before the object is removed. */
const policyFinalizers: Readonly<Record<string, string>> = { Orphan: 'orphan', Foreground: 'foregroundDeletion' };

/** Sets the finalizer for the requested propagation policy. If no policy is specified, the finalizers are unchanged. */
function withPolicy(
  finalizers: readonly string[],
  { propagationPolicy, orphanDependents }: ParsedDeleteOptions,
): string[] {
  const policy = orphanDependents === undefined ? propagationPolicy : orphanDependents ? 'Orphan' : 'Background';
  if (!policy) return [...finalizers];
  const others = finalizers.filter((f) => !Object.values(policyFinalizers).includes(f));
  const added = getOwn(policyFinalizers, policy);
  return added ? [...others, added] : others;
}

function checkPreconditions({ resource }: ResourceContext, object: KubeObject, options: ParsedDeleteOptions): void {
  const { uid, resourceVersion } = options.preconditions ?? {};
  const { name, uid: ownUid, resourceVersion: ownVersion } = object.metadata;
  // As upstream, the error names the kind instead of the resource.
  const preconditionConflict = (reason: string) =>
    conflict({ group: resource.group, resource: resource.kind }, name, reason);
  if (uid && uid !== ownUid)
    throw preconditionConflict(
      `the UID in the precondition (${uid}) does not match the UID in record (${ownUid}). The object might have been deleted and then recreated`,
    );
  if (resourceVersion && resourceVersion !== ownVersion)
    throw preconditionConflict(
      `the ResourceVersion in the precondition (${resourceVersion}) does not match the ResourceVersion in record (${ownVersion}). The object might have been modified`,
    );
}

/** Returns the grace period in seconds. A second deletion can only shorten it. */
function getGracePeriodSeconds(context: ResourceContext, object: KubeObject, options: ParsedDeleteOptions): number {
  const own = context.resource.logic.graceSeconds?.(object) ?? 0;
  if (own === 0) return 0;
  return Math.max(0, options.gracePeriodSeconds ?? own);
}

function hasFinalizers(object: Json): boolean {
  return object.metadata.finalizers?.length > 0 || object.spec?.finalizers?.length > 0;
}

/** Deletes an object. Returns the object marked for deletion, or undefined if it was removed immediately. */
export function deleteObject(
  requestContext: ResourceContext,
  object: KubeObject,
  options: ParsedDeleteOptions,
): KubeObject | undefined {
  const { resource, server } = requestContext;
  const context = options.dryRun?.includes('All') ? { ...requestContext, dryRun: true } : requestContext;
  checkPreconditions(context, object, options);
  runValidatingAdmission(createAdmissionRequest(context, 'DELETE', undefined, object));

  const grace = getGracePeriodSeconds(context, object, options);
  const draft: Json = copyObject(object);
  const finalizers = [
    ...new Set([
      ...withPolicy(object.metadata.finalizers ?? [], options),
      ...(object.metadata.deletionTimestamp ? [] : (registryHooksOf(resource).deletionFinalizers ?? [])),
    ]),
  ];
  if (finalizers.length > 0) draft.metadata.finalizers = finalizers;
  else delete draft.metadata.finalizers;
  if (grace === 0 && !hasFinalizers(draft)) {
    if (!context.dryRun) {
      server.storage.delete(resource, object);
      registryHooksOf(resource).deleted?.(context, object);
    }
    return undefined;
  }

  markDeleted(context, draft, object, grace);
  if (context.dryRun) return draft;

  delete draft.metadata.resourceVersion;
  const { resourceVersion: _, ...before } = object.metadata;
  if (JSON.stringify(draft) === JSON.stringify({ ...object, metadata: before })) return object;

  return server.storage.replace(resource, draft, object);
}

function markDeleted(context: ResourceContext, draft: Json, old: KubeObject, grace: number): void {
  const { metadata } = draft;
  const before = old.metadata.deletionGracePeriodSeconds;
  if (!old.metadata.deletionTimestamp) {
    metadata.deletionTimestamp = formatTime(context.now + grace * 1000);
    metadata.deletionGracePeriodSeconds = grace;
    if (metadata.generation) metadata.generation++;
    registryHooksOf(context.resource).deleting?.(draft, context.now);
  } else if (before !== undefined && grace < before) {
    metadata.deletionTimestamp = formatTime(Date.parse(old.metadata.deletionTimestamp) - (before - grace) * 1000);
    metadata.deletionGracePeriodSeconds = grace;
  }
}

export function handleDelete(context: ResourceContext): ApiHandlerResult {
  const { resource, info, server } = context;
  const name = info.name as string;
  const options = deleteOptionsOf(context);
  const object = server.storage.get(resource, info.namespace, name);
  if (!object) throw notFound(resource, name);

  const left = deleteObject(context, object, options);
  if (left) return { code: 200, body: left };

  const details = {
    name,
    ...(resource.group ? { group: resource.group } : {}),
    kind: resource.resource,
    uid: object.metadata.uid,
  };
  if (registryHooksOf(resource).returnsDeletedObject) return { code: 200, body: object };

  return { code: 200, body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', details } };
}

export function handleDeleteCollection(context: ResourceContext): ApiHandlerResult {
  const { resource, info, server } = context;
  const options = deleteOptionsOf(context);
  const { limit } = parseListOptions(context);
  const matches = buildSelectionPredicate(context);
  const items = server.storage
    .list(resource, info.namespace)
    .filter(matches)
    .slice(0, limit > 0 ? limit : undefined);
  for (const object of items)
    deleteObject(
      { ...context, info: { ...info, name: object.metadata.name, namespace: object.metadata.namespace } },
      object,
      options,
    );
  return {
    code: 200,
    body: {
      apiVersion: resource.group ? `${resource.group}/${resource.version}` : resource.version,
      kind: `${resource.kind}List`,
      metadata: { resourceVersion: String(server.storage.etcd.revision) },
      items,
    },
  };
}
