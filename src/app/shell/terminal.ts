// The app's terminal on the simulated hosts. Runs command lines asynchronously and releases the lease while they wait.
import { isatty } from 'node:tty';
import { errorMessage } from '#lib/errors.ts';
import {
  type DriverProgram,
  type DriverWait,
  isIncompleteCommand,
  type ShellFileSystem,
  ShellInterrupted,
  type ShellWindowSize,
} from '#linux/shell/index.ts';
import {
  type HistoryExpansionResult,
  type LineCompletions,
  type TerminalState,
  UserTerminal,
} from '#practice/session/index.ts';
import type { TerminalDeps } from '#practice/terminal/index.ts';
import { connectThroughLease, type LabLease } from '../cluster/index.ts';
import { SharedLease } from '../cluster/sharedLease.ts';
import { recoverMirrors } from '../editor/recovery.ts';
import type { BufferedOutput } from '../run/output.ts';
import { isUnwritable, toDiskError } from '../system/disk.ts';
import { warn } from '../system/report.ts';
import { stdioWindow, type TerminalWindow } from '../system/terminalWindow.ts';
import { CommandLineDriver } from './commandLineDriver.ts';
import { EditorManager } from './editors.ts';
import { writeHomeFile } from './homeFile.ts';
import { createLabCommand, type LabCommandHandler } from './labCommand.ts';
import { LineInputBuffer } from './lineInputBuffer.ts';
import { type RecordedLine, recordBackgroundJobs } from './lineRecorder.ts';
import { PipedInput, stdinChunks } from './pipedInput.ts';
import { recordLineAsSteps } from './splitRecording.ts';
import { TerminalPorts } from './terminalPorts.ts';
import { type CommandLineContext, createLineContext } from './waits.ts';

/** A handle to a running command line. */
export interface RunningCommandLine {
  /** Sends typed input to the command. */
  input(text: string): void;
  endInput(): void;
  /** Ctrl-C. */
  interrupt(): void;
  /** Ctrl-Z. */
  suspend(): void;
  /** `unread` is the typed input that the command did not consume. */
  done: Promise<{ status: number; unread: string }>;
}

export interface AppTerminalOptions {
  /** The lease of the other terminals in this process that use the same cluster. */
  sharedLease?: SharedLease | undefined;
  /** Installs the `cka-lab` program. */
  labCommand?: LabCommandHandler | undefined;
  /** Replaces how the shells reach their cluster. */
  access?: Partial<Omit<TerminalDeps, 'window' | 'files'>>;
}

/** The prefix tells an error of the lab or the real computer from one of a simulated program. */
export const formatLabError = (error: unknown): string => `cka-lab: ${errorMessage(toDiskError(error))}\n`;

/** The delay before the terminal state and history are saved, in milliseconds. */
const saveDelay = 250;

export class InteractiveShell {
  protected readonly terminal: UserTerminal;
  private window: ShellWindowSize = stdioWindow;
  readonly lease: SharedLease;
  readonly services: TerminalPorts;
  protected running: RunningCommandLine | undefined;
  /** The driver of background jobs while no foreground command is running. */
  private idling: { end(): void; ended: Promise<void> } | undefined;
  private saveTimer: NodeJS.Timeout | undefined;
  private isClosed = false;
  /** The number of outer shells that were opened internally and do not belong to the user. */
  outermost = 0;
  protected readonly editors: EditorManager;
  private readonly driver: CommandLineDriver;
  /** The cluster that the terminal is attached to. Undefined if it follows whichever cluster is in use. */
  protected attachedTo: string | undefined;
  private recoveryMessages = '';
  /** Whether the output may come from a third party's scripts. */
  isUntrusted = false;
  /** Where a lab has the user start, if that is not the base host. */
  login: { host: string; user: string } | undefined;
  prompt = '';
  innerPrompt = '';

