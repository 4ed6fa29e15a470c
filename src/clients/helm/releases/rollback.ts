// Rolls a release back to an earlier revision. Mirrors Helm's pkg/action/rollback.go.
import { errorMessage, ignoreErrors } from '#lib/errors.ts';
import type { Program } from '../call.ts';
import { deleteAll, type HelmApplyOptions, joinErrors, updateAll } from '../kube/apply.ts';
import { type ResourceInfo, withOwnershipMetadata } from '../kube/client.ts';
import { waitUntilReady } from '../kube/wait.ts';
import { log } from '../log.ts';
import { currentTimestamp } from '../timestamps.ts';
import { runHooks } from './hooks.ts';
import type { HelmRelease } from './release.ts';
import { type HelmWaitOptions, type ReleaseContext, setReleaseStatus, validateReleaseName } from './releaseContext.ts';

export interface HelmRollbackOptions extends HelmWaitOptions {
  /** The target revision. 0 selects the one before the current revision. */
  revision: number;
  dryRun: boolean;
  hooks: boolean;
  serverSide: string;
  forceConflicts: boolean;
  forceReplace: boolean;
  cleanupOnFail: boolean;
}

/** Resolves --server-side. `auto` keeps the apply method of the given release. */
export function isServerSide(flagValue: string, before: HelmRelease): boolean {
  if (flagValue === 'auto') return before.apply_method === 'ssa';
  if (flagValue !== 'true' && flagValue !== 'false')
    throw new Error(`invalid/unknown release server-side apply method: ${flagValue}`);
  return flagValue === 'true';
}

function prepareRollback(
  { releases, call }: ReleaseContext,
  name: string,
  { revision, serverSide }: HelmRollbackOptions,
): { current: HelmRelease; target: HelmRelease } {
  if (validateReleaseName(name)) throw new Error(`prepareRollback: Release name is invalid: ${name}`);
  if (revision < 0) throw new Error('invalid release revision');

  const current = releases.last(name);
  const requested = revision || current.version - 1;
  if (!releases.history(name).some(({ version }) => version === requested))
    throw new Error(`release has no ${requested} version`);

  const previous = releases.get(name, requested);
  const { first_deployed } = current.info;
  const info: HelmRelease['info'] = {
    last_deployed: currentTimestamp(call.environment),
    status: 'pending-rollback',
    description: `Rollback to ${requested}`,
  };
  if (first_deployed) info.first_deployed = first_deployed;
  if (previous.info.notes) info.notes = previous.info.notes;

  const target: HelmRelease = {
    ...previous,
    namespace: current.namespace,
    version: current.version + 1,
    info,
    apply_method: isServerSide(serverSide, previous) ? 'ssa' : 'csa',
  };
  return { current, target };
}

/** Applies the target revision. On failure, deletes the newly created objects if --cleanup-on-fail is set. */
function applyRollback(
  context: ReleaseContext,
  { current, target }: { current: HelmRelease; target: HelmRelease },
  options: HelmRollbackOptions,
  infos: readonly ResourceInfo[],
  originals: readonly ResourceInfo[],
): void {
  const { cluster, releases, call } = context;
  const created: ResourceInfo[] = [];
  const applyOptions: HelmApplyOptions = {
    serverSide: target.apply_method === 'ssa',
    forceConflicts: options.forceConflicts,
    forceReplace: options.forceReplace,
    takesOverManagers: true,
  };
  try {
    updateAll(cluster, originals, infos, applyOptions, (info) => created.push(info));
  } catch (error) {
    const message = `Rollback ${JSON.stringify(target.name)} failed: ${errorMessage(error)}`;
    log(call, 'WARN', message);
    current.info.status = 'superseded';
    setReleaseStatus(target, 'failed', message);
    for (const release of [current, target]) ignoreErrors(() => releases.update(release));
    const cleanupError =
      options.cleanupOnFail && created.length > 0 ? joinErrors(deleteAll(cluster, created), ', ') : undefined;
    if (cleanupError)
      throw new Error(
        `an error occurred while cleaning up resources. original rollback error: unable to cleanup resources: ${cleanupError.message}`,
      );
    throw error;
  }
}

export function* rollback(context: ReleaseContext, name: string, options: HelmRollbackOptions): Program<void> {
  const { cluster, releases } = context;
  const { current, target } = prepareRollback(context, name, options);
  if (options.dryRun) return;

  releases.create(target);
  const originals = cluster.build(current.manifest ?? '');
  const infos = cluster.build(target.manifest ?? '').map((info) => withOwnershipMetadata(info, target));
  if (options.hooks) yield* runHooks(context, target, 'pre-rollback', options);
  applyRollback(context, { current, target }, options, infos, originals);
  try {
    yield* waitUntilReady(cluster, infos, options);
  } catch (error) {
    setReleaseStatus(target, 'failed', `Release ${JSON.stringify(name)} failed: ${errorMessage(error)}`);
    for (const release of [current, target]) ignoreErrors(() => releases.update(release));
    throw new Error(`release ${name} failed: ${errorMessage(error)}`);
  }

  if (options.hooks) yield* runHooks(context, target, 'post-rollback', options);
  for (const release of releases.deployed(name)) {
    release.info.status = 'superseded';
    ignoreErrors(() => releases.update(release));
  }

  target.info.status = 'deployed';
  releases.update(target);
}
