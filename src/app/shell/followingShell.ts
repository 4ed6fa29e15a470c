// The simulated bash of `cka-lab shell` and `cka-lab ssh`. Unlike a terminal of the app, it outlives its
// cluster: it moves on to the next lab or exam.
import { allMachines } from '#cluster/state.ts';
import type { EffectLog } from '#lib/effects.ts';
import type { CommandCall, DriverWait } from '#linux/shell/index.ts';
import { Session, type TerminalState } from '#practice/session/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { returnHome } from '#practice/terminal/login.ts';
import type { LabLease } from '../cluster/index.ts';
import { ClusterReplacedError } from '../cluster/lease.ts';
import { abbreviateCommand, formatConnectQuestion } from '../cluster/runningCommands.ts';
import { createDiskSessionStore } from '../session/diskSessionStore.ts';
import { formatPrompt, isYes } from '../system/confirm.ts';
import { monotonicNow } from '../system/sleep.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import {
  askAtWindow,
  type CliProgramHost,
  type CliResult,
  type CommandLineInterface,
  createCliProgram,
} from './cliProgram.ts';
import { Dotfiles } from './dotfiles.ts';
import { ExamShell } from './examShell.ts';
import type { RecordedLine } from './lineRecorder.ts';
import { suggestCopy } from './missingFile.ts';
import type { RunningCommandLine } from './terminal.ts';
import type { CommandLineContext } from './waits.ts';

type ActionRunner = <Result>(action: () => Result) => Result;

export class FollowingShell extends ExamShell implements CliProgramHost {
  /** The command line that is running, or that ran last. */
  line!: CommandLineContext;
  readonly dotfiles = new Dotfiles();
  private readonly exam: Session['exam'];
  /** The monotonic time at which the last command line ended. */
  lastUsedAt = monotonicNow();
  /** The cluster in which the shells were opened, or to which they have moved. */
  private settledIn: string;
  /** Set while the running line has replaced the cluster, and its own shell has not moved yet. */
  private hasSwitched = false;
  /** The status of the command whose switch of clusters has ended the running line. */
  private switchStatus: number | undefined;
  private exitStatus = 0;
  /** False if the shell runs a script instead of showing a prompt. */
  private hasPrompt = false;
  /** Follows the output of the running line. */
  private advice = '';
  private runAction: ActionRunner = (action) => action();

  constructor(
    lease: LabLease,
    state: TerminalState,
    readonly cli: CommandLineInterface,
  ) {
    const { exam } = new Session(createDiskSessionStore(undefined, lease));
    super({
      lease,
      state,
      exam: exam.terminal,
      save: () => {},
      allowsSeveralTasks: true,
      connectTask: (...args) => this.askAndConnect(...args),
      access: {
        programs: { 'cka-lab': createCliProgram(() => this) },
        completeLabCommand: cli.complete,
        clusterId: () => lease.clusterId,
      },
    });
    this.exam = exam;
    this.attachedTo = this.settledIn = lease.clusterId;
    this.dotfiles.watch(lease.cluster.state);
  }

  /** Lets the user cancel the commands of cka-lab. */
  setActionRunner(run: ActionRunner): void {
    this.runAction = run;
  }

  /** The clusters of an exam's tasks do not replace each other. */
  override get isReplaced(): boolean {
    this.lease.refresh();
    return this.terminalId === undefined ? this.lease.clusterId !== this.settledIn : super.isReplaced;
  }

  override get status(): number {
    return this.terminal.hasExited ? this.exitStatus : super.status;
  }

  override notices(write: (text: string) => void): void {
    this.follow(write);
    super.notices(write);
  }

  protected override onActivity(wait?: DriverWait): void {
    super.onActivity(wait);
    if (wait) this.saveDotfiles();
  }

  protected override note(): void {
    super.note();
    this.saveDotfiles();
  }

  private saveDotfiles(): void {
    if (this.lease.clusterId === this.settledIn) this.dotfiles.save(this.lease.cluster.state);
  }

  get taskHost(): string | undefined {
    return this.exam.view()?.tasks.find(({ state }) => state === 'current')?.hosts[0];
  }

  describeShell({ shell: { machine, cwd } }: CommandCall): SavedShell {
    const { hostname: host, user } = machine;
    const saved = this.terminal.state.shells.findLast((shell) => shell.host === host && shell.user === user);
    return { ...saved, host, user, cwd };
  }

