// cka-lab kubectl ARGS and cka-lab helm ARGS: run the simulated programs, for users who do not have them on their PATH.

import { helm as runHelm } from '../../run/helm.ts';
import { kubectl as runKubectl } from '../../run/kubectl.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

const clientCommand =
  (name: string, run: typeof runKubectl): AddCommand =>
  (program) =>
    program
      .command(name)
      .description(`run ${name} against the simulated cluster`)
      .argument('[args...]')
      .allowUnknownOption()
      .passThroughOptions()
      .helpOption(false)
      .addOption(createYesOption())
      .action(async (args: string[]) => {
        process.exitCode = await run(args);
      });

export const kubectl = clientCommand('kubectl', runKubectl);
export const helm = clientCommand('helm', runHelm);
