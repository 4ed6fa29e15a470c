// cka-lab ssh [USER@]HOST [LINE...]: connects to a simulated host from the user's shell.

import { runSimulatedShell } from '../simulatedShell.ts';
import { showHelpIfRequested } from './help.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

export const ssh: AddCommand = (program) =>
  program
    .command('ssh')
    .description('open a shell or run a command on a simulated host')
    .usage('[[user@]host [command...]]')
    .argument('[args...]', 'OpenSSH options, the host (default: base), and a command to run there')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .addOption(createYesOption())
    .action(async (words: string[], _, command) => {
      showHelpIfRequested(command, words);
      process.exitCode = await runSimulatedShell(words);
    });
