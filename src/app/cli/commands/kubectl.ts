// cka-lab kubectl ARGS: runs the simulated kubectl, for users who do not have it on their PATH.

import { kubectl as run } from '../../run/kubectl.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

export const kubectl: AddCommand = (program) =>
  program
    .command('kubectl')
    .description('run kubectl against the simulated cluster')
    .argument('[args...]')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .addOption(createYesOption())
    .action(async (args: string[]) => {
      process.exitCode = await run(args);
    });
