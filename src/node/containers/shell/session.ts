// The state of an interactive container shell between input lines, and its prompt.

import type { Instant } from '#lib/sim/index.ts';
import type { Shell } from '#linux/shell/index.ts';
import type { ProgramReplayState } from '../program.ts';
import type { ContainerWorld, InteractiveProgram, TerminalReply } from './world.ts';

/** A command, and everything that is needed to replay it up to the point where it was suspended. */
export interface Invocation {
  /** The command line of the session, or a line that was typed at the enclosing shell. */
  command: readonly string[] | string;
  at: Instant;
  /** It is the container's process 1. */
  isMain?: boolean;
  past?: ProgramReplayState | undefined;
  replies: readonly TerminalReply[];
}

/** An interactive shell or client between two lines. */
export interface Frame extends InteractiveProgram {
  /** The command that started it, and continues when it exits. */
  caller: Invocation;
  /** Not set before the first line. */
  vars?: Record<string, string>;
  exported?: string[];
  status?: number;
  /** The incomplete command that continues on the next line. */
  pendingInput?: string | undefined;
}

export interface ContainerShellSession {
  /** The interactive programs that are running, the innermost last. */
  frames: readonly Frame[];
  /** A command that is reading a line from the terminal. */
  reader?: Invocation;
}

/** Restores the innermost shell to its state after the last line. */
export function resumeShell(world: ContainerWorld, { kind, cwd, vars, exported = [], status = 0 }: Frame): Shell {
  const shell = world.shell(kind, true);
  shell.cwd = cwd;
  shell.status = status;
  shell.variables.set('PWD', cwd);
  if (!vars) return shell;

  for (const gone of shell.variables.names()) if (vars[gone] === undefined) shell.variables.unset(gone);
  for (const [variable, value] of Object.entries(vars)) {
    shell.variables.set(variable, value);
    shell.variables.mark(variable, { exported: exported.includes(variable) });
  }

  return shell;
}

export function saveShellSession({
  variables,
  cwd,
  status,
}: Shell): Pick<Frame, 'cwd' | 'vars' | 'exported' | 'status'> {
  const names = variables.names();
  const vars = Object.fromEntries(
    names.flatMap((name) => {
      const value = variables.get(name);
      return value === undefined ? [] : [[name, value]];
    }),
  );
  return { cwd, vars, exported: names.filter((name) => variables.find(name)?.exported), status };
}

/** Returns the prompt: `/ # ` for BusyBox, `# ` for dash and `root@web:/# ` for bash. */
export function formatContainerPrompt(
  world: ContainerWorld,
  { kind, client = [], cwd, env, vars = env, pendingInput: begun }: Frame,
): string {
  const [name = '', ...args] = client;
  const repl = name && world.inside.repl?.(name);
  if (repl) return repl.prompt(args, world, begun !== undefined);
  if (begun !== undefined) return '> ';

  const isRoot = world.programUser.uid === 0;
  const sign = isRoot ? '#' : '$';
  const shown = cwd === vars.HOME && cwd !== '/' ? '~' : cwd;
  if (kind === 'bash') {
    const name = isRoot ? 'root' : 'I have no name!';
    return world.inside.family === 'debian' ? `${name}@${world.hostname}:${shown}${sign} ` : `bash-5.2${sign} `;
  }

  return world.inside.family === 'debian' ? `${sign} ` : `${shown} ${sign} `;
}
