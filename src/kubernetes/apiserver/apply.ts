// Server-side apply: a manager owns the fields that it applies, and changing another manager's fields is a conflict
// unless the apply is forced.

import { byCodePoint } from '#lib/go/goFormat.ts';
import { deepCopy, deepEqual, isObject, type Json } from '#lib/json.ts';
import type { FieldErrorCause } from '../apimachinery/fieldErrors.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { badRequest, conflict, createApiError, notFound } from '../apimachinery/status.ts';
import { type OpenApiSchema, resolveSchemaRef } from '../apis/schema.ts';
import type { ApiHandlerResult, ParsedManagedFields, ResourceContext } from './context.ts';
import { applyResourceDefaults, decodeAs } from './decodeBody.ts';
import {
  changedFields,
  type FieldSet,
  findExclusiveFields,
  formatFieldSetPaths,
  intersectFieldSets,
  isAtomic,
  listItemPathElement,
  ownedChildren,
  subtractFieldSet,
  toFieldSet,
  unionFieldSets,
} from './fieldSets.ts';
import { createObject, ensureRequestNamespace, updateObject } from './handlers/write.ts';
import { fieldsOfLastApplied, isKubectlFieldManager, updateLastAppliedAnnotation } from './lastApplied.ts';
import { createManagedFieldsEntry, isRequestManagerEntry, pickOwnableFields } from './managedFields.ts';
import { mergeTyped } from './mergeTyped.ts';
import { queryFlag } from './route.ts';
import { validateTypedPatch } from './typedPatch.ts';

/** Returns the value without the fields in `set`. */
function removeFields(value: Json, set: FieldSet, schema: OpenApiSchema): Json {
  if (isAtomic(value, schema)) return value;
  const type = resolveSchemaRef(schema).schema;
  const keep = (name: string, child: Json, childSchema: OpenApiSchema): Json => {
    const part = set[name];
    if (!part) return child;
    if (Object.keys(part).length === 0) return undefined;
    const rest = removeFields(child, part, childSchema);
    return Object.keys(rest).length > 0 ? rest : undefined;
  };
  if (Array.isArray(value))
    return value.flatMap(
      (item: Json) => keep(listItemPathElement(item, schema) as string, item, type.items ?? {}) ?? [],
    );
  const out: Record<string, Json> = {};
  for (const [name, child, childSchema] of ownedChildren(value, schema)) {
    const kept = keep(name, child, childSchema);
    if (kept !== undefined) out[name.slice(2)] = kept;
  }
  return out;
}

interface Conflict {
  entry: ParsedManagedFields;
  fields: FieldSet;
}

/** Finds the applied fields whose values differ from the live object, grouped by the other managers that own them. */
function findConflicts(
  context: ResourceContext,
  live: Json,
  applied: Json,
  entries: readonly ParsedManagedFields[],
): Conflict[] {
  const changed = findDifferingFields(applied, live, context.resource.schema);
  if (!changed) return [];
  return entries
    .filter((entry) => !isRequestManagerEntry(context, entry, 'Apply'))
    .flatMap((entry) => {
      const fields = intersectFieldSets(entry.fieldsV1, changed);
      return fields ? [{ entry, fields }] : [];
    });
}

/** Returns the leaves of `applied` that exist in `live` with a different value. */
function findDifferingFields(applied: Json, live: Json, schema: OpenApiSchema): FieldSet | undefined {
  if (live === undefined || deepEqual(applied, live)) return undefined;
  if (isAtomic(applied, schema)) return {};
  const before = new Map<string, Json>();
  for (const [name, child] of ownedChildren(live, schema)) before.set(name, child);
  const set: FieldSet = {};
  for (const [name, child, childSchema] of ownedChildren(applied, schema)) {
    const different = findDifferingFields(child, before.get(name), childSchema);
    if (different) set[name] = different;
  }
  return Object.keys(set).length > 0 ? set : undefined;
}

