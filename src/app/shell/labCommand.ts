// The `cka-lab` program on the simulated hosts. It passes its arguments to the app, which owns the current lab.
import type { ShellCommand } from '#linux/shell/index.ts';
import type { SavedShell, TerminalState } from '#practice/terminal/index.ts';

export interface LabCommandResult {
  status: number;
  stdout?: string;
  stderr?: string;
}

/** `isTerminal` is false if the output is redirected. The handler runs while the lease is released. */
export type LabCommandHandler = (
  args: readonly string[],
  isTerminal: boolean,
  shell?: SavedShell,
  columns?: number,
) => LabCommandResult;

export const createLabCommand = (handle: LabCommandHandler, state: () => TerminalState): ShellCommand =>
  function* ({ args, out, err, shell }) {
    const result: LabCommandResult = yield {
      for: 'callback',
      run: () => handle(args, out.terminal === true, state().shells.at(-1), shell.machine.columns),
    };
    if (result.stdout) out.push(result.stdout);
    if (result.stderr) err.push(result.stderr);
    return result.status;
  };
