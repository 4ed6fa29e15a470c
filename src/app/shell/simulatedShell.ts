// `cka-lab shell` on Windows: the simulated bash of the base host, because tasks and solutions need its syntax.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { packageDirectory } from '../content/packageFolder.ts';
import { writeOut } from '../system/stdio.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import type { LabCommandHandler } from './labCommand.ts';
import { sshLogin } from './ssh.ts';
import type { InteractiveShell } from './terminal.ts';

/** Runs the real `cka-lab`, so that its commands work as in the user's own shell. They get no input. */
const runLabCommand: LabCommandHandler = (args, isTerminal) => {
  const output = isTerminal ? 'inherit' : 'pipe';
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(packageDirectory(), 'bin', 'cka-lab.js'), ...args],
    { stdio: ['ignore', output, output], encoding: 'utf8', env: { ...process.env, CKA_LAB_SHELL: 'cka-lab' } },
  );
  return { status: status ?? 1, ...(!isTerminal && { stdout, stderr }) };
};

/** Resolves to the exit status. `interact` reads and runs command lines until the shell exits. */
export async function runSimulatedShell(
  window: TerminalWindow,
  interact: (shell: InteractiveShell) => Promise<void>,
): Promise<number> {
  writeOut("This is the lab's simulated bash. For your own shell, run `cka-lab shell --native`.\n");
  for (;;) {
    const shell = await sshLogin([], window, runLabCommand);
    if (typeof shell === 'number') return shell;
    await interact(shell);
    // A terminal ends with its cluster, as after `cka-lab reset`.
    if (!shell.isReplaced) return shell.status;
  }
}
