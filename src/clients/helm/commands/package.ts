// helm package: packages a chart directory as an archive.
import { withErrorPrefix } from '#lib/errors.ts';
import { directoryOf, join } from '../../kubectl/kubeconfig/paths.ts';
import { atLeast, type HelmCall, type HelmCommand } from '../call.ts';
import { packChartArchive } from '../chart/archive.ts';
import { detectChart } from '../chart/chart.ts';
import { checkMetadata } from '../chart/metadata.ts';
import type { Chart } from '../chart/types.ts';
import { checkDependencies } from '../chartAndValues.ts';
import { updateDependencies } from '../dependencies/update.ts';
import { createLogger } from '../log.ts';
import { parseVersion } from '../semver.ts';

/** Writes a chart's archive to a directory and returns its path. */
function saveChartArchive(
  { environment: { files, now } }: Pick<HelmCall, 'environment'>,
  chart: Chart,
  directory: string,
): string {
  withErrorPrefix('chart validation: ', () => checkMetadata(chart.metadata));
  const path = join(directory, `${chart.metadata.name}-${chart.metadata.version}.tgz`);
  files.mkdir(directoryOf(path));
  files.writeBytes?.(path, packChartArchive(chart, now()));
  return path;
}

function packageDirectory(call: HelmCall, typed: string): string {
  const { environment, flags } = call;
  const { files, cwd } = environment;
  const path = join(cwd, typed);
  files.stat(typed);
  if (flags.bool('dependency-update')) updateDependencies({ ...call, print() {} }, path);

  const chart = detectChart(files, path, createLogger(call), true);
  const version = flags.string('version');
  const appVersion = flags.string('app-version');
  if (version) chart.metadata.version = version;
  parseVersion(chart.metadata.version);
  if (appVersion) chart.metadata.appVersion = appVersion;
  checkDependencies(chart);

  const destination = flags.string('destination');
  return withErrorPrefix('failed to save: ', () =>
    saveChartArchive(call, chart, destination === '.' ? cwd : destination),
  );
}

export const packageChart: HelmCommand = {
  path: 'package',
  takes: atLeast(0),
  run(call) {
    if (call.args.length === 0) throw new Error('need at least one argument, the path to the chart');
    for (const typed of call.args)
      call.print(`Successfully packaged chart and saved it to: ${packageDirectory(call, typed)}\n`);
  },
};
