// The simulated bash of `cka-lab shell --simulated` and `cka-lab ssh`. Unlike a terminal of the app, it outlives its
// cluster: it moves on to the next lab or exam task.
import { allMachines } from '#cluster/state.ts';
import { errorMessage } from '#lib/errors.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import type { ShellWait } from '#linux/shell/program.ts';
import { Session, type TerminalState } from '#practice/session/index.ts';
import type { SavedShell } from '#practice/terminal/index.ts';
import { returnHome } from '#practice/terminal/login.ts';
import type { LabLease } from '../cluster/index.ts';
import { ClusterReplacedError } from '../cluster/lease.ts';
import { createDiskSessionStore } from '../session/diskSessionStore.ts';
import { monotonicNow } from '../system/sleep.ts';
import type { TerminalWindow } from '../system/terminalWindow.ts';
import { type CliProgramHost, type CliResult, type CommandLineInterface, createCliProgram } from './cliProgram.ts';
import { InteractiveShell } from './terminal.ts';
import type { CommandLineContext } from './waits.ts';

type ActionRunner = <Result>(action: () => Result) => Result;

export class FollowingShell extends InteractiveShell implements CliProgramHost {
  /** The command line that is running, or that ran last. */
  line!: CommandLineContext;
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
  private isTyped = false;
  private runAction: ActionRunner = (action) => action();

  constructor(
    private readonly labLease: LabLease,
    state: TerminalState,
    readonly cli: CommandLineInterface,
  ) {
    super(labLease, state, () => {}, process.env, undefined, {
      access: {
        programs: { 'cka-lab': createCliProgram(() => this) },
        beforeSsh: (host) => this?.beforeSsh(host),
        clusterId: () => labLease.clusterId,
      },
    });
    this.attachedTo = this.settledIn = labLease.clusterId;
  }

  /** Lets the user cancel the commands of cka-lab. */
  setActionRunner(run: ActionRunner): void {
    this.runAction = run;
  }

  override get hasExited(): boolean {
    return this.terminal.depth <= this.outermost;
  }

  override get status(): number {
    return this.terminal.hasExited ? this.exitStatus : super.status;
  }

  override notices(write: (text: string) => void): void {
    this.follow(write);
    super.notices(write);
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
    if (!this.isUntrusted && (this.isTyped || this.hasHost(shell.machine.hostname))) {
      this.attachedTo = this.lease.clusterId;
      this.hasSwitched = true;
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
      if (!this.isUntrusted && this.terminal.returnHome()) this.settledIn = this.lease.clusterId;
    } else this.terminal.applyLoginChanges();
  }

  protected override onLine(line: CommandLineContext): void {
    this.line = line;
  }

  protected override async startLine(
    _: string,
    { write }: TerminalWindow,
    run: () => Promise<number>,
  ): Promise<number> {
    const { promptHost } = this;
    if (this.follow(write) && this.promptHost !== promptHost) {
      write('cka-lab: the command was not run, because another window has replaced the cluster of its host.\n');
      return 1;
    }
    this.switchStatus = undefined;
    this.isTyped = true;
    try {
      this.exitStatus = await run();
    } catch (error) {
      if (!(error instanceof ClusterReplacedError) || this.switchStatus === undefined) throw error;
      this.exitStatus = this.switchStatus;
    } finally {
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
    this.lease.refresh();
    if (this.hasExited || this.lease.clusterId === this.settledIn) return false;
    for (const message of this.editors.close()) write(`cka-lab: ${message}\n`);
    this.held(() => {
      const wasUntrusted = this.isUntrusted;
      const { hostname } = this.terminal.machine;
      this.attachedTo = this.settledIn = this.lease.clusterId;
      this.readClusterRules();
      this.terminal.killTasks();
      this.services.reconcile([]);
      this.terminal.reopenAtLogin(this.outermost, !wasUntrusted);
      this.outermost = 0;
      if (this.terminal.machine.hostname !== hostname) write(`Connection to ${hostname} closed.\n`);
      this.note();
    });
    return true;
  }

  /** In an exam, connecting to a host of another task opens that task. */
  private beforeSsh(host: string): ShellWait | undefined {
    if (!host.startsWith('cka') || this.isUntrusted) return undefined;
    const open = (): string | undefined => {
      try {
        const { exam } = new Session(createDiskSessionStore(undefined, this.labLease));
        this.runAction(() => exam.openTaskOfHost(host));
      } catch (error) {
        return `cka-lab: ${errorMessage(error)}\n`;
      }
      if (this.lease.clusterId !== this.attachedTo) this.held(() => this.terminal.killTasks(true));
      this.attachedTo = this.settledIn = this.lease.clusterId;
      return undefined;
    };
    return { for: 'callback', run: open };
  }
}
