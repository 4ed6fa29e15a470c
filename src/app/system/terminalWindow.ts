// The interface between a running command line and its terminal window.

import type { ShellWindowSize } from '#linux/shell/index.ts';
import { writeOut } from './stdio.ts';

/** Receives a command line's output and lets it take over the whole terminal. */
export interface TerminalWindow extends ShellWindowSize {
  write(text: string): void;
  /** Turns input echo off or back on. */
  conceal?(isHidden: boolean): void;
  /** Hands the terminal to another program while `action` runs. */
  handOver<Result>(action: () => Result | Promise<Result>): Promise<Result>;
  /**
   * Opens the built-in editor, for computers with no editor installed. Resolves to undefined if the user exits without
   * saving.
   */
  edit(name: string, text: string): Promise<string | undefined>;
  /** Returns the lines of the task text, which a full-screen editor shows on request. */
  task?(): readonly string[];
}

/** A terminal window that uses this process's standard streams. */
export const stdioWindow: TerminalWindow = {
  columns: 80,
  rows: 24,
  write: writeOut,
  handOver: async (action) => action(),
  edit: async () => undefined,
};
