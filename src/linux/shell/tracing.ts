// `set -x`: prints each command before it runs.
import { expandText } from './expand.ts';
import type { ShellProgram } from './tasks.ts';
import type { Shell, ShellIo } from './types.ts';

/** The first character of PS4 is repeated once per level of indirection: command substitutions, `eval` and traps. */
export function* printXtrace(shell: Shell, io: ShellIo, getLines: () => readonly string[]): ShellProgram<void> {
  if (!shell.options.has('xtrace')) return;
  const given = shell.variables.get('PS4') ?? '+ ';
  const mark = /[$`\\]/.test(given) ? yield* withoutTracing(shell, expandText(shell, given)) : given;
  const prefix = (mark[0] ?? '').repeat(shell.indirection) + mark.slice(1);
  for (const line of getLines()) io.err.push(`${prefix}${line}\n`);
}

/** Disables tracing while `program` runs, so that commands in PS4 are not traced. */
function* withoutTracing<T>(shell: Shell, program: ShellProgram<T>): ShellProgram<T> {
  shell.options.delete('xtrace');
  try {
    return yield* program;
  } finally {
    shell.options.add('xtrace');
  }
}
