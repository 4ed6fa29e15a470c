// The state of a terminal that persists between runs of the program.
import type { ShellStateDiff } from './shellState.ts';

/** The saved state of one shell. */
export interface SavedShell {
  host: string;
  user: string;
  cwd: string;
  /** The host's boot ID. If it has changed, the host was rebooted and the shell is gone. */
  boot?: string;
  /** The user's changes to variables, aliases, functions and options. */
  memory?: ShellStateDiff;
  /** The command history. `typed` counts the lines not yet written to the history file. */
  history?: string[];
  typed?: number;
}

/** The terminal state that persists between runs of the program. */
export interface TerminalState {
  /** The shells, the outermost first. */
  shells: SavedShell[];
  /** The most recent screen output. */
  screen?: string;
  /** How many of the changes in the cluster's `login` the first shell has applied. */
  appliedChanges?: number;
  /** The app's second and later tabs. */
  otherTabs?: TerminalState[];
  /** Identifies the tab among those of all windows. */
  tabId?: string;
  /** The ID of the tab that the user selected last. Only the first tab has this. */
  selectedTabId?: string;
}

export const newTerminal = (): TerminalState => ({ shells: [] });
