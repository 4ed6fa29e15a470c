// Creates, updates and deletes the objects of a release, using server-side apply or client-side patches.

import { createMergePatch, createThreeWayMergePatch, isNotFound, isReason } from '#kubernetes/apimachinery/index.ts';
import { createThreeWayJSONMergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { collectError, errorMessage, toError, withErrorPrefix } from '#lib/errors.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { upgradeManagedFields } from '../../kubectl/verbs/apply/migrate.ts';
import {
  formatGroupVersionKind,
  type HelmKubeClient,
  helmFieldManager,
  isSameResource,
  type ResourceInfo,
} from './client.ts';

export interface HelmApplyOptions {
  serverSide: boolean;
  forceConflicts?: boolean;
  forceReplace?: boolean;
  /** Whether to migrate fields that Helm previously wrote client-side to server-side apply ownership. */
  takesOverManagers?: boolean;
  /** Whether to use a three-way merge for objects without a schema as well. */
  threeWay?: boolean;
}

/** Combines errors into one, like Go's errors.Join and Helm's equivalent. Returns undefined for an empty list. */
export function joinErrors(errors: readonly Error[], between = '\n'): Error | undefined {
  return errors.length > 1 ? new Error(errors.map(({ message }) => message).join(between)) : errors[0];
}

/** Calls `work` for every object even if some calls fail, then throws the combined errors. */
function forEachResource(infos: readonly ResourceInfo[], action: (info: ResourceInfo) => void): void {
  const errors: Error[] = [];
  for (const info of infos) collectError(errors, () => action(info));
  const failed = joinErrors(errors);
  if (failed) throw failed;
}

function applyOnServer(cluster: HelmKubeClient, info: ResourceInfo, force: boolean): Json {
  try {
    return cluster.patch(info, 'apply', info.object, { force: String(force), fieldValidation: 'Strict' });
  } catch (error) {
    const object = `object ${info.namespace}/${info.name} ${formatGroupVersionKind(info)}`;
    const prefix = isReason(error, 'Conflict') ? 'conflict occurred while applying' : 'server-side apply failed for';
    throw Object.assign(new Error(`${prefix} ${object}: ${errorMessage(error)}`), { cause: error });
  }
}

const createResource = (
  cluster: HelmKubeClient,
  info: ResourceInfo,
  { serverSide, forceConflicts = false }: HelmApplyOptions,
): Json => (serverSide ? applyOnServer(cluster, info, forceConflicts) : cluster.create(info));

/** Creates objects that do not exist yet. */
export function createAll(cluster: HelmKubeClient, infos: readonly ResourceInfo[], options: HelmApplyOptions): void {
  if (infos.length === 0) throw new Error('no objects visited');
  forEachResource(infos, (info) => void createResource(cluster, info, options));
}

/**
 * Migrates Helm's client-side managedFields to its server-side apply entry. Otherwise the API server would treat them
 * as two different field managers.
 */
function upgradeFieldManager(cluster: HelmKubeClient, info: ResourceInfo): void {
  const object = cluster.find(info);
  const before: Json[] = object?.metadata.managedFields ?? [];
  const after = upgradeManagedFields(before, helmFieldManager, helmFieldManager);
  if (deepEqual(before, after)) return;
  cluster.patch(info, 'json', [
    { op: 'replace', path: '/metadata/managedFields', value: after },
    { op: 'replace', path: '/metadata/resourceVersion', value: object.metadata.resourceVersion },
  ]);
}

function patchClientSide(
  cluster: HelmKubeClient,
  original: Json,
  target: ResourceInfo,
  live: Json,
  threeWay = false,
): void {
  const { apiVersion, kind } = target.object;
  const schema = patchLookupForKind(apiVersion, kind);
  const generic = threeWay
    ? createThreeWayJSONMergePatch(original, target.object, live)
    : createMergePatch(original, target.object);
  const body = schema ? createThreeWayMergePatch(original, target.object, live, schema) : generic;
  if (Object.keys(body).length === 0) return;
  withErrorPrefix(`cannot patch ${JSON.stringify(target.name)} with kind ${kind}: `, () =>
    cluster.patch(target, schema ? 'strategic' : 'merge', body),
  );
}

function updateResource(
  cluster: HelmKubeClient,
  original: Json,
  target: ResourceInfo,
  live: Json,
  options: HelmApplyOptions,
): void {
  if (options.forceReplace) {
    withErrorPrefix('failed to replace object: ', () =>
      cluster.replace(target, {
        ...target.object,
        metadata: { ...target.object.metadata, resourceVersion: live.metadata.resourceVersion },
      }),
    );
  } else if (options.serverSide) {
    if (options.takesOverManagers) upgradeFieldManager(cluster, target);
    applyOnServer(cluster, target, options.forceConflicts ?? false);
  } else patchClientSide(cluster, original, target, live, options.threeWay);
}

function validateApplyOptions({ serverSide, forceConflicts, forceReplace }: HelmApplyOptions): void {
  if (!serverSide && forceConflicts)
    throw new Error('invalid client update option(s): forceConflicts enabled when serverSideApply disabled');
  if (serverSide && forceReplace)
    throw new Error('invalid operation: cannot use server-side apply and force replace together');
}

/** Deletes objects that are no longer in the chart, unless they are annotated with `helm.sh/resource-policy: keep`. */
function deleteObsoleteResources(cluster: HelmKubeClient, others: readonly ResourceInfo[]): void {
  const errors: Error[] = [];
  for (const info of others) {
    const live = cluster.find(info);
    if (!live || live.metadata.annotations?.['helm.sh/resource-policy'] === 'keep') continue;
    try {
      cluster.delete(info);
    } catch (error) {
      if (!isNotFound(error))
        errors.push(
          new Error(
            `failed to delete resource namespace=${info.namespace}, name=${info.name}, kind=${info.mapping.kind}: ${errorMessage(error)}`,
          ),
        );
    }
  }
  const failed = joinErrors(errors, ' && ');
  if (failed) throw failed;
}

/**
 * Updates the objects of one revision to those of the next. `created` is called for each new object, even if the update
 * later fails.
 */
export function updateAll(
  cluster: HelmKubeClient,
  originals: readonly ResourceInfo[],
  targets: readonly ResourceInfo[],
  options: HelmApplyOptions,
  created: (info: ResourceInfo) => void = () => {},
): void {
  validateApplyOptions(options);
  const errors: Error[] = [];
  for (const target of targets) {
    const live = cluster.find(target);
    if (!live) {
      created(target);
      withErrorPrefix('failed to create resource: ', () => createResource(cluster, target, options));
      continue;
    }
    try {
      updateResource(
        cluster,
        originals.find((each) => isSameResource(each, target))?.object ?? live,
        target,
        live,
        options,
      );
    } catch (error) {
      errors.push(toError(error));
    }
  }
  const failed = joinErrors(errors, ' && ');
  if (failed) throw failed;
  deleteObsoleteResources(
    cluster,
    originals.filter((each) => !targets.some((target) => isSameResource(each, target))),
  );
}

/** Deletes objects and returns the errors. An object that is already gone is not an error. */
export function deleteAll(
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  policy: 'Background' | 'Foreground' | 'Orphan' = 'Background',
): Error[] {
  return infos.flatMap((info) => {
    try {
      cluster.delete(info, policy);
      return [];
    } catch (error) {
      return isNotFound(error) ? [] : [toError(error)];
    }
  });
}
