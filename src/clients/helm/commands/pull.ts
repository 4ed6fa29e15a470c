// helm pull: downloads a chart and optionally unpacks it.
import { exists } from '../../kubectl/kubeconfig/load.ts';
import { atLeast, type HelmCall, type HelmCommand } from '../call.ts';
import { unpackChartArchive } from '../chart/archive.ts';
import { loadChartArchive, replaceArchive } from '../chart/chart.ts';
import { downloadChart } from '../repositories/locate.ts';

/** Resolves a path against a directory, unless it is absolute. */
const resolveAgainst = (directory: string, path: string): string =>
  path.startsWith('/') ? path : [directory, path].filter((part) => part !== '.' && part !== '').join('/') || '.';

/** Unpacks the chart into a directory named after it. */
function unpack(call: HelmCall, archive: Uint8Array, reference: string): void {
  const { flags, environment } = call;
  const { files } = environment;
  const directory = resolveAgainst(flags.string('destination'), flags.string('untardir'));
  const existingPath = resolveAgainst(directory, reference.replace(/^.*\//, ''));
  if (exists(environment, existingPath))
    throw new Error(`failed to untar: a file or directory with the name ${existingPath} already exists`);
  const { name } = loadChartArchive(archive).metadata;
  for (const file of unpackChartArchive(archive)) {
    const path = resolveAgainst(directory, `${name}/${file.name}`);
    files.mkdir(path.replace(/\/[^/]*$/, ''));
    files.writeBytes?.(path, file.data);
  }
}

export const pull: HelmCommand = {
  path: 'pull',
  takes: atLeast(1),
  run(call) {
    const { args, flags, environment } = call;
    for (const reference of args) {
      const { name, archive } = downloadChart(call, reference);
      if (flags.bool('verify')) throw new Error(`failed to fetch provenance ${JSON.stringify(`${name}.prov`)}`);
      if (flags.bool('untar')) unpack(call, archive, reference);
      else replaceArchive(environment.files, resolveAgainst(flags.string('destination'), name), archive);
    }
  },
};
