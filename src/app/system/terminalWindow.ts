// The interface between a running command line and its terminal window.

import type { ShellWindowSize } from '#linux/shell/index.ts';
import { writeOut } from './stdio.ts';

/** What a full-screen editor shows besides the user's files. */
export interface EditorReference {
  /** The lines of the task, starting with its title. Empty if there is no task. */
  task: readonly string[];
  /** The lines of `task` to scroll into view, such as the newest step of a solution. `end` is exclusive. */
  focus?: { start: number; end: number };
  /** The width of the task if it stays beside the file, or 0 if it is shown above the file on request. */
  taskWidth: number;
  /** The list of documentation pages. `text` is Markdown. */
  sections: readonly { title: string; pages: readonly { id: string; title: string; text: string }[] }[];
  /** The keys for the top line, and for the status lines of the task, the list and a page. */
  labels: Readonly<Record<'keys' | 'task' | 'list' | 'page', string>>;
  readClock(): string;
  onPagesOpened(ids: readonly string[]): void;
}

/** Receives a command line's output and lets it take over the whole terminal. */
export interface TerminalWindow extends ShellWindowSize {
  write(text: string): void;
  /** Turns input echo off or back on. */
  conceal?(isHidden: boolean): void;
  /** Discards the lines that are waiting for the next prompt. */
  discardTypeahead?(): void;
  /** Hands the terminal to another program while `action` runs. */
  handOver<Result>(action: () => Result | Promise<Result>): Promise<Result>;
  /**
   * Opens the built-in editor, for computers with no editor installed. Resolves to undefined if the user exits without
   * saving. `requested` is the editor that it stands in for.
   */
  edit(name: string, text: string, requested?: string): Promise<string | undefined>;
  reference?(): EditorReference | undefined;
}

/** A terminal window that uses this process's standard streams. */
export const stdioWindow: TerminalWindow = {
  columns: 80,
  rows: 24,
  write: writeOut,
  handOver: async (action) => action(),
  edit: async () => undefined,
};
