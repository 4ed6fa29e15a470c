// A terminal during an exam, in the app or on the command line. Only one task's cluster runs at a time, but the shells
// outlive every switch: ssh connects to the cluster of its destination, and a command to that of its own host.

import type { Cluster } from '#cluster/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { type DriverWait, ShellInterrupted } from '#linux/shell/index.ts';
import type { ShellWait } from '#linux/shell/program.ts';
import { findSimpleCommands, type SimpleCommand } from '#linux/shell/syntaxTree.ts';
import type { ExamTerminal } from '#practice/session/exams/terminal.ts';
import type { LineCompletions, TerminalState } from '#practice/session/index.ts';
import { connectThroughLease, connectToApiServer, type LabLease } from '../cluster/index.ts';
import { createCommandPublisher } from '../cluster/runningCommands.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import type { RecordedLine } from './lineRecorder.ts';
import { type AppTerminalOptions, formatLabError, InteractiveShell, type RunningCommandLine } from './terminal.ts';
import type { CommandLineContext } from './waits.ts';

/** Connects to a task's cluster, and displays the task for a login. Resolves to false if the user declines. */
export type ExamTabHandler = (task: number, isLogin: boolean, isTyped: boolean) => Promise<boolean>;

interface ExamShellOptions extends AppTerminalOptions {
  lease: LabLease;
  exam: ExamTerminal;
  state: TerminalState;
  save(state: TerminalState): void;
  connectTask: ExamTabHandler;
  /** Whether one command line or script may use the hosts of several tasks. */
  allowsSeveralTasks?: boolean;
}

/** These need no running cluster, so leaving an earlier task's host never disturbs another tab. */
const offlineCommands = ['exit', 'logout', 'clear'];

const textFilters = ['less', 'more', 'cat', 'head', 'tail', 'grep'];
const clusterClients = ['kubectl', 'helm', 'ssh', 'scp'];

/** Whether a command uses nothing of its host, such as each part of `clear; cka-lab exam task 2 | less`. */
function isHostless({ values: [name = '', subcommand = ''], redirects, isPiped }: SimpleCommand): boolean {
  if (redirects.some((redirect) => redirect !== '2>&1')) return false;
  if (name === 'cka-lab') return !clusterClients.includes(subcommand);
  return name === 'clear' || (isPiped && textFilters.includes(name));
}

function needsHost(text: string): boolean {
  const commands = findSimpleCommands(text);
  return commands.length === 0 || !commands.every(isHostless);
}

const findTaskOfTab = (exam: ExamTerminal, { shells }: TerminalState): number | undefined =>
  exam.findTaskOf(shells.map(({ host }) => host));

/** Returns the task whose host the tab is logged in to, unless that task is connected. */
function findSuspendedTask(exam: ExamTerminal, state: TerminalState): number | undefined {
  const task = findTaskOfTab(exam, state);
  return task === exam.connectedTask ? undefined : task;
}

export class ExamShell extends InteractiveShell {
  protected terminalId: string | undefined;
  /** The running command line, and the task whose hosts it uses. */
  private foreground: { text: string; task: number | undefined; isEditing?: boolean } | undefined;
  private readonly publish: (commands: readonly string[]) => void;

  constructor(
    protected readonly options: ExamShellOptions,
    /** While this has a cluster, the shells use it instead of the connected one. */
    private readonly suspended: { cluster: Cluster | undefined } = { cluster: undefined },
  ) {
    const { lease, sharedLease, state, save, exam, access } = options;
    const connect = connectThroughLease(lease);
    super(lease, state, save, process.env, undefined, {
      sharedLease,
      access: {
        cluster: () => suspended.cluster ?? lease.cluster,
        connect: (server) => (suspended.cluster ? connectToApiServer(suspended.cluster, server) : connect(server)),
        beforeSsh: (...args) => this?.beforeSsh(...args),
        ...access,
      },
    });
    suspended.cluster = undefined;
    this.terminalId = exam.id;
    this.publish = createCommandPublisher(lease);
  }

  override get isReplaced(): boolean {
    return this.options.exam.id !== this.terminalId;
  }

  override get hasExited(): boolean {
    return this.terminal.depth <= this.outermost;
  }

  private get suspendedTask(): number | undefined {
    return this.isReplaced ? undefined : findSuspendedTask(this.options.exam, this.terminal.state);
  }

  listCommands(sparesForeground = false): string[] {
    return [...(this.foreground && !sparesForeground ? [this.foreground.text] : []), ...this.terminal.jobs];
  }

  killCommands(sparesForeground = false): string[] {
    const messages = this.editors.close(sparesForeground);
    void this.quiet();
    this.held(() => this.terminal.killTasks(sparesForeground));
    this.services.reconcile([]);
    this.publish([]);
    return messages;
  }

  /** A command line that waits for a callback is about to connect or is running cka-lab, and must not ask about itself. */
  protected override onActivity(wait?: DriverWait): void {
    if (this.foreground) this.foreground.isEditing = wait?.for === 'editing' || wait?.for === 'editor';
    // The line of a resumed editor is only `fg`.
    if (wait?.for === 'editing') this.publish([[wait.command, ...wait.args].join(' '), ...this.terminal.jobs]);
    else this.publish(this.listCommands(!wait || wait.for === 'callback'));
  }

