// helm rollback: rolls a release back to an earlier revision.
import { withErrorPrefix } from '#lib/errors.ts';
import { atoi } from '#lib/go/strconv.ts';
import { atLeast, type HelmCommand } from '../call.ts';
import { checkExclusiveFlags, parseDryRunFlag } from '../releases/options.ts';
import { connectReleaseContext, parseWaitOptions } from '../releases/releaseContext.ts';
import { rollback as rollBackRelease } from '../releases/rollback.ts';

const parseRevision = (text: string): number =>
  withErrorPrefix('could not convert revision to a number: ', () => atoi(text));

export const rollback: HelmCommand = {
  path: 'rollback',
  takes: atLeast(1),
  *run(call) {
    const { flags, args, print } = call;
    checkExclusiveFlags(flags);

    const [name = '', revision = '0'] = args;
    const options = {
      ...parseWaitOptions(call),
      revision: parseRevision(revision),
      dryRun: parseDryRunFlag(call) !== 'none',
      hooks: !flags.bool('no-hooks'),
      serverSide: flags.string('server-side'),
      forceConflicts: flags.bool('force-conflicts'),
      forceReplace: flags.bool('force-replace') || flags.bool('force'),
      cleanupOnFail: flags.bool('cleanup-on-fail'),
    };
    const releaseContext = connectReleaseContext(call);
    releaseContext.releases.maxHistory = flags.changed('history-max')
      ? flags.int('history-max')
      : call.settings.maxHistory;

    yield* rollBackRelease(releaseContext, name, options);
    print('Rollback was a success! Happy Helming!\n');
  },
};
