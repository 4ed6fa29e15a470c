// Upgrades a release to a new chart or new values. Mirrors Helm's pkg/action/upgrade.go.
import { errorMessage, ignoreErrors, toError, withErrorPrefix } from '#lib/errors.ts';
import { deepCopy } from '#lib/json.ts';
import type { Program } from '../call.ts';
import type { Chart } from '../chart/types.ts';
import { deleteAll, type HelmApplyOptions, joinErrors, updateAll } from '../kube/apply.ts';
import { isSameResource, type ResourceInfo, withOwnershipMetadata } from '../kube/client.ts';
import { waitUntilReady } from '../kube/wait.ts';
import { createLogger, log } from '../log.ts';
import { currentTimestamp } from '../timestamps.ts';
import { coalesceTables, coalesceValues } from '../values/coalesce.ts';
import type { HelmValues } from '../values/index.ts';
import { cancelable } from './cancel.ts';
import { fromChartRecord, toChartRecord } from './chartRecord.ts';
import { runHooks } from './hooks.ts';
import { rejectSystemLabels } from './install.ts';
import { findAdoptableResources } from './ownership.ts';
import { type HelmRelease, isPending, sortNewestFirst } from './release.ts';
import { type HelmWaitOptions, type ReleaseContext, setReleaseStatus, validateReleaseName } from './releaseContext.ts';
import { type HelmDryRunMode, type ReleaseRenderOptions, renderRelease } from './rendering.ts';
import { isServerSide, rollback } from './rollback.ts';
import { NoDeployedReleases, ReleaseNotFound } from './storage.ts';

export interface HelmUpgradeOptions extends HelmWaitOptions, ReleaseRenderOptions {
  serverSide: string;
  forceConflicts: boolean;
  forceReplace: boolean;
  dryRun: HelmDryRunMode;
  hooks: boolean;
  description: string;
  rollbackOnFailure: boolean;
  cleanupOnFail: boolean;
  labels: Record<string, string>;
  takeOwnership: boolean;
  /** How the previous values are treated: --reset-values, --reuse-values or --reset-then-reuse-values. */
  values: 'reset' | 'reuse' | 'resetThenReuse' | undefined;
}

interface PreparedUpgrade {
  /** The deployed revision, or the last attempted one if none is deployed. */
  current: HelmRelease;
  next: HelmRelease;
  /** The objects of the next revision. */
  infos: readonly ResourceInfo[];
}

/** Returns the latest revision and the one to upgrade from: the deployed revision, or else the last attempted one. */
function findBaseRevision({ releases }: ReleaseContext, name: string): { last: HelmRelease; current: HelmRelease } {
  let last: HelmRelease;
  try {
    last = releases.last(name);
  } catch (error) {
    throw error instanceof ReleaseNotFound ? new NoDeployedReleases(name) : error;
  }
  if (isPending(last)) throw new Error('another operation (install/upgrade/rollback) is in progress');
  const current = last.info.status === 'deployed' ? last : releases.deployed(name)[0];
  if (!current && !['failed', 'superseded'].includes(last.info.status)) throw new NoDeployedReleases(name);
  return { last, current: current ?? last };
}

/**
 * Computes the values of the next revision. With --reuse-values, also replaces the chart's defaults with the current
 * release's computed values.
 */
function resolveUpgradeValues(
  { call }: ReleaseContext,
  chart: Chart,
  { chart: record, config = {} }: HelmRelease,
  given: HelmValues,
  { values: mode }: HelmUpgradeOptions,
): HelmValues {
  const logger = createLogger(call);
  if (mode === 'reset') return given;
  if (mode === 'reuse') {
    if (record) chart.values = coalesceValues(fromChartRecord(record), config, logger);
    return coalesceTables(given, deepCopy(config), logger);
  }
  if (mode === 'resetThenReuse') return coalesceTables(given, deepCopy(config), logger);
  return Object.keys(given).length === 0 && Object.keys(config).length > 0 ? deepCopy(config) : given;
}

/** Merges release labels. The value `null` removes a label. */
const mergeReleaseLabels = (before: Record<string, string>, given: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries({ ...before, ...given }).filter(([, value]) => value !== 'null'));

function prepareUpgrade(
  context: ReleaseContext,
  name: string,
  chart: Chart,
  given: HelmValues,
  options: HelmUpgradeOptions,
): PreparedUpgrade {
  const { last, current } = findBaseRevision(context, name);
  const values = resolveUpgradeValues(context, chart, current, given, options);
  const identity = { name, namespace: current.namespace };
  const version = last.version + 1;
  const { manifest, hooks, notes } = renderRelease(
    context,
    chart,
    values,
    { ...identity, revision: version, isInstall: false, isUpgrade: true },
    options,
  );
  rejectSystemLabels(options.labels);

  const info: HelmRelease['info'] = {
    last_deployed: currentTimestamp(context.call.environment),
    status: 'pending-upgrade',
    description: 'Preparing upgrade',
    notes,
  };
  if (current.info.first_deployed) info.first_deployed = current.info.first_deployed;

  const apply_method = isServerSide(options.serverSide, last) ? 'ssa' : 'csa';
  const next: HelmRelease = {
    ...identity,
    info,
    chart: toChartRecord(chart),
    config: values,
    manifest,
    hooks,
    version,
    apply_method,
    labels: mergeReleaseLabels(last.labels, options.labels),
  };
  return { current, next, infos: context.cluster.build(manifest) };
}

