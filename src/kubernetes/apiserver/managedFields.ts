// Tracks field ownership in metadata.managedFields.

import { byCodePoint } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { formatTime, type KubeObject } from '../apimachinery/object.ts';
import { formatGroupVersion } from '../apis/resources.ts';
import { referenceTo } from '../apis/schema.ts';
import { getFieldManager, type ParsedManagedFields, type ResourceContext } from './context.ts';
import {
  changedFields,
  type FieldSet,
  filterExistingFields,
  sortFieldSet,
  subtractFieldSet,
  unionFieldSets,
} from './fieldSets.ts';

/** Metadata fields that the server sets and that have no manager. */
const serverManagedMetadata = new Set([
  'name',
  'namespace',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'managedFields',
  'selfLink',
]);

const separateFields = new Set(['apiVersion', 'kind', 'metadata', 'status']);

/** Returns the part of the object that a write to this subresource can own. */
export function pickOwnableFields(object: Json, subresource: string, hasStatus: boolean): Json {
  const { metadata, status } = object;
  const picked: Json = {};
  if (subresource !== 'status')
    for (const field in object) if (!separateFields.has(field)) picked[field] = object[field];
  if (subresource === 'status' || (!hasStatus && status !== undefined)) picked.status = status;
  for (const field in metadata) {
    if (serverManagedMetadata.has(field)) continue;
    picked.metadata ??= {};
    picked.metadata[field] = metadata[field];
  }
  return picked;
}

/** Returns the subresource through which the object was written. */
const writtenSubresource = ({ writtenThrough, info }: ResourceContext): string => writtenThrough ?? info.subresource;

export const createManagedFieldsEntry = (
  context: ResourceContext,
  operation: 'Apply' | 'Update',
  fieldsV1: FieldSet,
): ParsedManagedFields => ({
  manager: getFieldManager(context),
  operation,
  apiVersion: formatGroupVersion(context.resource),
  ...(writtenSubresource(context) === 'scale' ? {} : { time: formatTime(context.now) }),
  fieldsType: 'FieldsV1',
  fieldsV1: sortFieldSet(fieldsV1),
  ...(writtenSubresource(context) ? { subresource: writtenSubresource(context) } : {}),
});

export function isRequestManagerEntry(
  context: ResourceContext,
  entry: ParsedManagedFields,
  operation: 'Apply' | 'Update',
): boolean {
  const sameVersion = operation === 'Apply' || entry.apiVersion === formatGroupVersion(context.resource);
  return (
    entry.manager === getFieldManager(context) &&
    entry.operation === operation &&
    (entry.subresource ?? '') === writtenSubresource(context) &&
    sameVersion
  );
}

/**
 * Sorts Apply before Update, then by time, then by manager name, comparing bytewise (upstream:
 * sortEncodedManagedFields).
 */
function compareEntries(a: ParsedManagedFields, b: ParsedManagedFields): number {
  const by = (field: 'operation' | 'time' | 'manager' | 'apiVersion' | 'subresource'): number =>
    byCodePoint(a[field] ?? '', b[field] ?? '');
  return by('operation') || by('time') || by('manager') || by('apiVersion') || by('subresource');
}

function setManagedFields(object: Json, entries: readonly ParsedManagedFields[]): void {
  if (entries.length > 0) object.metadata.managedFields = [...entries].sort(compareEntries);
  else delete object.metadata.managedFields;
}

/** The maximum number of Update entries per object. Beyond it, the oldest are merged into `ancient-changes`. */
const maxUpdateManagers = 10;

function capUpdateManagers(entries: readonly ParsedManagedFields[]): ParsedManagedFields[] {
  if (entries.length <= maxUpdateManagers) return [...entries];
  const updaters = entries.filter(({ operation }) => operation === 'Update').sort(compareEntries);
  if (updaters.length <= maxUpdateManagers) return [...entries];
  const old = updaters.slice(0, updaters.length - maxUpdateManagers + 1);
  const byVersion = new Map<string, ParsedManagedFields>();
  for (const entry of old) {
    const { subresource: _, ...known } = byVersion.get(entry.apiVersion) ?? entry;
    byVersion.set(entry.apiVersion, {
      ...known,
      manager: 'ancient-changes',
      ...(entry.time === undefined ? {} : { time: entry.time }),
      fieldsV1: unionFieldSets(known.fieldsV1, entry.fieldsV1),
    });
  }
  return [...entries.filter((entry) => !old.includes(entry)), ...byVersion.values()];
}

const isEntry = (entry: Json): boolean =>
  ['Apply', 'Update'].includes(entry?.operation) &&
  typeof entry.manager === 'string' &&
  typeof entry.apiVersion === 'string' &&
  entry.fieldsType === 'FieldsV1' &&
  entry.fieldsV1 !== null &&
  typeof entry.fieldsV1 === 'object';

/**
 * Returns the entries to start from: those that the client sent if they are valid, otherwise the stored ones. A single
 * empty entry clears all entries.
 */
function entriesBefore(object: Json, old: KubeObject | undefined): readonly ParsedManagedFields[] {
  const given: Json[] = object.metadata.managedFields ?? [];
  if (given.length === 1 && Object.keys(given[0] ?? {}).length === 0) return [];
  return old && (given.length === 0 || !given.every(isEntry))
    ? (old.metadata.managedFields ?? [])
    : given.filter(isEntry);
}

/**
 * Records in the object's managedFields which fields this write changed, and by which manager. Server-side apply has
 * already computed its entries.
 */
export function trackManagedFields(context: ResourceContext, object: Json, old: KubeObject | undefined): void {
  if (context.applied) {
    setManagedFields(object, context.applied);
    return;
  }

  const before = entriesBefore(object, old);
  // Once managedFields has been cleared, only a server-side apply starts tracking again.
  if (old && before.length === 0) {
    delete object.metadata.managedFields;
    return;
  }

  const { resource, info } = context;
  const hasStatus = resource.subresources.has('status');
  const value = pickOwnableFields(object, info.subresource, hasStatus);

  // `metadata` itself always exists and has no owner.
  const oldValue = old ? pickOwnableFields(old, info.subresource, hasStatus) : {};
  oldValue.metadata ??= {};

  const changed = changedFields(
    value,
    oldValue,
    resource.isCustom ? resource.schema : referenceTo(resource.typeName, context.server.release()),
  );
  const whole = { ...object, apiVersion: undefined, kind: undefined };
  const entries: ParsedManagedFields[] = [];
  const describedObject = before === old?.metadata.managedFields ? old : undefined;
  for (const entry of before) {
    const left = filterExistingFields(entry.fieldsV1, whole, resource.schema, describedObject);
    const rest = left && !isRequestManagerEntry(context, entry, 'Update') ? subtractFieldSet(left, changed) : left;
    if (rest) entries.push(rest === entry.fieldsV1 ? entry : { ...entry, fieldsV1: rest });
  }

  if (changed && Object.keys(changed).length > 0) {
    const own = entries.findIndex((entry) => isRequestManagerEntry(context, entry, 'Update'));
    const entry = createManagedFieldsEntry(
      context,
      'Update',
      entries[own] ? unionFieldSets(entries[own].fieldsV1, changed) : changed,
    );
    if (own < 0) entries.push(entry);
    else entries[own] = entry;
  }

  setManagedFields(object, capUpdateManagers(entries));
}
