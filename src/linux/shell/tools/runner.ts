// Lets a command run another program. The child inherits the streams and exported variables, but no other shell state.
import { logProgram } from '../effects.ts';
import { ShellExit, Signaled } from '../flow.ts';
import { findProgram } from '../lookup.ts';
import type { CommandCall } from '../machine.ts';
import { BrokenPipe, type InputSource, sigpipe } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';

interface ChildProgramOptions {
  input?: InputSource;
  /** Variables to set in addition to the exported ones. */
  env?: Readonly<Record<string, string>>;
  /** Start with an empty environment, so that only `env` is set. */
  isBare?: boolean;
  without?: readonly string[];
  cwd?: string;
  /** Formats the error for a program that cannot be run, replacing the default message. */
  missing?: (name: string, reason: string) => string;
}

/** Runs `argv` as a program. Shell functions, aliases and builtins are not available. */
export function* runChildProgram(
  call: CommandCall,
  argv: readonly string[],
  { input = call.input, env = {}, isBare = false, without = [], cwd, missing }: ChildProgramOptions = {},
): ShellProgram<number> {
  const all = { ...(isBare ? {} : call.env), ...env };
  for (const name of without) delete all[name];

  const child = call.shell.process(all);
  if (cwd !== undefined) child.cwd = cwd;

  const [name = '', ...args] = argv;
  const program = findProgram(child, name);
  if (typeof program !== 'function') {
    const reason = program.status === 126 ? program.problem.replace(/^.*: /, '') : 'No such file or directory';
    call.err.push(`${missing?.(name, reason) ?? `${call.name}: ‘${name}’: ${reason}`}\n${program.notice ?? ''}`);
    return program.status;
  }

  const wait = child.machine.beforeCommand?.(argv);
  if (wait) yield wait;
  child.standard = { input, out: call.out, err: call.err, more: call.shell.standard.more };
  try {
    return yield* logProgram(child.machine, argv, child.standard, (err) =>
      program({ name, args, shell: child, input, out: call.out, err, env: all, declared: [] }),
    );
  } catch (error) {
    if (error instanceof BrokenPipe) return sigpipe;
    // A signal to the process group terminates the calling tool as well.
    if (error instanceof ShellExit && !(error instanceof Signaled)) return error.status;
    throw error;
  }
}