function buildCurrentObjects({ cluster }: ReleaseContext, { manifest = '' }: HelmRelease): ResourceInfo[] {
  return withErrorPrefix('unable to build kubernetes objects from current release manifest: ', () =>
    cluster.build(manifest),
  );
}

/** Returns the objects to update from, including adopted ones, and the objects to update to. */
function planUpdate(
  context: ReleaseContext,
  { current, next, infos }: PreparedUpgrade,
  { takeOwnership }: HelmUpgradeOptions,
): { originals: ResourceInfo[]; targets: ResourceInfo[] } {
  const originals = buildCurrentObjects(context, current);
  const targets = infos.map((info) => withOwnershipMetadata(info, next));
  const isKnown = (info: ResourceInfo): boolean =>
    originals.some((each) => isSameResource(each, info) && each.mapping.version === info.mapping.version);
  return withErrorPrefix('unable to continue with update: ', () => {
    const fresh = targets.filter((info) => !isKnown(info));
    return {
      originals: [...originals, ...findAdoptableResources(context.cluster, fresh, next, takeOwnership)],
      targets,
    };
  });
}

function* performUpgrade(
  context: ReleaseContext,
  { current, next }: PreparedUpgrade,
  options: HelmUpgradeOptions,
  objects: { originals: ResourceInfo[]; targets: ResourceInfo[] },
  created: ResourceInfo[],
): Program<void> {
  const { cluster, releases } = context;
  const hook = function* (event: 'pre-upgrade' | 'post-upgrade'): Program<void> {
    if (!options.hooks) return;
    try {
      yield* runHooks(context, next, event, options);
    } catch (error) {
      throw new Error(`${event} hooks failed: ${errorMessage(error)}`);
    }
  };
  yield* hook('pre-upgrade');

  const serverSide = next.apply_method === 'ssa';
  const applyOptions: HelmApplyOptions = {
    serverSide,
    forceConflicts: options.forceConflicts,
    forceReplace: options.forceReplace,
    takesOverManagers: serverSide && current.apply_method !== 'ssa',
  };
  try {
    updateAll(cluster, objects.originals, objects.targets, applyOptions, (info) => created.push(info));
    yield* waitUntilReady(cluster, objects.targets, options);
  } catch (error) {
    ignoreErrors(() => releases.update(current));
    throw error;
  }

  yield* hook('post-upgrade');
  current.info.status = 'superseded';
  ignoreErrors(() => releases.update(current));
  setReleaseStatus(next, 'deployed', options.description || 'Upgrade complete');
}

/** Rolls back to the last successful revision after a failed upgrade. Always throws. */
function* rollBackFailedUpgrade(
  context: ReleaseContext,
  name: string,
  reason: string,
  options: HelmUpgradeOptions,
): Program<never> {
  const lastSuccessful = sortNewestFirst(context.releases.history(name)).find(({ info }) =>
    ['superseded', 'deployed'].includes(info.status),
  );
  if (!lastSuccessful)
    throw new Error(
      `unable to find a previously successful release when attempting to rollback. original upgrade error: ${reason}`,
    );
  try {
    yield* rollback(context, name, {
      ...options,
      revision: lastSuccessful.version,
      dryRun: false,
      cleanupOnFail: false,
    });
  } catch (another) {
    throw new Error(
      `an error occurred while rolling back the release. original upgrade error: ${reason}: ${errorMessage(another)}`,
    );
  }
  throw new Error(`release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${reason}`);
}

function* failUpgrade(
  context: ReleaseContext,
  next: HelmRelease,
  error: Error,
  options: HelmUpgradeOptions,
  created: readonly ResourceInfo[],
): Program<never> {
  const { name } = next;
  log(context.call, 'WARN', 'upgrade failed', { name, error: error.message });
  setReleaseStatus(next, 'failed', `Upgrade ${JSON.stringify(name)} failed: ${error.message}`);
  ignoreErrors(() => context.releases.update(next));

  const cleanupError = options.cleanupOnFail ? joinErrors(deleteAll(context.cluster, created), ', ') : undefined;
  if (cleanupError)
    throw new Error(
      `an error occurred while cleaning up resources. original upgrade error: ${error.message}: unable to cleanup resources: ${cleanupError.message}`,
    );

  if (options.rollbackOnFailure) yield* rollBackFailedUpgrade(context, name, error.message, options);
  throw error;
}

export function* upgrade(
  context: ReleaseContext,
  name: string,
  chart: Chart,
  values: HelmValues,
  options: HelmUpgradeOptions,
): Program<HelmRelease> {
  if (validateReleaseName(name)) throw new Error(`release name is invalid: ${name}`);
  const step = prepareUpgrade(context, name, chart, values, options);
  const objects = planUpdate(context, step, options);
  if (options.dryRun !== 'none') {
    step.next.info.description = options.description || 'Dry run complete';
    return step.next;
  }

  context.releases.create(step.next);
  const effectiveOptions: HelmUpgradeOptions =
    options.rollbackOnFailure && options.strategy === 'hookOnly' ? { ...options, strategy: 'watcher' } : options;
  const created: ResourceInfo[] = [];
  try {
    yield* cancelable(context.call, name, performUpgrade(context, step, effectiveOptions, objects, created));
  } catch (error) {
    yield* failUpgrade(context, step.next, toError(error), effectiveOptions, created);
  }

  context.releases.update(step.next);
  return step.next;
}
