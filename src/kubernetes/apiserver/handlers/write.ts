// The shared create and update path to etcd: admission, server-managed metadata, the kind's strategy and validation,
// generation, managed fields, and removal of objects whose last finalizer is gone.

import { deepCopy, deepEqual, type Json, withoutField } from '#lib/json.ts';
import { seededSuffix, seededUuid } from '#lib/sim/index.ts';
import { type FieldError, invalidValue } from '../../apimachinery/fieldErrors.ts';
import { copyMetadata, formatTime, type KubeObject } from '../../apimachinery/object.ts';
import { alreadyExists, badRequest, createApiError, invalid, objectModifiedError } from '../../apimachinery/status.ts';
import { applySchemaDefaults } from '../../apis/decode.ts';
import { dropDisabledFields } from '../../apis/featureGates.ts';
import type { StrategyContext, SubresourceStrategy } from '../../apis/kind.ts';
import type { ResourceDefinition } from '../../apis/resources.ts';
import { validateMetadata, validateMetadataUpdate } from '../../apis/validation/metadata.ts';
import { createAdmissionRequest, runMutatingAdmission, runValidatingAdmission } from '../admission/index.ts';
import type { ResourceContext } from '../context.ts';
import { recordFieldNotices } from '../fieldNotices.ts';
import { trackManagedFields } from '../managedFields.ts';
import { checkPodLimit } from '../podLimit.ts';
import { registryHooksOf } from '../registry/index.ts';

function strategyContext({ now, user }: ResourceContext): StrategyContext {
  const { name, groups, uid, extra } = user;
  return { now, user: name, groups, ...(uid ? { uid } : {}), ...(extra ? { extra } : {}) };
}

/** Whether the kind has a status that clients can write only through the status subresource. */
const hasStatus = (resource: ResourceDefinition): boolean => resource.subresources.has('status');

const leaseFor = (context: ResourceContext): number | undefined =>
  context.resource.prefix === '/registry/events/' && !context.dryRun
    ? context.server.storage.etcd.grant(context.server.options.flags().eventTTL, context.now)
    : undefined;

function throwIfInvalid(context: ResourceContext, object: Json, errors: readonly FieldError[]): void {
  if (errors.length > 0)
    throw invalid(
      { group: context.resource.group, resource: context.resource.kind },
      object.metadata.name ?? '',
      errors,
    );
}

/**
 * Generates the next name for a prefix. Each prefix has a separate counter, so its suffixes do not depend on other
 * objects.
 */
function generateName(context: ResourceContext, base: string): string {
  const { state, options, storage } = context.server;
  const counter = `${context.resource.resource}/${context.info.namespace ?? ''}/${base}`;
  for (let n = state.generated[counter] ?? 0; ; n++) {
    const name = `${base.slice(0, 58)}${seededSuffix(5, options.seed, counter, n)}`;
    if (storage.get(context.resource, context.info.namespace, name)) continue;
    if (!context.dryRun) state.generated[counter] = n + 1;
    return name;
  }
}

/** Sets the object's namespace from the request URL, and rejects an object that specifies a different one. */
export function ensureRequestNamespace({ resource, info }: ResourceContext, { metadata }: Json): void {
  if (!resource.namespaced) delete metadata.namespace;
  else if (!metadata.namespace) metadata.namespace = info.namespace;
  else if (metadata.namespace !== info.namespace)
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
}

/** Initializes the metadata of a new object, like rest.BeforeCreate. */
function initializeMetadata(context: ResourceContext, object: Json): void {
  const { metadata } = object;
  for (const field of ['deletionTimestamp', 'deletionGracePeriodSeconds', 'resourceVersion', 'selfLink', 'generation'])
    if (field in metadata) delete metadata[field];
  ensureRequestNamespace(context, object);
  if (!metadata.name && metadata.generateName) metadata.name = generateName(context, metadata.generateName);
  metadata.creationTimestamp = formatTime(context.now);
  metadata.uid = seededUuid(
    context.server.options.seed,
    context.resource.resource,
    metadata.namespace ?? '',
    metadata.name ?? '',
    context.server.storage.etcd.revision,
  );
}