  constructor(
    lease: LabLease,
    state: TerminalState,
    /** Called shortly after a command line starts or ends, to persist the terminal state and history. */
    private readonly kept: (state: TerminalState) => void,
    readonly env: Readonly<Record<string, string | undefined>> = process.env,
    files?: ShellFileSystem,
    { sharedLease, labCommand, access }: AppTerminalOptions = {},
  ) {
    this.lease = sharedLease ?? new SharedLease(lease);
    this.services = new TerminalPorts(this.lease);
    this.editors = new EditorManager(this.lease, env);
    this.terminal = this.held(
      () =>
        new UserTerminal(
          {
            cluster: () => lease.cluster,
            connect: connectThroughLease(lease),
            window: () => this.window,
            files,
            programs: labCommand && { 'cka-lab': createLabCommand(labCommand, () => this.terminal.state) },
            completeLabCommand: labCommand && ((args) => labCommand(args, false).stdout ?? ''),
            ...access,
          },
          state,
        ),
    );
    this.driver = new CommandLineDriver({
      lease: this.lease,
      services: this.services,
      env,
      terminal: this.terminal,
      editors: this.editors,
      attachedTo: () => this.attachedTo,
      isClosed: () => this.isClosed,
      onStart: () => this.scheduleSave(),
      onWait: (wait) => this.onActivity(wait),
      onResume: (line) => {
        this.window = line.window;
        this.onLine(line);
      },
      onEnd: () => this.note(),
    });
    this.held(() => {
      this.notePrompts();
      this.readClusterRules();
    });
  }

  protected readClusterRules(): void {
    const { isUntrusted = false, login } = this.lease.cluster.state;
    this.isUntrusted = isUntrusted;
    this.login = login?.user === 'root' ? login : undefined;
  }

  /** Called before a command line starts or resumes. */
  protected onLine(_line: CommandLineContext): void {}

  /** Called before each wait, and when the background jobs have ended or paused. */
  protected onActivity(_wait?: DriverWait): void {}

  /** Call after a lab's foreground script has run. */
  applyLoginChanges(): void {
    this.held(() => {
      this.terminal.applyLoginChanges();
      this.note();
    });
  }

  /** Ties the terminal to the current cluster, and recovers the files of editors that did not exit normally. */
  attach(): this {
    this.held(() => {
      this.attachedTo = this.lease.clusterId;
      this.recoveryMessages = recoverMirrors(this.lease).reduce((text, message) => `${text}${message}\n`, '');
    });
    return this;
  }

  /** Whether another window has replaced the cluster that the terminal is attached to. */
  get isReplaced(): boolean {
    if (this.attachedTo === undefined) return false;
    this.lease.refresh();
    return this.lease.clusterId !== this.attachedTo;
  }

  /** Runs `action` on the current host's files while holding the lease, then notifies the kubelets of any changes. */
  withFiles<Result>(action: (files: ShellFileSystem) => Result): Result {
    return this.held(() => this.terminal.changing(() => action(this.terminal.machine.files)));
  }

  writeHomeFile(name: string, text: string): string {
    return this.withFiles(() => writeHomeFile(this.terminal.machine, name, text));
  }

  protected held<Result>(action: () => Result): Result {
    this.lease.resumeBriefly();
    try {
      return action();
    } finally {
      this.lease.suspend();
    }
  }

  /** Caches the prompts, because they are read on every render, when the lease may not be held. */
  protected note(): void {
    if (!this.hasExited) this.notePrompts();
    this.scheduleSave();
  }

  private notePrompts(): void {
    this.prompt = this.terminal.prompt;
    this.innerPrompt = this.terminal.innerPrompt;
  }

  private scheduleSave(): void {
    // Do not save after closing: a command that ends late may find that another cluster is in use.
    if (!this.isClosed) this.saveTimer ??= setTimeout(() => this.saveNow(), saveDelay);
  }

  private saveNow(): void {
    clearTimeout(this.saveTimer);
    try {
      // After a replacement, the saved terminal state belongs to the other window's lab or task.
      if (this.saveTimer && !this.isReplaced) this.kept(this.terminal.state);
    } catch (error) {
      // The shell history is saved again after the next command. A full disk must not close the terminal and its
      // editors.
      if (!isUnwritable(error)) throw error;
    }
    this.saveTimer = undefined;
  }

  get status(): number {
    return this.terminal.hasExited ? 0 : this.terminal.status;
  }

  get remoteHost(): string | undefined {
    const { shells } = this.terminal.state;
    const host = shells.at(-1)?.host;
    return host === shells[0]?.host && !this.login ? undefined : host;
  }

  get hasExited(): boolean {
    return this.terminal.depth <= this.outermost || (this.attachedTo ?? this.lease.clusterId) !== this.lease.clusterId;
  }

  get history(): readonly string[] {
    return this.terminal.history;
  }