  override close(screen?: string): void {
    super.close(screen);
    this.publish([]);
  }

  override complete(line: string): LineCompletions {
    const task = this.suspendedTask;
    const cluster = task === undefined ? undefined : this.options.exam.loadSuspended(task);
    return this.withCluster(cluster, () => super.complete(line));
  }

  override endOfInput(write: (text: string) => void): void {
    try {
      this.changeHost(() => super.endOfInput(write));
    } catch (error) {
      write(formatLabError(error));
    }
  }

  override writeHomeFile(name: string, text: string): string {
    return this.changeHost(() => super.writeHomeFile(name, text));
  }

  override run(text: string, window: TerminalWindow, recorded?: RecordedLine): RunningCommandLine {
    const editing: Pick<TerminalWindow, 'handOver' | 'edit'> = {
      handOver: (action) => this.reconnectAfter(window, () => window.handOver(action)),
      edit: (...args) => this.reconnectAfter(window, () => window.edit(...args)),
    };
    const end = this.beginForeground(text);
    // The size of the window can change while the command runs, so it is inherited and not copied.
    const running = super.run(text, Object.assign(Object.create(window), editing), recorded);
    return { ...running, done: running.done.finally(end) };
  }

  override script(...args: Parameters<InteractiveShell['script']>): Promise<number> {
    const [text, , , recorded] = args;
    const end = this.beginForeground(recorded?.line ?? text);
    return super.script(...args).finally(end);
  }

  /** Returns the function to call when the command line has ended. */
  private beginForeground(text: string): () => void {
    this.foreground = { text, task: findTaskOfTab(this.options.exam, this.terminal.state) };
    return () => {
      this.foreground = undefined;
      this.onActivity();
    };
  }

  /** An editor stays open if another window connects to another task, and needs its own cluster back to save. */
  private async reconnectAfter<Result>({ write }: TerminalWindow, edit: () => Promise<Result>): Promise<Result> {
    const { exam } = this.options;
    const task = this.foreground?.isEditing ? exam.connectedTask : undefined;
    const result = await edit();
    if (task === undefined || task === exam.connectedTask || this.isReplaced) return result;
    write(`cka-lab: reconnecting to task ${task} to save your changes.\n`);
    await this.connectTask(task, false, true).catch((error) => write(formatLabError(error)));
    return result;
  }

  protected override async startLine(
    text: string,
    { window }: CommandLineContext,
    run: () => Promise<number>,
  ): Promise<number> {
    this.followCluster();
    const task = this.suspendedTask;
    if (task !== undefined && offlineCommands.includes(text.trim())) return this.runOffline(text, window);
    if (task !== undefined && needsHost(text) && !(await this.connectTask(task, false, true)))
      throw new ShellInterrupted();
    return run();
  }

  private runOffline(text: string, { write }: TerminalWindow): number {
    return this.changeHost(() => {
      const program = this.terminal.run(text, write);
      // Only an alias or a trap could wait.
      if (!program.next().done) program.return(1);
      this.note();
      return this.status;
    });
  }

  private beforeSsh(host: string, isLogin: boolean, isTyped: boolean): ShellWait | undefined {
    const { foreground: line, options } = this;
    const task = options.exam.findTaskOf([host]);
    if (task === undefined || !line || this.isUntrusted) return undefined;

    line.task ??= task;
    if (options.allowsSeveralTasks) line.task = task;
    if (line.task === task && task === options.exam.connectedTask && !isLogin && isTyped) return undefined;

    const connect = async (): Promise<string | undefined> => {
      if (line.task !== task)
        return formatLimitNotice('using the hosts of two tasks in one command line', 'Use one line for each task.');
      return (await this.connectTask(task, isLogin, isTyped)) ? undefined : '';
    };
    return { for: 'callback', run: () => connect().catch(formatLabError) };
  }

  private async connectTask(...args: Parameters<ExamTabHandler>): Promise<boolean> {
    if (!(await this.options.connectTask(...args))) return false;
    this.lease.refresh();
    this.attachedTo = this.lease.clusterId;
    return true;
  }

  /** Another tab or window may have connected to another task since the last command line. */
  private followCluster(): void {
    this.lease.refresh();
    if (!this.isReplaced) this.attachedTo = this.lease.clusterId;
  }

  /** Runs an action that changes the current host and takes no time, without connecting to its cluster. */
  private changeHost<Result>(action: () => Result): Result {
    const task = this.suspendedTask;
    if (task === undefined) return action();
    return this.options.exam.changeSuspended(task, (cluster) => this.withCluster(cluster, action));
  }

  private withCluster<Result>(cluster: Cluster | undefined, action: () => Result): Result {
    this.suspended.cluster = cluster;
    try {
      return action();
    } finally {
      this.suspended.cluster = undefined;
    }
  }
}

/** Restores a saved tab, which may be logged in to the host of any task. */
export function openExamShell(options: ExamShellOptions): ExamShell {
  const task = findSuspendedTask(options.exam, options.state);
  return new ExamShell(options, {
    cluster: task === undefined ? undefined : options.exam.loadSuspended(task),
  }).attach();
}