/** Creates the object: runs admission and the kind's strategy and validation, then writes to etcd. */
export function createObject(context: ResourceContext, object: Json): KubeObject {
  const { resource, server } = context;
  const { logic } = resource;
  const hooks = registryHooksOf(resource);
  const hasResourceVersion = context.info.verb === 'create' && Number(object.metadata.resourceVersion ?? 0) !== 0;
  const request = createAdmissionRequest(context, 'CREATE', object, undefined);
  initializeMetadata(context, object);

  // Track managed fields before mutation, so that the client owns only the fields it sent.
  trackManagedFields(context, object, undefined);
  runMutatingAdmission(request);
  hooks.authorizeWrite?.(context, object, undefined);
  hooks.allocate?.(context, object, undefined);
  if (hasStatus(resource) && !resource.isCustom) {
    if (!hooks.keepsStatusOnCreate) object.status = {};
    object.status ??= {};
    applySchemaDefaults(object, resource.schema, resource.typeName);
  }

  if (logic.generation === 'spec') object.metadata.generation = 1;
  if (!resource.isCustom) dropDisabledFields(logic.resource, object, undefined, server.options.flags());
  logic.prepareForCreate?.(object, strategyContext(context));
  throwIfInvalid(context, object, [
    ...validateMetadata(object, {
      nameRule: logic.nameRule ?? 'dns1123subdomain',
      namespaced: resource.namespaced,
      bareFinalizers: logic.bareFinalizers,
    }),
    ...(logic.validate?.(object) ?? []),
  ]);

  for (const text of logic.warnings?.(object) ?? []) context.warn(text);
  checkPodLimit(context, object);
  runValidatingAdmission(createAdmissionRequest(context, 'CREATE', object, undefined));
  if (context.dryRun) return throwIfExists(context, object);
  if (hasResourceVersion) throw createApiError(500, '', 'resourceVersion should not be set on objects to be created');

  const created = server.storage.create(resource, toStored(resource, object), leaseFor(context));
  if (!created) throw alreadyExists(resource, object.metadata.name);

  recordFieldNotices(server.state, logic.resource, object);
  hooks.created?.(context, created);
  return created;
}

function throwIfExists(context: ResourceContext, object: Json): KubeObject {
  if (context.server.storage.get(context.resource, object.metadata.namespace, object.metadata.name))
    throw alreadyExists(context.resource, object.metadata.name);
  return object;
}

const toStored = (resource: ResourceDefinition, object: KubeObject): KubeObject =>
  resource.storedAs && resource.logic.toStored ? resource.logic.toStored(object) : object;

function setOrDelete(object: Json, field: string, value: Json): void {
  if (value !== undefined) object[field] = value;
  else if (field in object) delete object[field];
}

/**
 * Copies the metadata that an update cannot change from the stored object. A different UID or a client-set
 * deletionTimestamp is kept so that validation rejects it.
 */
function keepMetadata(object: Json, old: KubeObject): void {
  object.metadata.uid ||= old.metadata.uid;
  for (const field of [
    'creationTimestamp',
    'generation',
    'selfLink',
    ...(old.metadata.deletionTimestamp ? ['deletionTimestamp', 'deletionGracePeriodSeconds'] : []),
  ]) {
    const value = (old.metadata as Json)[field];
    setOrDelete(object.metadata, field, value);
  }
}

function checkPreconditions(context: ResourceContext, object: Json, old: KubeObject): void {
  const { resource } = context;
  // resourceVersion "0" matches any version.
  const resourceVersion = object.metadata.resourceVersion === '0' ? undefined : object.metadata.resourceVersion;
  if (resourceVersion && resourceVersion !== old.metadata.resourceVersion)
    throw objectModifiedError(resource, old.metadata.name);
  if (!resourceVersion && resource.logic.requiresResourceVersion) {
    // Upstream names the resource in this error, not the kind.
    throw invalid(resource, old.metadata.name, [
      invalidValue('metadata.resourceVersion', 0, 'must be specified for an update'),
    ]);
  }
}

/** Resets everything except status, labels and annotations to the stored values, which are shared and frozen. */
function keepAllButStatus(object: Json, old: KubeObject): void {
  for (const field of Object.keys(object)) if (!Object.hasOwn(old, field) && field !== 'status') delete object[field];
  for (const field of Object.keys(old)) if (field !== 'status' && field !== 'metadata') object[field] = old[field];
  const { name, namespace, labels, annotations, finalizers, ownerReferences, managedFields } = old.metadata;
  const kept = {
    name,
    namespace,
    labels: object.metadata.labels ?? labels,
    annotations: object.metadata.annotations ?? annotations,
    finalizers,
    ownerReferences,
    managedFields,
  };
  for (const [field, value] of Object.entries(kept)) {
    setOrDelete(object.metadata, field, value);
  }
}

/** Returns the desired state: the part of the object whose changes increment the generation. */
function desiredStateOf(resource: ResourceDefinition, object: KubeObject): Json {
  const { metadata: _, status, ...rest } = object;
  return hasStatus(resource) || status === undefined ? rest : { ...rest, status };
}

