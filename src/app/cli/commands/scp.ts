// cka-lab scp: copies files between the user's computer and the simulated hosts.

import { scp as run } from '../../shell/ssh.ts';
import { showHelpIfRequested } from './help.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

export const scp: AddCommand = (program) =>
  program
    .command('scp')
    .description('copy files to or from a simulated host')
    .usage('[-r] file... [user@]host:path')
    .argument('[paths...]', 'the sources, then the target; a path after HOST: is on a simulated host')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .addOption(createYesOption())
    .action(async (words: string[], _, command) => {
      showHelpIfRequested(command, words);
      process.exitCode = await run(words);
    });
