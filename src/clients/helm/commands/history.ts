// helm history: lists the revisions of a release.
import { exactly, type HelmCommand } from '../call.ts';
import { formatUiTable, parseOutputFormat, printOutput } from '../output.ts';
import { appVersionOf, chartNameOf, sortNewestFirst } from '../releases/release.ts';
import { connectReleaseContext, validateReleaseName } from '../releases/releaseContext.ts';
import { formatAnsic } from '../timestamps.ts';

export const history: HelmCommand = {
  path: 'history',
  takes: exactly(1),
  run(call) {
    parseOutputFormat(call);
    const [name = ''] = call.args;
    const { releases } = connectReleaseContext(call);
    if (validateReleaseName(name)) throw new Error(`release name is invalid: ${name}`);
    const displayed = sortNewestFirst(releases.history(name)).slice(0, call.flags.int('max')).reverse();
    const rows = displayed.map((release) => ({
      revision: release.version,
      updated: release.info.last_deployed,
      status: release.info.status,
      chart: chartNameOf(release),
      app_version: appVersionOf(release),
      description: release.info.description ?? '',
    }));
    printOutput(call, rows, () =>
      formatUiTable([
        ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'],
        ...rows.map((row) => [
          String(row.revision),
          formatAnsic(row.updated ?? ''),
          row.status,
          row.chart,
          row.app_version,
          row.description,
        ]),
      ]),
    );
  },
};
