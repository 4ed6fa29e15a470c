// helm list: lists releases.

import { byCodePoint } from '#kubernetes/apimachinery/index.ts';
import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import { goRegexp } from '#lib/go/goRegexp.ts';
import { exactly, type HelmCall, type HelmCommand } from '../call.ts';
import { colorizeStatus, createColorizer, formatUiTable, parseOutputFormat, printOutput } from '../output.ts';
import { appVersionOf, chartNameOf, type HelmRelease } from '../releases/release.ts';
import { connectReleaseContext } from '../releases/releaseContext.ts';
import { ReleaseStorage } from '../releases/storage.ts';
import { formatGoTime } from '../timestamps.ts';

/** The release statuses that each filter flag selects. */
const statusesByFlag: Readonly<Record<string, readonly string[]>> = {
  deployed: ['deployed'],
  uninstalled: ['uninstalled'],
  uninstalling: ['uninstalling'],
  pending: ['pending-install', 'pending-upgrade', 'pending-rollback'],
  failed: ['failed'],
  superseded: ['superseded'],
};

const isNewest = (release: HelmRelease, all: readonly HelmRelease[]): boolean =>
  !all.some(
    ({ name, namespace, version }) =>
      name === release.name && namespace === release.namespace && version > release.version,
  );

function selectReleases(call: HelmCall): HelmRelease[] {
  const { flags } = call;
  const { cluster } = connectReleaseContext(call);
  const filter = flags.string('filter') ? goRegexp(flags.string('filter')) : undefined;
  const all = new ReleaseStorage(cluster, flags.bool('all-namespaces') ? '' : cluster.namespace)
    .list()
    .filter(({ name }) => !filter || filter.test(name));
  const statusFlags = Object.keys(statusesByFlag).filter((flag) => flags.bool(flag));
  const requested = (statusFlags.length > 0 ? statusFlags : Object.keys(statusesByFlag)).flatMap(
    (flag) => statusesByFlag[flag] ?? [],
  );
  const selector = parseSelector(flags.string('selector'));

  // Only older revisions are superseded, so --superseded alone must not be limited to the latest revision.
  const includesOldRevisions = statusFlags.length === 1 && statusFlags[0] === 'superseded';
  return all.filter(
    (release) =>
      (includesOldRevisions || isNewest(release, all)) &&
      requested.includes(release.info.status) &&
      selector.matches(release.labels),
  );
}

function sortReleases({ flags }: HelmCall, releases: readonly HelmRelease[]): HelmRelease[] {
  const age = ({ info }: HelmRelease): number => Date.parse(info.last_deployed ?? '');
  const order = flags.bool('date')
    ? (a: HelmRelease, b: HelmRelease) => age(a) - age(b)
    : (a: HelmRelease, b: HelmRelease) => byCodePoint(a.name, b.name);
  const all = [...releases].sort(order);
  return flags.bool('reverse') ? all.reverse() : all;
}

function showNames(call: HelmCall, names: readonly string[]): void {
  printOutput(call, names, () => names.map((name) => `${name}\n`).join(''));
}

export const list: HelmCommand = {
  path: 'list',
  takes: exactly(0),
  run(call) {
    const { flags, environment } = call;
    parseOutputFormat(call);
    const offset = flags.int('offset');
    const all = sortReleases(call, selectReleases(call)).slice(
      offset,
      flags.int('max') > 0 ? offset + flags.int('max') : undefined,
    );
    if (flags.bool('short')) {
      return showNames(
        call,
        all.map(({ name }) => name),
      );
    }
    const rows = all.map((release) => ({
      name: release.name,
      namespace: release.namespace,
      revision: String(release.version),
      updated: release.info.last_deployed ? formatGoTime(release.info.last_deployed, environment.zone) : '-',
      status: release.info.status,
      chart: chartNameOf(release),
      app_version: appVersionOf(release),
    }));
    printOutput(call, rows, () => {
      const paint = createColorizer(call);
      const heads = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION'].map((head) =>
        paint(head, 'bold'),
      );
      const cells = rows.map((row) => [
        row.name,
        paint(row.namespace, 'cyan'),
        row.revision,
        row.updated,
        colorizeStatus(paint, row.status),
        row.chart,
        row.app_version,
      ]);
      return formatUiTable([...(flags.bool('no-headers') ? [] : [heads]), ...cells]);
    });
  },
};
