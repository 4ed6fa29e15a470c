// Shell history, as in bash: loaded from the user's history file on the host, with new lines appended when the shell
// exits.
import { FileError, type Shell, type ShellMachine, tryReadFile } from '#linux/shell/index.ts';
import { joinForHistory } from './lineContinuation.ts';

const maxHistoryLines = 2_000;

const historyPath = (machine: ShellMachine): string =>
  `${machine.homeOf(machine.user) ?? '/nonexistent'}/.bash_history`;

const linesIn = (text: string): string[] => text.split('\n').filter((line) => line !== '');

export const readHistoryFile = (machine: ShellMachine): string[] =>
  linesIn(tryReadFile(machine.files, historyPath(machine)) ?? '');

/** Tracks how many history lines of each shell have not been written to the history file. */
export class HistoryTracker {
  private readonly counts = new WeakMap<Shell, number>();

  countIn(shell: Shell): number {
    return Math.min(this.counts.get(shell) ?? 0, shell.history.length);
  }

  /** Restores the count for a resumed shell. */
  resume(shell: Shell, count: number): void {
    this.counts.set(shell, count);
  }

  add(shell: Shell, typed: string): void {
    const { history } = shell;
    const text = joinForHistory(typed);
    if (history.at(-1) === text) return;
    this.counts.set(shell, this.countIn(shell) + 1);
    history.push(text);
    if (history.length > maxHistoryLines) history.splice(0, history.length - maxHistoryLines);
  }

  /** Appends the new lines to the history file. File errors, such as a full disk, are ignored. */
  write(shell: Shell): void {
    const { machine, history } = shell;
    const count = this.countIn(shell);
    if (count === 0) return;
    const path = historyPath(machine);
    try {
      const isNew = !machine.files.stat(path);
      const kept = isNew ? [] : linesIn(machine.files.read(path));
      machine.files.write(path, `${[...kept, ...history.slice(-count)].slice(-maxHistoryLines).join('\n')}\n`);
      if (isNew) machine.files.chmod(path, 0o600);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
    }
  }
}
