// Helpers shared by container tools: access to the process environment, output, sleeping and argument parsing.
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import type { ContainerWorld } from '../world.ts';

export const worldOf = ({ shell }: CommandCall): ContainerWorld => shell.machine as ContainerWorld;

/** Writes lines to stdout and returns exit status 0. */
export const printLines = ({ out }: CommandCall, lines: readonly string[]): number => {
  if (lines.length > 0) out.push(`${lines.join('\n')}\n`);
  return 0;
};

/** Writes a message to stderr and returns the exit status. */
export const failWithMessage = ({ err }: CommandCall, text: string, status = 1): number => {
  err.push(`${text}\n`);
  return status;
};

/** Suspends the program for the given simulated time. */
export function* sleepFor(call: CommandCall, milliseconds: number): ShellProgram<void> {
  yield { for: 'instant', at: worldOf(call).clock + milliseconds };
}

/** Blocks until the process is killed. */
export function* blockForever(): ShellProgram<never> {
  for (;;) yield { for: 'change' };
}

/** Keeps one core busy until the process is killed. */
export function* burnCpu(call: CommandCall): ShellProgram<never> {
  worldOf(call).cores += 1;
  return yield* blockForever();
}

/** Time to exhaust memory, in milliseconds. */
const outOfMemoryAfter = 700;

/** Allocates memory until the process is OOM-killed. */
export function* exhaustMemory(call: CommandCall): ShellProgram<number> {
  yield* sleepFor(call, outOfMemoryAfter);
  worldOf(call).outOfMemory = true;
  return 137;
}

/** Returns the positional arguments, skipping flags and the values of the flags that take one. */
export function operandsOf(args: readonly string[], flagsWithValue: readonly string[]): string[] {
  const out: string[] = [];
  for (let i = 0; ; i++) {
    const arg = args[i];
    if (arg === undefined) break;
    if (flagsWithValue.includes(arg)) i++;
    else if (!arg.startsWith('-') || arg === '-') out.push(arg);
  }
  return out;
}