const formatManager = ({ manager, operation, apiVersion, subresource }: ParsedManagedFields): string =>
  `${JSON.stringify(manager)}${subresource ? ` with subresource ${JSON.stringify(subresource)}` : ''}${operation === 'Update' ? ` using ${apiVersion}` : ''}`;

function throwApplyConflict(conflicts: readonly Conflict[]): never {
  const all = conflicts
    .map(({ entry, fields }) => ({ manager: formatManager(entry), paths: formatFieldSetPaths(fields) }))
    .sort((a, b) => byCodePoint(a.manager, b.manager));
  const count = all.reduce((n, { paths }) => n + paths.length, 0);
  const causes: FieldErrorCause[] = all.flatMap(({ manager, paths }) =>
    paths.map((field) => ({ reason: 'FieldManagerConflict', message: `conflict with ${manager}`, field })),
  );
  const text =
    count === 1
      ? `conflict with ${all[0]?.manager}: ${all[0]?.paths[0]}`
      : all
          .map(({ manager, paths }) => `conflicts with ${manager}:\n${paths.map((p) => `- ${p}`).join('\n')}`)
          .join('\n');
  throw createApiError(409, 'Conflict', `Apply failed with ${count} conflict${count === 1 ? '' : 's'}: ${text}`, {
    causes,
  });
}

/**
 * Returns managedFields after the apply: the applier owns the applied fields, and other managers lose the conflicting
 * ones.
 */
function managersAfter(
  context: ResourceContext,
  entries: readonly ParsedManagedFields[],
  fields: FieldSet,
  conflicts: readonly Conflict[],
): ParsedManagedFields[] {
  const removed = new Map(conflicts.map(({ entry, fields: lost }) => [entry, lost]));
  const own = entries.find((entry) => isRequestManagerEntry(context, entry, 'Apply'));
  const ownEntry = own && deepEqual(own.fieldsV1, fields) ? own : createManagedFieldsEntry(context, 'Apply', fields);
  const others = entries.flatMap((entry) => {
    if (entry === own) return [];
    const rest = subtractFieldSet(entry.fieldsV1, removed.get(entry));
    return rest ? [{ ...entry, fieldsV1: rest }] : [];
  });
  return Object.keys(fields).length > 0 ? [...others, ownEntry] : others;
}

/**
 * Returns the fields to prune: those that the manager applied before, no longer applies, and that no other manager
 * owns.
 */
function findFieldsToPrune(
  context: ResourceContext,
  entries: readonly ParsedManagedFields[],
  fields: FieldSet,
): FieldSet | undefined {
  const own = entries.find((entry) => isRequestManagerEntry(context, entry, 'Apply'));
  if (!own) return undefined;
  // Every configuration has metadata.name. Keeping it prevents all of metadata from being pruned along with the last
  // label.
  const kept = entries
    .filter((entry) => entry !== own)
    .reduce(
      (set, entry) => unionFieldSets(set, entry.fieldsV1),
      unionFieldSets(fields, { 'f:metadata': { 'f:name': {} } }),
    );
  return findExclusiveFields(own.fieldsV1, kept, context.resource.schema);
}

/**
 * Returns the existing managedFields. If there are none, all fields are attributed to the manager `before-first-apply`.
 */
function entriesBefore(context: ResourceContext, live: KubeObject): ParsedManagedFields[] {
  const { schema, subresources } = context.resource;
  const recorded: ParsedManagedFields[] = structuredClone(live.metadata.managedFields ?? []);
  if (recorded.length > 0) return recorded;
  const fields = changedFields(
    pickOwnableFields(live, context.info.subresource, subresources.has('status')),
    {},
    schema,
  );
  return fields ? [{ ...createManagedFieldsEntry(context, 'Update', fields), manager: 'before-first-apply' }] : [];
}

/**
 * Filters conflicts for kubectl's upgrade from client-side apply: fields that still match the last-applied annotation
 * do not conflict.
 */
