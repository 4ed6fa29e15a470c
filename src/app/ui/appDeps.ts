// The app's dependencies, which the CLI supplies: the session and a shell for the terminal.
import type { EffectLog } from '#lib/effects.ts';
import type { Translations } from '#practice/i18n/index.ts';
import type { ObjectNode, ObjectQuery } from '#practice/live/dashboard/objects.ts';
import type { RequestTrace } from '#practice/live/trace/index.ts';
import type { ExamReport, HistoryExpansionResult, LineCompletions, Session } from '#practice/session/index.ts';
import type { DisputeReport } from '#practice/session/review/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import type { BackgroundRunner } from '../background/runner.ts';
import type { ClusterPoller } from '../cluster/clusterPoller.ts';
import type { Dashboard } from '../cluster/dashboard.ts';
import type { TutorialWatcher } from '../cluster/tutorialWatcher.ts';
import type {
  ExamTabHandler,
  LabCommandHandler,
  LabCommandResult,
  RunningCommandLine,
  TerminalWindow,
} from '../shell/index.ts';
import type { Preferences } from '../store/preferences.ts';
import type { WhyFunction } from './text/why.ts';

export type { LabCommandHandler, LabCommandResult, LineCompletions, RunningCommandLine, TerminalWindow };

export interface AppShell {
  readonly prompt: string;
  /** The continuation prompt. */
  readonly innerPrompt: string;
  /** The exit status of the last command line. */
  readonly status: number;
  /** The current host, if it differs from the starting host. */
  readonly remoteHost?: string | undefined;
  /** Whether the last shell has exited. */
  readonly hasExited: boolean;
  /** Whether another window has replaced the cluster that this shell was opened on. */
  readonly isReplaced?: boolean;
  /** Whether the output may come from a third party's scripts. */
  readonly isUntrusted?: boolean;
  /** Receives a function that runs a slow action so that Ctrl-C cancels it. */
  setActionRunner?(run: <Result>(action: () => Result) => Result): void;
  /** Applies what a lab's foreground script has changed, such as the directory. */
  applyLoginChanges?(): void;
  /** The command history, oldest first. */
  readonly history: readonly string[];
  /** Whether the text is an incomplete command. */
  wantsMore(text: string): boolean;
  /** Expands history references such as `!!`. `begun` holds the preceding lines of the same command. */
  expand(line: string, begun: readonly string[]): HistoryExpansionResult;
  /** Returns completions for the last word of the text, which starts at the result's `from`. */
  complete(text: string): LineCompletions;
  /** Prints notices for finished jobs. Called when the user enters an empty line. */
  notices(write: (text: string) => void): void;
  /** Ctrl-D at an empty prompt. */
  endOfInput(write: (text: string) => void): void;
  /** Reports what the line does to `recorded.effects`. */
  run(line: string, window: TerminalWindow, recorded?: { line: string; effects: EffectLog }): RunningCommandLine;
  /** In an exam, returns the running command line and the jobs, which include suspended editors. */
  listCommands?(sparesForeground?: boolean): string[];
  /** Kills the listed commands, and returns where the unsaved text of their editors is. */
  killCommands?(sparesForeground?: boolean): string[];
  /**
   * Writes a new file to the user's home directory on the current host and returns its location, such as `~/web.yaml on
   * node01`.
   */
  writeHomeFile(name: string, text: string): string;
  /** The screen contents from the user's last session. */
  readonly screen?: string;
  /** Closes the shell. `screen` is the terminal output to show again when the user reopens it. */
  close(screen?: string): void;
}

export interface ShellOptions {
  /** Handles `cka-lab` at the prompt. Without it, the program does not exist. */
  labCommand?: LabCommandHandler | undefined;
}

/** The shells of a work screen's tabs. */
interface TabShells {
  /** Whether a saved tab is still to be restored. */
  hasUnopened(): boolean;
  /**
   * Opens the next saved tab, or else a new one on the base host. After `discard`, the tab is not restored again. An
   * exam's tabs need `connectTask`. After `select`, the tab is the one that is selected when they are restored.
   */
  open(connectTask?: ExamTabHandler): { shell: AppShell; discard(): void; wasSelected?: boolean; select?(): void };
}

/** Watches a cluster while it is in use. */
export type AppClusterObserver = Pick<ClusterPoller, 'cluster' | 'watch' | 'close' | 'listens' | 'type'>;

export interface AppDeps {
  session: Session;
  /** Does slow work in another process. */
  background: Pick<BackgroundRunner, 'prepare' | 'runReviewJob' | 'runTickJob' | 'runHelpJob' | 'wake' | 'stop'>;
  /** While the app is idle, it leaves the cluster alone, as if it were closed. */
  setIdle(isIdle: boolean): void;
  /** Brings the cluster up to date, and handles keys meanwhile. */
  catchUp(): Promise<void>;
  /** The Kubernetes version of new clusters and of the built-in labs. */
  getKubernetesVersion(): string;
  /** `shell` is the one in which the user has typed `cka-lab why`. */
  openWhy(shell?: SavedShell): WhyFunction;
  /** Returns an observer for the cluster in use. */
  observeCluster(): AppClusterObserver;
  /** Returns the path of the last network request that a command has sent in the cluster in use. */
  readLastRequest(): RequestTrace | undefined;
  /** Returns the terminal tabs of the current lab, task or sandbox in their saved state. */
  openTabs(options?: ShellOptions): TabShells;
  /** Returns the commands that other windows are running in the cluster of the connected exam task. */
  listCommandsElsewhere(): string[];
  /** Opens a new shell on the drill cluster. */
  openDrillShell(): AppShell;
  /** Watches the current cluster until closed. `changed` is called on each update. */
  openDashboard(changed: () => void): Pick<Dashboard, 'overview' | 'error' | 'now' | 'describe' | 'close'>;
  /** Calls `changed` with the task's objects, or undefined if they cannot be read. Returns a function that stops it. */
  watchObjects(query: ObjectQuery, changed: (roots: readonly ObjectNode[] | undefined) => void): () => void;
  /** Replaces the user's cluster with a new one, which is the standard one unless it keeps its profile and version. */
  newCluster(options?: { keepsProfile: boolean }): void;
  /** Turns the sandbox's placeholders on or off, and returns whether they are now on. */
  togglePlaceholders(): boolean;
  /** Watches the tutorial until closed. `changed` is called when the step's status changes. */
  watchTutorial(changed: () => void): Pick<TutorialWatcher, 'recheck' | 'skip' | 'close'>;
  readPreferences(): Preferences;
  /** Saves the given preferences and keeps the others. */
  savePreferences(preferences: Partial<Preferences>): void;
  /** Maps the code of each language to its own name. */
  listLanguages(): ReadonlyMap<string, string>;
  /** Changes `translations`, now and for later starts. */
  setLanguage(language: string): void;
  /** The wall-clock time, in milliseconds. It continues steadily if the computer's clock is set back. */
  now(): number;
  /**
   * In milliseconds. `typing` is the longest pause between keys that are still meant for a terminal that has closed.
   * `enter` is how long Enter still goes to the prompt after a next step is offered.
   */
  typeAheadDelays: { typing: number; enter: number };
  /** Saves a report as a new file on the user's computer and resolves to its path. */
  saveReport(report: ExamReport): Promise<string>;
  /** Saves the bug report of a dispute as a new file in the user's home directory, and returns its name. */
  saveDispute(report: DisputeReport): string;
  /** The explanatory messages, in the user's language. */
  readonly translations: Translations;
}
