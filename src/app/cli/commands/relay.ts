// cka-lab relay PROGRAM ARGS: a hidden command behind curl, wget and nc in the user's own shell.
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { isRequestForLab, runRealProgram } from '../../shell/networkRelay.ts';
import { isStderrTerminal, writeError } from '../../system/stdio.ts';
import { runSimulatedShell } from '../simulatedShell.ts';
import type { AddCommand } from './types.ts';

export const relay: AddCommand = (program) =>
  program
    .command('relay', { hidden: true })
    .argument('<program>')
    .argument('[args...]')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .action(async (name: string, args: string[]) => {
      if (!isRequestForLab(args, openUserLab())) {
        process.exitCode = runRealProgram(name, args);
        return;
      }
      if (isStderrTerminal())
        writeError(`cka-lab: this address is simulated, so ${name} runs as \`cka-lab ssh base ${name} ...\`.\n`);
      process.exitCode = await runSimulatedShell(['base', ...[name, ...args].map(quoteWord)]);
    });
