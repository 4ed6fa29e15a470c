// Runs a shell program in a container until it exits, reaches its time limit, or can be predicted no further.

import type { Instant } from '#lib/sim/index.ts';
import {
  type CommandCall,
  type DriverProgram,
  findProgram,
  reportCrash,
  type Shell,
  ShellExit,
  ShellInterrupted,
  type ShellProgram,
  ShellTask,
} from '#linux/shell/index.ts';
import type { ProgramExit } from '../program.ts';
import type { ContainerWorld, HaltReason } from './world.ts';

export interface ShellRunResult {
  ending?: ProgramExit;
  halted?: HaltReason;
}

/**
 * Runs a program. If it would block forever and `interruptedAt` is set, it is interrupted at that time, as by Ctrl-C.
 */
export function runContainerProgram(
  world: ContainerWorld,
  program: DriverProgram<number>,
  interruptedAt?: Instant,
): ShellRunResult {
  let interruptAt = interruptedAt;
  try {
    for (let step = program.next(); ;) {
      if (step.done) return { ending: { at: world.clock, code: step.value } };
      const halted = world.pass(step.value);
      if (!halted) step = program.next();
      else if (halted !== 'forever' || interruptAt === undefined) return { halted };
      else {
        world.wake(interruptAt);
        interruptAt = undefined;
        step = program.throw(new ShellInterrupted());
      }
    }
  } catch (error) {
    if (!(error instanceof ShellInterrupted)) throw error;
    return { ending: { at: world.clock, code: 130 } };
  }
}

/** Starts `argv` as the first command of a new shell that writes to the container's output. */
export function startCommandLine(
  world: ContainerWorld,
  argv: readonly string[],
  input: string | undefined,
): DriverProgram<number> {
  const shell = world.shell();
  return shell.tasks.until(new ShellTask(runFirstCommand(shell, argv, world.io(input))));
}

export const runContainerArgv = (
  world: ContainerWorld,
  argv: readonly string[],
  input: string | undefined,
): ShellRunResult => runContainerProgram(world, startCommandLine(world, argv, input));

function* runFirstCommand(
  shell: Shell,
  [name = '', ...args]: readonly string[],
  io: ReturnType<ContainerWorld['io']>,
): ShellProgram<number> {
  shell.standard = io;
  const call: CommandCall = {
    name,
    args,
    shell,
    input: io.input,
    out: io.out,
    err: io.err,
    env: shell.variables.environment(),
    declared: [],
  };
  const command = findProgram(shell, name);
  if (typeof command !== 'function') return command.status;
  try {
    return yield* command(call);
  } catch (error) {
    if (error instanceof ShellExit) return error.status;
    return reportCrash(call, error);
  }
}
