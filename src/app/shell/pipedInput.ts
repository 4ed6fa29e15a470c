// Passes this process's standard input to a command on a simulated host when it does not run in the app's terminal.

import {
  type DriverWait,
  type ReadingShell,
  type Shell,
  ShellInterpreter,
  type ShellProgram,
  TextSource,
} from '#linux/shell/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { diffShellState, snapshotShell } from '#practice/terminal/shellState.ts';
import { readStdinChunk } from '../system/stdio.ts';

/** A command that a shell has read from the pipe. */
export interface PipedCommand {
  line: string;
  shell: SavedShell;
  /** The exit status. It stays 0 for a command that is still running, such as a `sudo -i` that reads the next lines. */
  status: number;
}

/** From this command on, the rest of a script is recorded as one step, which limits the size of its record. */
const maxSeparateCommands = 200;

/** Returns the command that is about to run, if the wait only announces one. */
export const findAnnouncedCommand = (wait: DriverWait & { piped?: PipedCommand }): PipedCommand | undefined =>
  wait.piped;

export class PipedInput extends TextSource {
  private commandCount = 0;
  /** The state of each shell before its first command. */
  private readonly initialStates = new WeakMap<Shell, ReturnType<typeof snapshotShell>>();

  /** Options such as `set -e` are left out, because a retry restores this shell as an interactive one. */
  private saveShell(shell: ReadingShell): SavedShell {
    const saved = { host: shell.machine.hostname, user: shell.machine.user, cwd: shell.cwd };
    if (!(shell instanceof ShellInterpreter)) return saved;

    const initial = this.initialStates.getOrInsertComputed(shell, () => snapshotShell(shell));
    const changes = Object.entries(diffShellState(shell, initial) ?? {}).filter(([key]) => !key.startsWith('option '));
    return changes.length > 0 ? { ...saved, memory: Object.fromEntries(changes) } : saved;
  }

  /** The driver resumes the wait with the next chunk from `stdinChunks`. */
  override *read(): ShellProgram<string | undefined> {
    return (yield* super.read()) ?? ((yield { for: 'line' }) as string | undefined);
  }

  *runCommand(text: string, shell: ReadingShell, program: ShellProgram<number>): ShellProgram<number> {
    if (++this.commandCount > maxSeparateCommands) return yield* program;
    const previousStatus = shell.status;
    const line = this.commandCount === maxSeparateCommands ? 'bash -s' : text.replace(/^([ \t]*(#.*)?\n)+/, '').trim();
    const piped = { line, shell: this.saveShell(shell), status: 0 };
    const announcement = { for: 'callback', run: () => undefined, piped } as const;
    yield announcement;

    const status = yield* program;
    // A plain `exit` returns the status of the previous command, so it has not failed itself.
    if (!shell.ended || status !== previousStatus) piped.status = status;
    return status;
  }
}

/** Reads on demand, so that unread input remains available to the next process. */
export const stdinChunks = { next: async (): Promise<string | undefined> => readStdinChunk() };

/** Reads a script without the CRLF line endings and the byte order mark that Windows PowerShell adds to a pipe. */
export function createScriptReader(read: () => string | undefined = readStdinChunk): typeof stdinChunks {
  return {
    async next() {
      let text = read();
      while (text?.endsWith('\r')) {
        const more = read();
        if (more === undefined) break;
        text += more;
      }
      return text?.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
    },
  };
}
