// Installs a chart as a release. Mirrors Helm's pkg/action/install.go.

import { byCodePoint, isReason, toYaml } from '#kubernetes/apimachinery/index.ts';
import { errorMessage, ignoreErrors, toError, tryOr, withErrorPrefix } from '#lib/errors.ts';
import type { Program } from '../call.ts';
import { chartFileText, crdsOf } from '../chart/chart.ts';
import type { Chart, ChartFile } from '../chart/types.ts';
import { createAll, type HelmApplyOptions, updateAll } from '../kube/apply.ts';
import { type HelmKubeClient, type ResourceInfo, withOwnershipMetadata } from '../kube/client.ts';
import { waitUntilReady } from '../kube/wait.ts';
import { log } from '../log.ts';
import { currentTimestamp } from '../timestamps.ts';
import type { HelmValues } from '../values/index.ts';
import { cancelable } from './cancel.ts';
import { toChartRecord } from './chartRecord.ts';
import { runHooks } from './hooks.ts';
import { findAdoptableResources } from './ownership.ts';
import type { HelmRelease } from './release.ts';
import { type HelmWaitOptions, type ReleaseContext, setReleaseStatus, validateReleaseName } from './releaseContext.ts';
import { type HelmDryRunMode, type ReleaseRenderOptions, renderRelease } from './rendering.ts';
import { systemLabels } from './storage.ts';
import { uninstall } from './uninstall.ts';

export interface HelmInstallOptions extends HelmWaitOptions, ReleaseRenderOptions {
  serverSide: boolean;
  forceConflicts: boolean;
  forceReplace: boolean;
  createNamespace: boolean;
  dryRun: HelmDryRunMode;
  hooks: boolean;
  /** Whether the name of an uninstalled or failed release may be reused. */
  replace: boolean;
  description: string;
  rollbackOnFailure: boolean;
  crds: boolean;
  labels: Record<string, string>;
  takeOwnership: boolean;
}

/** Throws if the release name is invalid or still in use. */
function checkName(context: ReleaseContext, name: string, { dryRun, replace }: HelmInstallOptions): void {
  const problem = validateReleaseName(name);
  if (problem) throw new Error(`release name ${JSON.stringify(name)}: ${problem}`);
  if (dryRun !== 'none') return;
  const last = tryOr(() => context.releases.last(name), undefined);
  if (last && !(replace && ['uninstalled', 'failed'].includes(last.info.status)))
    throw new Error('cannot reuse a name that is still in use');
}

/** Runs a preliminary check. Like Helm, logs a failure before rethrowing it with a prefix. */
function runLoggedCheck<Result>({ call }: ReleaseContext, prefix: string, context: () => Result): Result {
  try {
    return context();
  } catch (error) {
    log(call, 'ERROR', prefix, { error: errorMessage(error) });
    throw new Error(`${prefix}: ${errorMessage(error)}`);
  }
}

/** Installs the chart's CRDs ahead of its templates. Existing CRDs are left unchanged. */
function* installCrds(
  { cluster }: ReleaseContext,
  files: readonly ChartFile[],
  options: HelmInstallOptions,
): Program<void> {
  const created: ResourceInfo[] = [];
  for (const file of files) {
    try {
      const infos = cluster.build(chartFileText(file));
      if (infos.length === 0) throw new Error('resources are empty');
      createAll(cluster, infos, options);
      created.push(...infos);
    } catch (error) {
      if (!isReason(toError(error).cause ?? error, 'AlreadyExists'))
        throw new Error(`failed to install CRD ${file.name}: ${errorMessage(error)}`);
    }
  }
  if (created.length === 0) return;
  yield* waitUntilReady(cluster, created, { ...options, timeout: 60_000 });
  cluster.factory.forgetDiscovery();
}

function createNamespace(cluster: HelmKubeClient, name: string, serverSide: boolean): void {
  try {
    createAll(
      cluster,
      cluster.build(toYaml({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } })),
      { serverSide },
    );
  } catch (error) {
    if (!isReason(toError(error).cause ?? error, 'AlreadyExists')) throw error;
  }
}

/** Makes the release the next revision of an uninstalled or failed release with the same name. */
function replaceRelease(context: ReleaseContext, release: HelmRelease): void {
  const last = tryOr(() => context.releases.last(release.name), undefined);
  if (!last) return;
  release.version = last.version + 1;
  if (last.info.status === 'failed') return;
  setReleaseStatus(last, 'superseded', 'superseded by new release');
  context.releases.update(last);
}

