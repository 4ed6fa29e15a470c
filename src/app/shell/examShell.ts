// A tab of the exam's terminal. Only one task's cluster runs at a time, but the tab's shells outlive every switch: ssh
// connects to the cluster of its destination, and a command connects to the cluster of the host on which it is typed.
import type { Cluster } from '#cluster/index.ts';
import { errorMessage } from '#lib/errors.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { ShellInterrupted } from '#linux/shell/index.ts';
import type { ShellWait } from '#linux/shell/program.ts';
import type { ExamTerminal } from '#practice/session/exams/terminal.ts';
import type { LineCompletions, TerminalState } from '#practice/session/index.ts';
import { connectThroughLease, connectToApiServer, type LabLease } from '../cluster/index.ts';
import type { SharedLease } from '../cluster/sharedLease.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import { InteractiveShell, type RunningCommandLine } from './terminal.ts';

/** Connects to a task's cluster, and displays the task for a login. Resolves to false if the user declines. */
export type ExamTabHandler = (task: number, isLogin: boolean) => Promise<boolean>;

interface ExamShellOptions {
  lease: LabLease;
  sharedLease: SharedLease | undefined;
  exam: ExamTerminal;
  state: TerminalState;
  save(state: TerminalState): void;
  connectTask: ExamTabHandler;
}

/** These need no running cluster, so leaving an earlier task's host never disturbs another tab. */
const offlineCommands = ['exit', 'logout', 'clear'];

const findTaskOfTab = (exam: ExamTerminal, { shells }: TerminalState): number | undefined =>
  exam.findTaskOf(shells.map(({ host }) => host));

/** Returns the task whose host the tab is logged in to, unless that task is connected. */
function findSuspendedTask(exam: ExamTerminal, state: TerminalState): number | undefined {
  const task = findTaskOfTab(exam, state);
  return task === exam.connectedTask ? undefined : task;
}

class ExamShell extends InteractiveShell {
  private readonly terminalId: string | undefined;
  /** The running command line, and the task whose hosts it uses. */
  private line: { text: string; task: number | undefined } | undefined;

  constructor(
    private readonly options: ExamShellOptions,
    /** While this has a cluster, the shells use it instead of the connected one. */
    private readonly suspended: { cluster: Cluster | undefined },
  ) {
    const { lease, sharedLease, state, save, exam } = options;
    const connect = connectThroughLease(lease);
    super(lease, state, save, process.env, undefined, {
      sharedLease,
      access: {
        cluster: () => suspended.cluster ?? lease.cluster,
        connect: (server) => (suspended.cluster ? connectToApiServer(suspended.cluster, server) : connect(server)),
        beforeSsh: (host, isLogin) => this?.beforeSsh(host, isLogin),
      },
    });
    suspended.cluster = undefined;
    this.terminalId = exam.id;
  }

  override get isReplaced(): boolean {
    return this.options.exam.id !== this.terminalId;
  }

  override get hasExited(): boolean {
    return this.terminal.hasExited;
  }

  private get suspendedTask(): number | undefined {
    return findSuspendedTask(this.options.exam, this.terminal.state);
  }

  listCommands(sparesForeground = false): string[] {
    return [...(this.line && !sparesForeground ? [this.line.text] : []), ...this.terminal.jobs];
  }

  killCommands(sparesForeground = false): string[] {
    const messages = this.editors.close();
    void this.quiet();
    this.held(() => this.terminal.killTasks(sparesForeground));
    this.services.reconcile([]);
    return messages;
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
      write(`${errorMessage(error)}\n`);
    }
  }

  override writeHomeFile(name: string, text: string): string {
    return this.changeHost(() => super.writeHomeFile(name, text));
  }

  override run(text: string, window: TerminalWindow): RunningCommandLine {
    this.line = { text, task: findTaskOfTab(this.options.exam, this.terminal.state) };
    const running = super.run(text, window);
    const done = running.done.finally(() => {
      this.line = undefined;
    });
    return { ...running, done };
  }

  protected override async startLine(
    text: string,
    window: TerminalWindow,
    run: () => Promise<number>,
  ): Promise<number> {
    this.followCluster();
    const task = this.suspendedTask;
    if (task !== undefined && offlineCommands.includes(text.trim())) return this.runOffline(text, window);
    if (task !== undefined && !(await this.connectTask(task, false))) throw new ShellInterrupted();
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

  private beforeSsh(host: string, isLogin: boolean): ShellWait | undefined {
    const { line, options } = this;
    const task = options.exam.findTaskOf([host]);
    if (task === undefined || !line) return undefined;
    line.task ??= task;
    if (line.task === task && task === options.exam.connectedTask && !isLogin) return undefined;
    const connect = async (): Promise<string | undefined> => {
      if (line.task !== task)
        return formatLimitNotice('using the hosts of two tasks in one command line', 'Use one line for each task.');
      return (await this.connectTask(task, isLogin)) ? undefined : '';
    };
    return { for: 'callback', run: () => connect().catch((error) => `cka-lab: ${errorMessage(error)}\n`) };
  }

  private async connectTask(task: number, isLogin: boolean): Promise<boolean> {
    if (!(await this.options.connectTask(task, isLogin))) return false;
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
