// helm dependency: lists, builds and updates a chart's dependencies.
import { tryOr } from '#lib/errors.ts';
import { compilePathPattern } from '#lib/go/goGlob.ts';
import { clean } from '../../kubectl/kubeconfig/paths.ts';
import { atMost, type HelmCall, type HelmCommand } from '../call.ts';
import { type ChartDependency, loadChart } from '../chart/chart.ts';
import type { Chart } from '../chart/types.ts';
import { buildDependencies, updateDependencies } from '../dependencies/update.ts';
import { createLogger } from '../log.ts';
import { formatUiTable } from '../output.ts';
import { isStrictVersion, parseVersion, SemverRange } from '../semver.ts';

type Files = HelmCall['environment']['files'];

const chartPathOf = ({ args }: HelmCall): string => clean(args[0] ?? '.');

/** Returns the status for a version mismatch, or undefined if the version satisfies the dependency. */
function checkVersion(found: string, { version = '' }: ChartDependency): string | undefined {
  if (found === version) return undefined;
  try {
    return new SemverRange(version).has(parseVersion(found)) ? undefined : 'wrong version';
  } catch {
    return 'invalid version';
  }
}

function archiveStatus(files: Files, path: string, dependency: ChartDependency): string {
  let chart: Chart;
  try {
    chart = loadChart(files, path);
  } catch {
    return 'corrupt';
  }
  return chart.metadata.name === dependency.name
    ? (checkVersion(chart.metadata.version, dependency) ?? 'ok')
    : 'misnamed';
}

function statusOf(files: Files, directory: string, dependency: ChartDependency, chart: Chart): string {
  const fits = compilePathPattern(`${dependency.name}-*.tgz`);
  const archives = tryOr(() => files.readDir(directory), []).filter(fits);
  const exact =
    archives.length > 1
      ? archives.filter((name) => isStrictVersion(name.slice(dependency.name.length + 1, -'.tgz'.length)))
      : archives;
  if (exact.length > 1) return 'too many matches';
  if (exact[0]) return archiveStatus(files, `${directory}/${exact[0]}`, dependency);
  const unpacked = chart.dependencies.find(({ metadata }) => metadata.name === dependency.name);
  return unpacked ? (checkVersion(unpacked.metadata.version, dependency) ?? 'unpacked') : 'missing';
}

/** Returns warnings for entries in charts/ that are not charts or are not listed in Chart.yaml. */
function formatUnlistedChartWarnings(files: Files, directory: string, declared: readonly ChartDependency[]): string {
  return tryOr(() => files.readDir(directory), [])
    .map((name) => `${directory}/${name}`)
    .filter((path) => path.endsWith('.tgz') || files.stat(path).directory)
    .map((path) => {
      try {
        const { name } = loadChart(files, path).metadata;
        return declared.some((each) => each.name === name)
          ? ''
          : `WARNING: ${JSON.stringify(path)} is not in Chart.yaml.\n`;
      } catch {
        return `WARNING: ${JSON.stringify(path)} is not a chart.\n`;
      }
    })
    .join('');
}

const list: HelmCommand = {
  path: 'dependency list',
  takes: atMost(1),
  run(call) {
    const { flags, environment, print } = call;
    const { files } = environment;
    const path = chartPathOf(call);
    const chart = loadChart(files, path, createLogger(call));
    const directory = clean(`${path}/charts`);
    const declared = chart.metadata.dependencies;
    if (!declared) return print(`WARNING: no dependencies at ${directory}\n`);

    const rows = declared.map((each) => [
      each.name,
      each.version ?? '',
      each.repository ?? '',
      statusOf(files, directory, each, chart),
    ]);
    print(
      `${formatUiTable([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], flags.int('max-col-width'))}\n${formatUnlistedChartWarnings(files, directory, declared)}`,
    );
  },
};

const createDownloadCommand = (path: string, fill: (call: HelmCall, path: string) => void): HelmCommand => ({
  path,
  takes: atMost(1),
  run: (call) => fill(call, chartPathOf(call)),
});

export const dependency: readonly HelmCommand[] = [
  createDownloadCommand('dependency build', buildDependencies),
  list,
  createDownloadCommand('dependency update', updateDependencies),
];