function excludeLastAppliedConflicts(
  context: ResourceContext,
  live: KubeObject,
  conflicts: readonly Conflict[],
): readonly Conflict[] {
  const allowed =
    conflicts.length > 0 && isKubectlFieldManager(context)
      ? fieldsOfLastApplied(live, context.resource.schema)
      : undefined;
  if (!allowed) return conflicts;
  return conflicts.flatMap(({ entry, fields }) => {
    const rest = subtractFieldSet(fields, allowed);
    return rest ? [{ entry, fields: rest }] : [];
  });
}

function applyTo(context: ResourceContext, live: KubeObject, config: Json): KubeObject {
  const { schema } = context.resource;
  const entries = entriesBefore(context, live);
  const applied = pickOwnableFields(config, context.info.subresource, context.resource.subresources.has('status'));
  const fields = toFieldSet(applied, schema);
  const conflicts = findConflicts(context, live, applied, entries);
  const refused = queryFlag(context.request, 'force') ? [] : excludeLastAppliedConflicts(context, live, conflicts);
  if (refused.length > 0) throwApplyConflict(refused);

  const removed = findFieldsToPrune(context, entries, fields);
  const merged = mergeTyped(live, applied, schema);
  const draft = deepCopy(
    removed ? { ...removeFields(merged, removed, schema), apiVersion: live.apiVersion, kind: live.kind } : merged,
  );
  draft.metadata = { ...draft.metadata, name: live.metadata.name };
  ensureRequestNamespace(context, draft);
  if (config.metadata.resourceVersion) draft.metadata.resourceVersion = config.metadata.resourceVersion;
  if (isKubectlFieldManager(context)) updateLastAppliedAnnotation(draft, context.request.body);
  applyResourceDefaults(context, draft);
  return updateObject({ ...context, applied: managersAfter(context, entries, fields, conflicts) }, draft, live);
}

/** Rejects a body that does not match the schema, regardless of how the client wants unknown fields to be handled. */
function checkType({ resource, info, request: { body } }: ResourceContext): void {
  const typeError = isObject(body) ? validateTypedPatch(body, resource.schema) : undefined;
  if (!typeError) return;
  const { group, version, kind } = resource;
  const objectKey = `${body.metadata?.namespace ?? ''}/${info.name}`;
  throw createApiError(
    500,
    '',
    `failed to create typed patch object (${objectKey}; ${group}/${version}, Kind=${kind}): ${typeError}`,
  );
}

/** Applies the configuration in the request body: creates the object or merges into the existing one. */
export function handleServerSideApply(context: ResourceContext): ApiHandlerResult {
  const { resource, info, server, request } = context;
  // A value that is not a string counts as missing.
  const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
  const apiVersion = textOf(request.body?.apiVersion);
  const kind = textOf(request.body?.kind);
  if (!apiVersion || !kind)
    throw badRequest(`invalid object type: ${['', ...apiVersion.split('/')].slice(-2).join('/')}, Kind=${kind}`);

  checkType(context);
  const config = decodeAs(context, deepCopy(request.body), resource);
  if (config.metadata.managedFields?.length) throw badRequest('metadata.managedFields must be nil');

  config.metadata.name ??= info.name;
  if (config.metadata.name !== info.name)
    throw badRequest(
      `the name of the object (${config.metadata.name}) does not match the name on the URL (${info.name})`,
    );

  const live = server.storage.get(resource, info.namespace, info.name as string);
  if (live) return { code: 200, body: applyTo(context, live, config) };
  if (info.subresource) throw notFound(resource, config.metadata.name);
  if (config.metadata.uid)
    throw conflict(
      resource,
      config.metadata.name,
      `uid mismatch: the provided object specified uid ${config.metadata.uid}, and no existing object was found`,
    );

  const hasStatus = resource.subresources.has('status');
  const entry = createManagedFieldsEntry(
    context,
    'Apply',
    toFieldSet(pickOwnableFields(config, info.subresource, hasStatus), resource.schema),
  );
  const draft = deepCopy(config);
  applyResourceDefaults(context, draft);
  return { code: 201, body: createObject({ ...context, applied: [entry] }, draft) };
}