  wantsMore(text: string): boolean {
    return isIncompleteCommand(text);
  }

  expand(line: string, begun: readonly string[]): HistoryExpansionResult {
    return this.terminal.expand(line, begun);
  }

  complete(line: string): LineCompletions {
    return this.held(() => this.terminal.complete(line));
  }

  notices(write: (text: string) => void): void {
    this.terminal.notices(write);
  }

  endOfInput(write: (text: string) => void): void {
    this.held(() => {
      this.terminal.endOfInput(write);
      this.note();
    });
  }

  run(text: string, window: TerminalWindow, recorded: RecordedLine = { line: text }): RunningCommandLine {
    this.window = window;
    const input = new LineInputBuffer();
    const line = createLineContext(window, input, { isInteractive: true });
    const run = (): Promise<number> =>
      this.drive(recorded, line, window.write, (emit) => this.terminal.run(text, (more) => emit(window.write, more)));
    const start = (): Promise<number> => this.startLine(text, line, run);
    const child: RunningCommandLine = {
      input: (more) => input.add(more),
      endInput: () => input.end(),
      interrupt: () => {
        input.forget();
        line.control.abort();
      },
      suspend: () => {
        line.isSuspended = true;
        line.control.abort();
      },
      done: (this.idling ? this.quiet().then(start) : start())
        .catch((error): number => {
          if (error instanceof ShellInterrupted) return 130;
          window.write(formatLabError(error));
          return 1;
        })
        .then((status) => {
          this.running = undefined;
          this.startIdling(window);
          return { status, unread: input.takeUnread() };
        }),
    };
    this.running = child;
    return child;
  }

  /** Called when the background jobs have paused. An exam's shell first connects to the cluster of its host. */
  protected startLine(_text: string, _line: CommandLineContext, run: () => Promise<number>): Promise<number> {
    return run();
  }

  /** Runs a script as if the user typed it, keeping stdout and stderr separate. */
  script(
    text: string,
    write: { out(text: string): void; err(text: string): void },
    window: TerminalWindow,
    recorded: RecordedLine = { line: text },
    input = stdinChunks,
  ): Promise<number> {
    const line = createLineContext(window, input, { isInteractive: isatty(0) && isatty(1) });
    return this.drive(recorded, line, write.err, (emit) =>
      this.terminal.script(
        text,
        { out: (more) => emit(write.out, more), err: (more) => emit(write.err, more) },
        new PipedInput(),
      ),
    );
  }

  private drive(
    recorded: RecordedLine,
    line: CommandLineContext,
    writeError: (text: string) => void,
    begin: (emit: BufferedOutput['append']) => DriverProgram<number>,
  ): Promise<number> {
    this.onLine(line);
    return this.driver.drive(
      (emit) =>
        this.terminal.thenReportSettings(
          recordLineAsSteps(this.lease, this.terminal, recorded, (show) =>
            begin((write, text) => {
              show(text);
              emit(write, text);
            }),
          ),
          (text) => emit(writeError, text),
        ),
      line,
    );
  }

  /** Runs background jobs while the prompt is idle. */
  private startIdling(window: TerminalWindow): void {
    if (this.isClosed || this.hasExited || !this.terminal.hasBackground) return;
    const line = createLineContext(window, new LineInputBuffer(), { isBackground: true });
    this.onLine(line);
    const ended = this.driver
      .drive(() => recordBackgroundJobs(this.lease, this.terminal), line)
      .catch((error) => window.write(formatLabError(error)))
      .finally(() => this.onActivity());
    this.idling = { end: () => line.control.abort(), ended };
  }

  protected async quiet(): Promise<void> {
    const { idling: resting } = this;
    this.idling = undefined;
    resting?.end();
    await resting?.ended;
  }

  /** The screen contents from the user's last session, followed by any recovery messages. */
  get screen(): string {
    return (this.terminal.state.screen ?? '') + this.recoveryMessages;
  }

  /** `screen` is the content to restore when the user returns. */
  close(screen?: string): void {
    this.isClosed = true;
    this.running?.interrupt();
    this.idling?.end();
    if (screen !== undefined && !this.hasExited) {
      this.terminal.state.screen = screen + this.terminal.endJobs();
      this.saveTimer ??= setTimeout(() => {});
    } else delete this.terminal.state.screen;
    this.services.close();
    for (const message of this.editors.close()) warn(message);
    this.saveNow();
  }
}
