// Resolves a chart reference: a local directory or archive, a chart in a repository, or a URL.
import { errorMessage, withErrorPrefix } from '#lib/errors.ts';
import { getOwn } from '#lib/json.ts';
import { explainMissingChart, isKnownSite } from '#lib/unsimulated/index.ts';
import { join } from '../../kubectl/kubeconfig/paths.ts';
import type { HelmCall } from '../call.ts';
import { loadChart, loadChartArchive } from '../chart/chart.ts';
import type { Chart } from '../chart/types.ts';
import { createLogger, log } from '../log.ts';
import { explainMissingVersion } from '../standIns.ts';
import { fetchBytes, resolveRepositoryUrl } from './http.ts';
import { findVersion, type HelmRepositoryIndex, readIndex } from './index.ts';
import { isOciReference, pullFromRegistry } from './registry.ts';
import { fetchIndexText, loadRepositories, readCachedIndex, withRepositoryError } from './repositoryConfig.ts';

/** Returns the version constraint from --version. If it is empty, --devel allows prereleases. */
function requestedVersionOf({ flags }: HelmCall): string {
  const version = flags.string('version').trim();
  return version === '' && flags.has('devel') && flags.bool('devel') ? '>0.0.0-0' : version;
}

/** Creates a callback that warns when a version other than the requested one is selected. */
const createFallbackWarning =
  (call: HelmCall, chart: string, requested: string) =>
  ({ version }: { version: string }): void =>
    log(call, 'WARN', 'unable to find exact version requested; falling back to closest available version', {
      chart,
      requested,
      selected: version,
    });

function noteMissingChart(call: HelmCall, url: string, index: HelmRepositoryIndex, name: string): void {
  const listed = getOwn(index.entries, name);
  if (listed) call.environment.noteLimit?.(explainMissingVersion(listed, requestedVersionOf(call)));
  else if (isKnownSite(url.split('/')[2] ?? '')) call.environment.noteLimit?.(explainMissingChart(name));
}

/** Resolves a chart URL in the repository given with --repo, which need not have been added. */
function findChartUrlInRepository(call: HelmCall, repository: string, name: string, version: string): string {
  const description = `chart ${JSON.stringify(name)}${version ? ` version ${JSON.stringify(version)}` : ''}`;
  const index = withRepositoryError(repository, () => readIndex(fetchIndexText(call, repository)));
  let urls: string[];
  try {
    ({ urls } = findVersion(index, name, version, createFallbackWarning(call, name, version)));
  } catch {
    noteMissingChart(call, repository, index, name);
    throw new Error(`${description} not found in ${repository} repository`);
  }
  if (!urls[0]) throw new Error(`${description} has no downloadable URLs`);
  return resolveRepositoryUrl(repository, urls[0]);
}

/** Resolves a reference such as `yard/lantern` using the cached index of an added repository. */
function findChartUrlInCache(call: HelmCall, reference: string, version: string): string {
  const [, owner = '', name = ''] = /^([^/]*)\/(.*)$/.exec(reference) ?? [];
  if (!reference.includes('/'))
    throw new Error(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);
  const repository = loadRepositories(call).find((each) => each.name === owner);
  if (!repository) throw new Error(`repo ${owner} not found`);
  const index = withErrorPrefix("no cached repo found. (try 'helm repo update'): ", () =>
    readCachedIndex(call, repository),
  );
  try {
    const [url] = findVersion(index, name, version, createFallbackWarning(call, name, version)).urls;
    if (!url) throw new Error(`chart ${JSON.stringify(reference)} has no downloadable URLs`);
    return resolveRepositoryUrl(repository.url, url);
  } catch (error) {
    noteMissingChart(call, repository.url, index, name);
    throw new Error(
      `chart ${JSON.stringify(name)} matching ${version} not found in ${owner} index. (try 'helm repo update'): ${errorMessage(error)}`,
    );
  }
}

/** Downloads a remote chart. Returns the archive and its file name. */
export function downloadChart(call: HelmCall, reference: string): { name: string; archive: Uint8Array } {
  const version = requestedVersionOf(call);
  if (isOciReference(reference)) return pullFromRegistry(call, reference, version);
  const repository = call.flags.string('repo');
  const url = repository
    ? findChartUrlInRepository(call, repository, reference, version)
    : /^https?:\/\//.test(reference)
      ? reference
      : findChartUrlInCache(call, reference, version);
  if (isOciReference(url)) return pullFromRegistry(call, url, '');
  return { name: new URL(url).pathname.replace(/^.*\//, ''), archive: fetchBytes(call.environment, url) };
}

/** Returns the local path of the chart, or undefined if the reference is remote. */
export function findLocalChartPath({ environment: { files }, flags }: HelmCall, reference: string): string | undefined {
  if (flags.string('repo')) return undefined;
  try {
    files.stat(reference);
    return reference;
  } catch {
    if (/^[./]/.test(reference)) throw new Error(`path ${JSON.stringify(reference)} not found`);
    return undefined;
  }
}

/** Loads the chart that the user specified. `load` is used for local charts. */
export function locateChart(call: HelmCall, typed: string, load = loadChart): Chart {
  const reference = typed.trim();
  const logger = createLogger(call);
  const path = findLocalChartPath(call, reference);
  if (path !== undefined) return load(call.environment.files, join(call.environment.cwd, path), logger);
  return loadChartArchive(downloadChart(call, reference).archive, logger);
}