function* performInstall(
  context: ReleaseContext,
  release: HelmRelease,
  infos: readonly ResourceInfo[],
  adopted: readonly ResourceInfo[],
  options: HelmInstallOptions,
): Program<void> {
  const { cluster } = context;
  const { serverSide, forceReplace, forceConflicts, takeOwnership, hooks, description } = options;
  const hook = function* (event: 'pre-install' | 'post-install'): Program<void> {
    if (!hooks) return;
    try {
      yield* runHooks(context, release, event, options);
    } catch (error) {
      throw new Error(`failed ${event}: ${errorMessage(error)}`);
    }
  };
  yield* hook('pre-install');

  const applyOptions: HelmApplyOptions = {
    serverSide,
    forceReplace,
    forceConflicts,
    threeWay: takeOwnership && !serverSide,
    takesOverManagers: true,
  };
  if (adopted.length > 0) updateAll(cluster, adopted, infos, applyOptions);
  else if (infos.length > 0) createAll(cluster, infos, { serverSide });
  yield* waitUntilReady(cluster, infos, options);
  yield* hook('post-install');
  setReleaseStatus(release, 'deployed', description || 'Install complete');
}

/** Records the release as failed, or uninstalls it if --rollback-on-failure is set. Always throws. */
function* failInstall(
  context: ReleaseContext,
  release: HelmRelease,
  error: Error,
  options: HelmInstallOptions,
): Program<never> {
  setReleaseStatus(release, 'failed', `Release ${JSON.stringify(release.name)} failed: ${error.message}`);
  if (!options.rollbackOnFailure) {
    ignoreErrors(() => context.releases.update(release));
    throw error;
  }
  try {
    yield* uninstall(context, release.name, { ...options, cascade: 'Background', keepHistory: false, description: '' });
  } catch (another) {
    throw new Error(
      `an error occurred while uninstalling the release. original install error: ${error.message}: ${errorMessage(another)}`,
    );
  }
  throw new Error(
    `release ${release.name} failed, and has been uninstalled due to rollback-on-failure being set: ${error.message}`,
  );
}

export function rejectSystemLabels(labels: Record<string, string>): void {
  if (Object.keys(labels).some((label) => systemLabels.includes(label)))
    throw new Error(
      `user supplied labels contains system reserved label name. System labels: [${systemLabels.join(' ')}]`,
    );
}

/** Renders and validates the release. Only the chart's CRDs are written to the cluster. */
function* prepareInstall(
  context: ReleaseContext,
  name: string,
  chart: Chart,
  values: HelmValues,
  options: HelmInstallOptions,
): Program<{ release: HelmRelease; infos: ResourceInfo[]; adopted: ResourceInfo[] }> {
  const { cluster, call } = context;
  const { dryRun, serverSide, labels } = options;
  const definitions = options.crds && dryRun !== 'client' ? crdsOf(chart) : [];
  if (definitions.length > 0 && dryRun === 'server')
    log(call, 'WARN', 'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.');
  else if (definitions.length > 0)
    yield* installCrds(
      context,
      definitions.map(({ file }) => file).sort((a, b) => byCodePoint(a.name, b.name)),
      options,
    );

  const now = currentTimestamp(call.environment);
  const identity = { name, namespace: cluster.namespace };
  const { manifest, hooks, notes } = renderRelease(
    context,
    chart,
    values,
    { ...identity, revision: 1, isInstall: true, isUpgrade: false },
    options,
  );
  rejectSystemLabels(labels);

  const info: HelmRelease['info'] = {
    first_deployed: now,
    last_deployed: now,
    status: 'pending-install',
    description: 'Initial install underway',
    notes,
  };
  const release: HelmRelease = {
    ...identity,
    info,
    chart: toChartRecord(chart),
    config: values,
    manifest,
    hooks,
    version: 1,
    apply_method: serverSide ? 'ssa' : 'csa',
    labels,
  };
  if (dryRun === 'client') return { release, infos: [], adopted: [] };

  const infos = withErrorPrefix('unable to build kubernetes objects from release manifest: ', () =>
    cluster.build(manifest).map((each) => withOwnershipMetadata(each, release)),
  );
  return withErrorPrefix('unable to continue with install: ', () => ({
    release,
    infos,
    adopted: findAdoptableResources(cluster, infos, release, options.takeOwnership),
  }));
}

export function* install(
  context: ReleaseContext,
  name: string,
  chart: Chart,
  values: HelmValues,
  options: HelmInstallOptions,
): Program<HelmRelease> {
  const { cluster, releases } = context;
  runLoggedCheck(context, 'release name check failed', () => checkName(context, name, options));

  const { release, infos, adopted } = yield* prepareInstall(context, name, chart, values, options);
  if (options.dryRun !== 'none') {
    release.info.description = 'Dry run complete';
    return release;
  }

  if (options.createNamespace) createNamespace(cluster, release.namespace, options.serverSide);
  if (options.replace) replaceRelease(context, release);
  releases.create(release);

  const effectiveOptions: HelmInstallOptions =
    options.rollbackOnFailure && options.strategy === 'hookOnly' ? { ...options, strategy: 'watcher' } : options;
  try {
    yield* cancelable(
      context.call,
      context.call.args[0] ?? name,
      performInstall(context, release, infos, adopted, effectiveOptions),
    );
  } catch (error) {
    yield* failInstall(context, release, toError(error), effectiveOptions);
  }

  ignoreErrors(() => releases.update(release));
  return release;
}
