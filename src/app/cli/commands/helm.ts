// cka-lab helm ARGS: runs the simulated helm, for users who do not have it on their PATH.

import { helm as run } from '../../run/helm.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

export const helm: AddCommand = (program) =>
  program
    .command('helm')
    .description('run helm against the simulated cluster')
    .argument('[args...]')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .addOption(createYesOption())
    .action(async (args: string[]) => {
      process.exitCode = await run(args);
    });
