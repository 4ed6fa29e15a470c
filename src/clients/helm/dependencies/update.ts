// Downloads the dependencies in Chart.yaml into charts/ and records their versions in Chart.lock. Mirrors Helm's
// pkg/downloader/manager.go.
import { createHash } from 'node:crypto';
import { errorMessage, withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { toCompactJson } from '#lib/go/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { join } from '../../kubectl/kubeconfig/paths.ts';
import type { HelmCall } from '../call.ts';
import { packChartArchive } from '../chart/archive.ts';
import { type ChartDependency, loadChart, loadChartArchive, readFileBytes, replaceArchive } from '../chart/chart.ts';
import type { Chart } from '../chart/types.ts';
import { createLogger } from '../log.ts';
import { parseVersion, SemverRange } from '../semver.ts';
import { currentTimestamp } from '../timestamps.ts';
import { ChartDependencySources, isLocalDependency } from './repositories.ts';

const fields = ['name', 'version', 'repository', 'condition', 'tags', 'enabled', 'import-values', 'alias'] as const;

/** Orders fields as Go marshals them, because the digest depends on the order. */
const toGoFieldOrder = (dependencies: readonly ChartDependency[]): object[] =>
  dependencies.map((each) =>
    Object.fromEntries(
      fields
        .map((field) => [field, each[field] || (field === 'repository' ? '' : undefined)])
        .filter(([, value]) => value !== undefined),
    ),
  );

const digestOf = (declared: readonly ChartDependency[], locked: readonly ChartDependency[]): string =>
  `sha256:${createHash('sha256')
    .update(toCompactJson([toGoFieldOrder(declared), toGoFieldOrder(locked)], false))
    .digest('hex')}`;

function loadUnpackedChart(call: HelmCall, path: string): Chart {
  const { files } = call.environment;
  const isDirectory = withErrorPrefix(`could not find ${path}: `, () => files.stat(path).directory);
  if (!isDirectory) throw new Error('only unpacked charts can be updated');
  return loadChart(files, path, createLogger(call));
}

/** Returns the directory of a local dependency: a path such as `file://../bell`, or a directory in charts/. */
function findLocalDependencyDir(
  { environment: { files } }: HelmCall,
  path: string,
  { name, repository }: ChartDependency,
): string {
  const directory = join(path, repository ? repository.replace('file://', '') : `charts/${name}`);
  try {
    files.stat(directory);
  } catch {
    throw new Error(`directory ${directory} not found`);
  }
  return directory;
}

function rangeOf({ name, version = '' }: ChartDependency): SemverRange {
  return withErrorPrefix(
    `dependency ${goQuote(name)} has an invalid version/constraint format: `,
    () => new SemverRange(version),
  );
}

/** Resolves each version constraint to a concrete version. */
function resolveVersions(
  call: HelmCall,
  path: string,
  declared: readonly ChartDependency[],
  sources: ChartDependencySources,
): ChartDependency[] {
  const missing: string[] = [];
  const locked = declared.map((each): ChartDependency => {
    const { name, repository = '', version = '' } = each;
    const range = rangeOf(each);
    const directory = isLocalDependency(each) ? findLocalDependencyDir(call, path, each) : undefined;
    if (repository === '') return { name, repository, version };

    const own = directory && loadChart(call.environment.files, directory).metadata.version;
    const local = own && range.has(parseVersion(own)) ? own : undefined;
    const found = directory ? local : sources.newest(each);
    if (!found) missing.push(`${goQuote(name)} (repository ${goQuote(repository)}, version ${goQuote(version)})`);
    return { name, repository, version: found ?? version };
  });
  if (missing.length === 0) return locked;
  throw new Error(
    `can't get a valid version for ${missing.length} subchart(s): ${missing.join(', ')}. Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml`,
  );
}

function checkVendoredDependency(call: HelmCall, path: string, dependency: ChartDependency): void {
  const { name, version = '' } = dependency;
  call.print(`Dependency ${name} did not declare a repository. Assuming it exists in the charts directory\n`);
  const found = loadChart(call.environment.files, findLocalDependencyDir(call, path, dependency)).metadata.version;
  if (!rangeOf(dependency).has(parseVersion(found)))
    throw new Error(`dependency ${name} at version ${found} does not satisfy the constraint ${version}`);
}

function fetchDependencyArchive(
  call: HelmCall,
  path: string,
  dependency: ChartDependency,
  sources: ChartDependencySources,
): { name: string; archive: Uint8Array } {
  const { name, repository } = dependency;
  if (!isLocalDependency(dependency)) {
    call.print(`Downloading ${name} from repo ${repository}\n`);
    return sources.download(dependency);
  }
  const chart = loadChart(call.environment.files, findLocalDependencyDir(call, path, dependency));
  const { version } = chart.metadata;
  if (!rangeOf(dependency).has(parseVersion(version)))
    throw new Error(`can't get a valid version for dependency ${name}`);
  return { name: `${chart.metadata.name}-${version}.tgz`, archive: packChartArchive(chart, call.environment.now()) };
}

/** Deletes the archives of charts that are no longer dependencies. */
function deleteOutdatedCharts(
  { environment: { files }, print }: HelmCall,
  directory: string,
  kept: ReadonlySet<string>,
  inside: ReadonlySet<string>,
): void {
  print('Deleting outdated charts\n');
  for (const name of files.readDir(directory)) {
    const path = `${directory}/${name}`;
    if (kept.has(name) || files.stat(path).directory) continue;
    try {
      if (!inside.has(loadChartArchive(readFileBytes(files, path)).metadata.name)) files.remove(path);
    } catch (error) {
      print(`Could not verify ${path} for deletion: ${errorMessage(error)} (Skipping)\n`);
    }
  }
}

function saveDependencies(
  call: HelmCall,
  path: string,
  locked: readonly ChartDependency[],
  sources: ChartDependencySources,
): void {
  const { files } = call.environment;
  const directory = `${path}/charts`;
  files.mkdir(directory);
  call.print(`Saving ${locked.length} charts\n`);

  const archives = new Map<string, Uint8Array>();
  try {
    for (const each of locked) {
      if (each.repository === '') checkVendoredDependency(call, path, each);
      else {
        const { name, archive } = fetchDependencyArchive(call, path, each, sources);
        archives.set(name, archive);
      }
    }
  } catch (error) {
    call.print(`Save error occurred:  ${errorMessage(error)}\n`);
    throw error;
  }

  for (const [name, archive] of archives) replaceArchive(files, `${directory}/${name}`, archive);
  deleteOutdatedCharts(
    call,
    directory,
    new Set(archives.keys()),
    new Set(locked.filter(({ repository }) => repository === '').map(({ name }) => name)),
  );
}

const shouldRefresh = ({ flags }: HelmCall): boolean => !flags.has('skip-refresh') || !flags.bool('skip-refresh');

/** Implements `helm dependency update`: downloads the newest matching versions and writes the lock file. */
export function updateDependencies(call: HelmCall, path: string): void {
  const { metadata, lock } = loadUnpackedChart(call, path);
  const { dependencies: declared, apiVersion } = metadata;
  if (!declared) return;

  const sources = new ChartDependencySources(call);
  sources.name(declared);
  if (shouldRefresh(call)) sources.refresh(declared);

  const locked = resolveVersions(call, path, declared, sources);
  saveDependencies(call, path, locked, sources);

  const digest = digestOf(declared, locked);
  if (lock?.digest === digest) return;

  const { files } = call.environment;
  const lockFile = apiVersion === 'v1' ? 'requirements.lock' : 'Chart.lock';
  const link = files.readLink?.(`${path}/${lockFile}`);
  if (link) throw new Error(`the ${lockFile} file is a symlink to ${goQuote(link.target)}`);

  files.writeFile(
    `${path}/${lockFile}`,
    toYaml({ dependencies: locked, digest, generated: currentTimestamp(call.environment) }),
  );
}

/** Implements `helm dependency build`: downloads the locked versions, or updates if there is no lock file. */
export function buildDependencies(call: HelmCall, path: string): void {
  const { metadata, lock } = loadUnpackedChart(call, path);
  if (!lock) {
    updateDependencies(call, path);
    return;
  }

  const declared = metadata.dependencies ?? [];
  const sources = new ChartDependencySources(call);
  sources.name(declared);

  const isV1 = metadata.apiVersion === 'v1';
  if (digestOf(declared, lock.dependencies ?? []) !== lock.digest) {
    const [lockFile, file, verb] = isV1
      ? ['requirements.lock', 'requirements.yaml', '']
      : ['Chart.lock', 'Chart.yaml', " with 'helm dependency update'"];
    throw new Error(
      `the lock file (${lockFile}) is out of sync with the dependencies file (${file}). Please update the dependencies${verb}`,
    );
  }

  sources.check(lock.dependencies);
  if (shouldRefresh(call)) sources.refresh([]);
  saveDependencies(call, path, lock.dependencies, sources);
}
