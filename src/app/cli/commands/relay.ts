// cka-lab relay PROGRAM ARGS: a hidden command behind curl, wget and nc in the user's own shell.
import { openUserLab } from '../../run/kubectl.ts';
import { findRealProgram, isRequestForLab } from '../../shell/networkRelay.ts';
import { runNetworkProgram } from '../../shell/ssh.ts';
import { isStderrTerminal, writeError, writeOut } from '../../system/stdio.ts';
import type { AddCommand } from './types.ts';

function printRealProgram(name: string): void {
  const program = findRealProgram(name);
  if (program) writeOut(program);
  else {
    writeError(`${name}: command not found\n`);
    process.exitCode = 127;
  }
}

export const relay: AddCommand = (program) =>
  program
    .command('relay', { hidden: true })
    .option('--locate', "print the path of the user's program, or nothing if the request is for the lab")
    .argument('<program>')
    .argument('[args...]')
    .allowUnknownOption()
    .passThroughOptions()
    .helpOption(false)
    .action(async (name: string, args: string[], { locate }: { locate?: boolean }) => {
      if (locate) return isRequestForLab(args, openUserLab()) ? undefined : printRealProgram(name);
      if (isStderrTerminal())
        writeError(`cka-lab: this address is simulated, so the lab's ${name} sends the request from base.\n`);
      process.exitCode = await runNetworkProgram(name, args);
    });
