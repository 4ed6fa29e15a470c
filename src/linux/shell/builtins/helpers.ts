// Helpers shared by builtins: error reporting, option parsing and a wrapper for synchronous commands.
import type { CommandCall, ShellCommand } from '../machine.ts';
import type { ShellProgram } from '../tasks.ts';
import { builtinUsages } from './usages.ts';

/** Prints an error such as `bash: cd: x: No such file or directory` and returns the exit status. */
export function reportBuiltinError({ err, shell, name }: CommandCall, text: string, status = 1): number {
  err.push(shell.formatError(`${name}: ${text}`));
  return status;
}

/** Prints an error followed by the builtin's usage line, and returns exit status 2. */
export function reportBuiltinUsageError(call: CommandCall, text: string): number {
  if (text !== '') reportBuiltinError(call, text);
  call.err.push(`${call.name}: usage: ${builtinUsages[call.name] ?? call.name}\n`);
  return 2;
}

/** Wraps a function that never waits as a command. */
export function syncCommand(run: (call: CommandCall) => number): ShellCommand {
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  return function* (call): ShellProgram<number> {
    return run(call);
  };
}

/** Parses single-letter options up to the first operand or `--`. Letters in `valued` take a value. */
export function parseShortOptions(
  args: readonly string[],
  known: string,
  valued = '',
): { flags: Map<string, string>; rest: string[]; unknown?: string } {
  const flags = new Map<string, string>();
  let i = 0;
  for (; ; i += 1) {
    const arg = args[i];
    if (arg === undefined) break;
    if (arg === '--') return { flags, rest: args.slice(i + 1) };
    if (!/^-./.test(arg)) break;
    for (let at = 1; at < arg.length; at += 1) {
      const letter = arg.charAt(at);
      if (valued.includes(letter)) {
        flags.set(letter, arg.slice(at + 1) || (args[++i] ?? ''));
        break;
      }
      if (!known.includes(letter)) return { flags, rest: args.slice(i), unknown: letter };
      flags.set(letter, '');
    }
  }
  return { flags, rest: args.slice(i) };
}
