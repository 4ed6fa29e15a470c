// helm upgrade: upgrades a release, or installs it with --install.
import { exactly, type HelmCall, type HelmCommand } from '../call.ts';
import { loadChartAndValues } from '../chartAndValues.ts';
import { wrapHelmError } from '../errors.ts';
import { parseOutputFormat } from '../output.ts';
import { checkExclusiveFlags, parseDryRunFlag, parseLabelsFlag, parseRenderFlags } from '../releases/options.ts';
import { printRelease } from '../releases/printRelease.ts';
import { connectReleaseContext, parseWaitOptions, type ReleaseContext } from '../releases/releaseContext.ts';
import { ReleaseNotFound } from '../releases/storage.ts';
import { type HelmUpgradeOptions, upgrade as upgradeRelease } from '../releases/upgrade.ts';
import { readInstallOptions, runInstall } from './install.ts';

function valuesMode({ flags }: HelmCall): HelmUpgradeOptions['values'] {
  if (flags.bool('reset-values')) return 'reset';
  if (flags.bool('reuse-values')) return 'reuse';
  return flags.bool('reset-then-reuse-values') ? 'resetThenReuse' : undefined;
}

function upgradeOptions(call: HelmCall): HelmUpgradeOptions {
  const { flags } = call;
  return {
    ...parseWaitOptions(call),
    ...parseRenderFlags(call, parseDryRunFlag(call)),
    serverSide: flags.string('server-side'),
    forceConflicts: flags.bool('force-conflicts'),
    forceReplace: flags.bool('force-replace') || flags.bool('force'),
    hooks: !flags.bool('no-hooks'),
    description: flags.string('description'),
    rollbackOnFailure: flags.bool('rollback-on-failure') || flags.bool('atomic'),
    cleanupOnFail: flags.bool('cleanup-on-fail'),
    labels: parseLabelsFlag(call),
    takeOwnership: flags.bool('take-ownership'),
    values: valuesMode(call),
  };
}

/**
 * Decides whether --install applies. Returns `new` if the release does not exist, `gone` if it was uninstalled, and
 * otherwise undefined.
 */
function getInstallReason({ releases }: ReleaseContext, name: string): 'new' | 'gone' | undefined {
  try {
    return releases.last(name).info.status === 'uninstalled' ? 'gone' : undefined;
  } catch (error) {
    if (error instanceof ReleaseNotFound) return 'new';
    throw error;
  }
}

export const upgrade: HelmCommand = {
  path: 'upgrade',
  takes: exactly(2),
  *run(call) {
    const { flags, args, print, settings } = call;
    const [name = '', reference = ''] = args;
    const isTable = parseOutputFormat(call) === 'table';
    checkExclusiveFlags(flags);

    const hideNotes = flags.bool('hide-notes');
    const releaseContext = connectReleaseContext(call);
    const installReason = flags.bool('install') ? getInstallReason(releaseContext, name) : undefined;
    if (installReason) {
      if (isTable) print(`Release ${JSON.stringify(name)} does not exist. Installing it now.\n`);
      return printRelease(
        call,
        yield* runInstall(call, name, reference, { ...readInstallOptions(call), replace: installReason === 'gone' }),
        { all: settings.debug, hideNotes },
      );
    }

    const options = upgradeOptions(call);
    const { chart, values } = yield* loadChartAndValues(call, reference);
    releaseContext.releases.maxHistory = flags.changed('history-max') ? flags.int('history-max') : settings.maxHistory;
    try {
      const release = yield* upgradeRelease(releaseContext, name, chart, values, options);
      if (isTable) print(`Release ${JSON.stringify(name)} has been upgraded. Happy Helming!\n`);
      printRelease(call, release, { all: settings.debug, hideNotes });
    } catch (error) {
      throw wrapHelmError('UPGRADE FAILED: ', error);
    }
  },
};
