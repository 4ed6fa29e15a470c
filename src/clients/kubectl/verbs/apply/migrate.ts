// Migrates from client-side to server-side apply: moves the fields of kubectl's Update managers to its Apply manager,
// and gives the last-applied annotation an owner.

import { isReason } from '#kubernetes/apimachinery/status.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { KubectlCall } from '../../call.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { lastAppliedAnnotation } from '../lastApplied.ts';
import { patchInfo, pathOfInfo } from '../write.ts';

/** The field manager that owns the last-applied annotation under server-side apply. */
const lastAppliedManager = 'kubectl-last-applied';

/** The maximum number of attempts to rewrite managedFields if the object changes concurrently. */
const maxAttempts = 5;

/** The field manager to migrate to, and the request parameters to use. */
export interface ServerSideApplier {
  manager: string;
  query: Record<string, string>;
  subresource?: string;
}

/** The default field manager. The annotation is preserved only for this manager. */
export const defaultServerSideManager = 'kubectl';

const ownsAnnotation = (entry: Json): boolean =>
  entry.fieldsV1?.['f:metadata']?.['f:annotations']?.[`f:${lastAppliedAnnotation}`] !== undefined;

const managersOf = (object: Json): Json[] => object.metadata.managedFields ?? [];

/**
 * Applies the annotation under a separate field manager so that the next apply does not remove it. Returns the
 * resulting object.
 */
export function keepLastApplied(
  call: KubectlCall,
  info: ResourceInfo,
  object: Json,
  { manager, query, subresource }: ServerSideApplier,
): Json {
  const text = object.metadata.annotations?.[lastAppliedAnnotation];
  const isKept = managersOf(object).some((entry) => entry.operation === 'Apply' && ownsAnnotation(entry));
  if (manager !== defaultServerSideManager || text === undefined || isKept) return object;
  const { name, namespace } = object.metadata;
  const body = {
    apiVersion: object.apiVersion,
    kind: object.kind,
    metadata: { annotations: { [lastAppliedAnnotation]: text }, name, ...(namespace ? { namespace } : {}) },
  };
  return patchInfo(call, info, 'apply', body, {
    query: { ...query, fieldManager: lastAppliedManager },
    ...(subresource ? { subresource } : {}),
  });
}

const isUpdater = (entry: Json, manager: string): boolean =>
  entry.manager === manager && entry.operation === 'Update' && !entry.subresource;

/** Returns the union of two field sets. */
function unionFieldSets(a: Json, b: Json): Json {
  const names = [...new Set([...Object.keys(a ?? {}), ...Object.keys(b ?? {})])].sort();
  return Object.fromEntries(names.map((name) => [name, unionFieldSets(a?.[name], b?.[name])]));
}

/** Returns managedFields with the Update entry of `from` merged into the Apply entry of `to`. */
export function upgradeManagedFields(entries: readonly Json[], from: string, to: string): Json[] {
  const applier = entries.findIndex(
    (entry) => entry.manager === to && entry.operation === 'Apply' && !entry.subresource,
  );
  const target = applier >= 0 ? applier : entries.findIndex((entry) => isUpdater(entry, from));
  const receiver = entries[target];
  if (!receiver) return [...entries];
  const given = entries.find((entry) => isUpdater(entry, from) && entry.apiVersion === receiver.apiVersion);
  const merged = {
    ...receiver,
    manager: to,
    operation: 'Apply',
    ...(given ? { fieldsV1: unionFieldSets(receiver.fieldsV1, given.fieldsV1) } : {}),
  };
  return entries.map((entry, at) => (at === target ? merged : entry)).filter((entry) => !isUpdater(entry, from));
}

/**
 * Transfers the fields owned by client-side apply to server-side apply. Returns the updated object, or undefined if no
 * migration was needed.
 */
export function migrateManagers(
  call: KubectlCall,
  info: ResourceInfo,
  object: Json,
  { manager, query, subresource }: ServerSideApplier,
): Json | undefined {
  const clients = [
    ...new Set(
      managersOf(object).flatMap((entry) =>
        entry.operation === 'Update' && ownsAnnotation(entry) ? [entry.manager as string] : [],
      ),
    ),
  ].sort();
  for (let current = object, attempt = 1; ; attempt++) {
    const before = managersOf(current);
    const after = clients.reduce<Json[]>((entries, client) => upgradeManagedFields(entries, client, manager), before);
    if (deepEqual(before, after)) return undefined;
    const body = [
      { op: 'replace', path: '/metadata/managedFields', value: after },
      { op: 'replace', path: '/metadata/resourceVersion', value: current.metadata.resourceVersion },
    ];
    try {
      return patchInfo(call, info, 'json', body, { query, ...(subresource ? { subresource } : {}) });
    } catch (error) {
      if (!isReason(error, 'Conflict') || attempt === maxAttempts) throw error;
      current = call.factory.request('GET', pathOfInfo(info));
    }
  }
}
