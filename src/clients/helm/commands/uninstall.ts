// helm uninstall: removes releases and their resources.
import { getOwn } from '#lib/json.ts';
import { atLeast, type HelmCommand } from '../call.ts';
import { connectReleaseContext, findRelease, parseWaitOptions } from '../releases/releaseContext.ts';
import { ReleaseNotFound } from '../releases/storage.ts';
import { type HelmUninstallOptions, uninstall as uninstallRelease } from '../releases/uninstall.ts';

const cascades: Readonly<Record<string, HelmUninstallOptions['cascade']>> = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
};

export const uninstall: HelmCommand = {
  path: 'uninstall',
  takes: atLeast(1),
  *run(call) {
    const { flags, args, print } = call;
    const cascade = getOwn(cascades, flags.string('cascade'));
    if (!cascade)
      throw new Error(
        `invalid cascade value (${flags.string('cascade')}). Must be "background", "foreground", or "orphan"`,
      );
    const options = {
      ...parseWaitOptions(call),
      cascade,
      keepHistory: flags.bool('keep-history'),
      hooks: !flags.bool('no-hooks'),
      description: flags.string('description'),
    };
    const releaseContext = connectReleaseContext(call);
    for (const name of args) {
      try {
        if (flags.bool('dry-run')) findRelease(releaseContext, name);
        else {
          const kept = yield* uninstallRelease(releaseContext, name, options);
          if (kept) print(`${kept}\n`);
        }
      } catch (error) {
        if (!(error instanceof ReleaseNotFound)) throw error;
        if (!flags.bool('ignore-not-found'))
          throw flags.bool('dry-run') ? error : new Error(`uninstall: Release not loaded: ${name}: ${error.message}`);
      }
      print(`release "${name}" uninstalled\n`);
    }
  },
};
