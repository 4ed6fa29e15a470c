// helm test: runs the test hooks of a release.
import { exactly, type HelmCall, type HelmCommand } from '../call.ts';
import { executeHooks, sortHooksByWeight } from '../releases/hooks.ts';
import { printRelease } from '../releases/printRelease.ts';
import type { ReleaseHook } from '../releases/release.ts';
import { connectReleaseContext, findRelease } from '../releases/releaseContext.ts';

/** Builds the predicate for --filter: `name=x` includes a test and `!name=x` excludes it. */
function createHookFilter({ flags }: HelmCall): (hook: ReleaseHook) => boolean {
  const filters = flags.list('filter');
  const namesAfter = (form: RegExp): string[] =>
    filters.filter((filter) => form.test(filter)).map((filter) => filter.replace(form, ''));
  const included = namesAfter(/^name=/);
  const excluded = namesAfter(/^!\s?name=/);
  return ({ name }) => !excluded.includes(name) && (included.length === 0 || included.includes(name));
}

export const test: HelmCommand = {
  path: 'test',
  takes: exactly(1),
  *run(call) {
    const { flags, print } = call;
    const releaseContext = connectReleaseContext(call);
    const release = findRelease(releaseContext, call.args[0] ?? '', 0, 'releaseTest');
    const isSelected = createHookFilter(call);
    const all = release.hooks ?? [];
    release.hooks = all.filter(isSelected);

    const { failed, clean } = yield* executeHooks(releaseContext, release, 'test', {
      strategy: 'watcher',
      jobs: false,
      timeout: flags.duration('timeout'),
    });
    release.hooks = [...all.filter((hook) => !isSelected(hook)), ...release.hooks];
    releaseContext.releases.update(release);
    printRelease(call, release, { all: call.settings.debug, hideNotes: true });
    if (flags.bool('logs')) {
      print('\n');
      for (const { name, events } of sortHooksByWeight(release.hooks.filter(isSelected)))
        if (events.includes('test'))
          print(`POD LOGS: ${name}\n${releaseContext.cluster.log(releaseContext.cluster.namespace, name)}\n`);
    }

    yield* clean();
    if (failed) throw failed;
  },
};