const subresourceStrategyOf = ({ resource, info }: ResourceContext): SubresourceStrategy | undefined =>
  resource.logic.parts?.[info.subresource];

/** Applies the kind's update strategy to `object`, in place. */
function prepareUpdate(context: ResourceContext, object: Json, old: KubeObject): void {
  const { resource, info } = context;
  const { logic } = resource;
  keepMetadata(object, old);
  if (info.subresource === 'status') {
    keepAllButStatus(object, old);
    logic.prepareForStatusUpdate?.(object, old, strategyContext(context));
    return;
  }
  if (hasStatus(resource) && info.subresource === '') {
    if (old.status === undefined) delete object.status;
    else object.status = deepCopy(old.status);
  }
  const part = subresourceStrategyOf(context);
  if (part) {
    object.metadata = {
      ...copyMetadata(old.metadata),
      ...(object.metadata.resourceVersion ? { resourceVersion: object.metadata.resourceVersion } : {}),
    };
    part.prepareForUpdate(object, old, strategyContext(context));
  } else if (info.subresource === '') {
    if (!resource.isCustom) dropDisabledFields(logic.resource, object, old, context.server.options.flags());
    logic.prepareForUpdate?.(object, old, strategyContext(context));
  }
}

/** Runs after mutating admission, so a change that admission reverted does not increment the generation. */
function updateGeneration({ resource, info }: ResourceContext, object: Json, old: KubeObject): void {
  if (
    resource.logic.generation !== 'spec' ||
    info.subresource === 'status' ||
    deepEqual(desiredStateOf(resource, object), desiredStateOf(resource, old))
  )
    return;
  object.metadata.generation = (old.metadata.generation ?? 0) + 1;
}

function validateUpdate(context: ResourceContext, object: Json, old: KubeObject): void {
  const { logic } = context.resource;
  const metadata = validateMetadataUpdate(object, old, { bareFinalizers: logic.bareFinalizers });
  if (context.info.subresource === 'status') {
    throwIfInvalid(context, object, [...metadata, ...(logic.validateStatusUpdate?.(object, old) ?? [])]);
    return;
  }
  const part = subresourceStrategyOf(context);
  if (part) {
    throwIfInvalid(context, object, [...metadata, ...part.validateUpdate(object, old)]);
    return;
  }
  const own = logic.validateUpdateOnly ? [] : (logic.validate?.(object) ?? []);
  throwIfInvalid(context, object, [...metadata, ...own, ...(logic.validateUpdate?.(object, old) ?? [])]);
}

/** Updates an object. `object` is the mutable new state, and `old` is the stored object. */
export function updateObject(context: ResourceContext, object: Json, old: KubeObject): KubeObject {
  const { resource, server } = context;
  const hooks = registryHooksOf(resource);
  checkPreconditions(context, object, old);
  prepareUpdate(context, object, old);
  trackManagedFields(context, object, old);
  if (!context.isAdmitted) runMutatingAdmission(createAdmissionRequest(context, 'UPDATE', object, old));
  updateGeneration(context, object, old);
  hooks.authorizeWrite?.(context, object, old);
  hooks.allocate?.(context, object, old);
  validateUpdate(context, object, old);
  for (const text of resource.logic.warnings?.(object, old) ?? []) context.warn(text);
  object.metadata = withoutField(object.metadata, 'resourceVersion');

  const unversioned = { ...old, metadata: withoutField(old.metadata, 'resourceVersion') };
  if (deepEqual(object, unversioned) && !server.storage.isStale(resource, old)) return old;

  if (!context.isAdmitted) runValidatingAdmission(createAdmissionRequest(context, 'UPDATE', object, old));
  if (context.dryRun)
    return { ...object, metadata: { ...object.metadata, resourceVersion: old.metadata.resourceVersion } };
  if (isReadyForRemoval(object)) {
    server.storage.delete(resource, old);
    hooks.deleted?.(context, old);
    return { ...object, metadata: { ...object.metadata, resourceVersion: old.metadata.resourceVersion } };
  }

  recordFieldNotices(server.state, resource.logic.resource, object);
  return server.storage.replace(resource, toStored(resource, object), old, leaseFor(context));
}

/** Whether a terminating object can be removed: it has no finalizers and no remaining grace period. */
function isReadyForRemoval(object: KubeObject): boolean {
  const { deletionTimestamp, finalizers, deletionGracePeriodSeconds } = object.metadata;
  return (
    deletionTimestamp !== undefined &&
    !finalizers?.length &&
    !deletionGracePeriodSeconds &&
    !object.spec?.finalizers?.length
  );
}