  async runCommand({ shell }: CommandCall, run: () => Promise<CliResult>): Promise<CliResult> {
    const result = await this.runAction(run);
    this.lease.refresh();
    if (this.lease.clusterId === this.attachedTo) return result;
    // What a scenario has typed must not continue in a cluster that is trusted. If the new cluster lacks the host, the
    // rest of a typed line runs on the base host, but a script stops.
    if (!this.isUntrusted && ((this.hasPrompt && this.isReplaced) || this.hasHost(shell.machine.hostname))) {
      this.attachedTo = this.lease.clusterId;
      this.hasSwitched = this.isReplaced;
      // Once the line resumes, this would be recorded as the user's work on the new task.
      if (this.hasSwitched) this.held(() => this.dotfiles.restore(this.lease.cluster.state));
    } else {
      // The driver ends the line, because its cluster was replaced.
      for (const { text } of result.chunks) this.line.window.write(text);
      this.switchStatus = result.status;
    }
    return result;
  }

  afterCommand({ shell }: CommandCall): void {
    if (this.hasSwitched) {
      this.hasSwitched = false;
      this.readClusterRules();
      this.terminal.killTasks(true);
      returnHome(shell);
      if (!this.isUntrusted && this.terminal.returnHome()) this.settle();
    } else this.terminal.applyLoginChanges();
  }

  override run(text: string, window: TerminalWindow, recorded: RecordedLine = { line: text }): RunningCommandLine {
    const onEnd = (effects: EffectLog): void => {
      const cwd = this.terminal.state.shells.at(-1)?.cwd;
      // A lab from a path can type commands for the user, and must not learn which files they have.
      if (cwd && !this.isUntrusted) this.advice = suggestCopy(effects, this.terminal.machine, cwd);
    };
    return super.run(text, window, { ...recorded, onEnd });
  }

  protected override onLine(line: CommandLineContext): void {
    this.line = line;
  }

  protected override async startLine(
    text: string,
    line: CommandLineContext,
    run: () => Promise<number>,
  ): Promise<number> {
    const { write } = line.window;
    const { hostname } = this.terminal.machine;
    this.line = line;
    if (this.follow(write) && this.terminal.machine.hostname !== hostname) {
      write('cka-lab: the command was not run, because another window has replaced the cluster of its host.\n');
      return 1;
    }

    this.switchStatus = undefined;
    this.hasPrompt = true;
    this.advice = '';
    try {
      this.exitStatus = await super.startLine(text, line, run);
    } catch (error) {
      if (!(error instanceof ClusterReplacedError) || this.switchStatus === undefined) throw error;
      this.exitStatus = this.switchStatus;
    } finally {
      if (this.advice) write(this.advice);
      this.follow(write);
      this.lastUsedAt = monotonicNow();
    }

    return this.exitStatus;
  }

  private hasHost(name: string): boolean {
    return this.held(() => allMachines(this.lease.cluster.state).some((host) => host.name === name));
  }

  /** Moves to where the user starts in the cluster that is now in use. Returns false if the shell is already there. */
  private follow(write: (text: string) => void): boolean {
    if (this.hasExited || !this.isReplaced) return false;
    for (const message of this.killCommands()) write(`cka-lab: ${message}\n`);
    this.held(() => {
      const wasUntrusted = this.isUntrusted;
      const { hostname } = this.terminal.machine;
      this.settle();
      this.readClusterRules();
      this.dotfiles.restore(this.lease.cluster.state);
      this.terminal.reopenAtLogin(this.outermost, !wasUntrusted);
      this.outermost = 0;
      // An exam's repair opens a shell on its host, and the one on the base host stays open.
      const isOpen = this.terminal.state.shells.some(({ host }) => host === hostname);
      if (!isOpen) write(`Connection to ${hostname} closed.\n`);
      this.note();
    });
    return true;
  }

  private settle(): void {
    this.attachedTo = this.settledIn = this.lease.clusterId;
    this.terminalId = this.exam.terminal.id;
  }

  /** In a script, every ssh counts as a login, as `cka-lab ssh` does. */
  private async askAndConnect(task: number, isLogin: boolean, isTyped: boolean): Promise<boolean> {
    const { exam, hasPrompt } = this;
    const { window } = this.line;
    const switches = task !== exam.terminal.connectedTask;
    const question = switches && hasPrompt && isTyped && formatConnectQuestion(this.options.lease, task);
    if (question) {
      if (!isYes(await askAtWindow(this.line, formatPrompt(question)))) {
        // The rest of the line and the lines that were pasted after it are meant for the other host.
        window.discardTypeahead?.();
        this.running?.interrupt();
        return false;
      }
    }

    const stopped = switches
      ? this.listCommands(true).map((command) => `"${abbreviateCommand(command)}" was stopped.`)
      : [];
    const messages = stopped.length > 0 ? [...stopped, ...this.killCommands(true)] : [];
    if (hasPrompt) for (const message of messages) window.write(`cka-lab: ${message}\n`);
    this.runAction(() => (isLogin || !hasPrompt ? exam.logIn(task) : exam.connect(task)));
    this.settle();
    return true;
  }
}
