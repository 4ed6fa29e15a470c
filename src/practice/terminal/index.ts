// The user's terminal: a stack of nested shells with their hosts and history. Runs one command line at a time.

import { recordFileNotices } from '#cluster/fileNotices.ts';
import type { Cluster } from '#cluster/index.ts';
import { takeUnseenNotices } from '#cluster/notices.ts';
import { allMachines } from '#cluster/state.ts';
import type { Transport } from '#kubernetes/client/index.ts';
import { getOwn } from '#lib/json.ts';
import type { ServeWait } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';
import {
  CallbackSink,
  type DriverProgram,
  type InputSource,
  isIncompleteCommand,
  type Shell,
  type ShellCommand,
  type ShellFileSystem,
  ShellInterpreter,
  type ShellIo,
  type ShellMachine,
  type ShellWindowSize,
  TerminalSource,
  TextSource,
  takeJobNotices,
} from '#linux/shell/index.ts';
import {
  buildLoginEnvironment,
  type CommandEnvironment,
  createHostCommands,
  getUserAccount,
  type HostMachine,
  SimulatedHostMachine,
  startupScript,
} from '#node/commands/index.ts';
import { createCommandEnvironment, withHostPrograms } from './commandEnvironment.ts';
import { completeLine, type LineCompletions } from './completion/index.ts';
import { createCompletionRunner } from './completion/runner.ts';
import { expandHistory, type HistoryExpansionResult } from './historyExpansion.ts';
import { runWithFileWatch, withFileWatch } from './hostFileWatcher.ts';
import { createErrorSink, LineObserver } from './lineObserver.ts';
import { applyShellChanges, findRepairHost, loginOf, returnHome } from './login.ts';
import { expandPrompt } from './prompt.ts';
import { newTerminal, type SavedShell, type TerminalState } from './savedState.ts';
import { runInstantly } from './scripts/unattended.ts';
import { HistoryTracker, readHistoryFile } from './shellHistory.ts';
import { diffShellState, restoreShellState, snapshotShell } from './shellState.ts';

export { newTerminal, type SavedShell, type TerminalState };

/** The terminal's dependencies. `cluster` may return a different object for each command line. */
export interface TerminalDeps {
  cluster(): Cluster;
  connect(server: string): Transport | undefined;
  window(): ShellWindowSize;
  readonly beforeSsh?: CommandEnvironment['beforeSsh'];
  readonly clusterId?: CommandEnvironment['clusterId'];
  /** Programs that exist only in this terminal, on every host. */
  readonly programs?: Readonly<Record<string, ShellCommand>> | undefined;
  readonly completeLabCommand?: ((args: readonly string[]) => string) | undefined;
  /** The file system to use when the first shell runs on the user's own computer. */
  readonly files?: ShellFileSystem | undefined;
}

/** 128 + SIGTERM */
const sigtermStatus = 143;

export class UserTerminal {
  readonly state: TerminalState;
  readonly observer = new LineObserver();
  private readonly shells: Shell[] = [];
  /** The initial snapshot of each shell. */
  private readonly fresh = new WeakMap<Shell, ReturnType<typeof snapshotShell>>();
  private readonly typed = new HistoryTracker();
  private readonly cluster = (): Cluster => this.surroundings.cluster();

  constructor(
    private readonly surroundings: TerminalDeps,
    kept: TerminalState = newTerminal(),
  ) {
    const land = this.environment();
    const hostCommands = createHostCommands({
      enter: (machine, cwd, isLogin, environment) => this.push(machine, cwd, isLogin, environment),
    });
    const installed = { ...hostCommands, ...surroundings.programs };
    const login = loginOf(this.cluster().state);
    const first = { host: login.host, user: login.user, cwd: getUserAccount(login.user).home };
    const state = { ...kept };
    this.state = state;
    for (const { host, user, cwd, boot, memory, history, typed = history?.length ?? 0 } of state.shells.length > 0
      ? state.shells
      : [first as SavedShell]) {
      const found = land.hosts().find(({ name }) => name === host);
      if (this.shells.length > 0 && boot !== undefined && found?.facts.bootID !== boot) break;
      if (!found) continue;
      this.push(
        new SimulatedHostMachine(land, found, user, installed, () => this.surroundings.window(), surroundings.files),
        cwd,
      );
      if (memory) restoreShellState(this.shell, memory);
      if (history) this.shell.history.splice(0, Number.POSITIVE_INFINITY, ...history);
      this.typed.resume(this.shell, typed);
      this.shell.status = 0;
    }

    if (state.shells.length === 0) {
      delete state.appliedChanges;
      this.enterRepairHost();
    }
    this.applyLoginChanges();
  }

  private enterRepairHost(memory?: SavedShell['memory']): void {
    const host = findRepairHost(this.cluster().state);
    if (!host) return;

    const machine = this.machine as HostMachine;
    this.push(machine.as(machine.user, host), getUserAccount(machine.user).home);
    if (memory) restoreShellState(this.shell, memory);
    returnHome(this.shell);
  }

  /** Applies to the first shell what the lab's foreground scripts have changed since the last call. */
  applyLoginChanges(): void {
    const { host, user, changes } = loginOf(this.cluster().state);
    const [shell] = this.shells;
    const isLogin = shell?.machine.hostname === host && shell.machine.user === user && !this.surroundings.files;
    if (isLogin && changes.length > 0) {
      applyShellChanges(shell, changes.slice(this.state.appliedChanges ?? 0));
      this.state.appliedChanges = changes.length;
    }
    this.saveState();
  }

  /** Call after the cluster was replaced. Returns false if a shell is not where the user starts in the new one. */
  returnHome(): boolean {
    const { state } = this.cluster();
    const { host, user, changes } = loginOf(state);
    const isAtLogin = this.machine.user === user && this.shells.every(({ machine }) => machine.hostname === host);
    if (isAtLogin) returnHome(this.shell);
    return isAtLogin && changes.length === 0 && !findRepairHost(state);
  }

  /**
   * Call after the cluster was replaced. Replaces all shells with a login, which gets the history of the shell at
   * `index` and, if `keepsMemory` is set, its variables, aliases and functions.
   */
  reopenAtLogin(index: number, keepsMemory: boolean): void {
    const { history, memory } = this.state.shells[index] ?? {};
    const { host, user } = loginOf(this.cluster().state);
    const machine = this.machine as HostMachine;
    this.shells.length = 0;

    const found = machine.environment.hosts().find(({ name }) => name === host);
    this.push(machine.as(user, found), getUserAccount(user).home);
    if (memory && keepsMemory) restoreShellState(this.shell, memory);
    this.shell.history.splice(0, Number.POSITIVE_INFINITY, ...(history ?? []));
    returnHome(this.shell);
    this.enterRepairHost(keepsMemory ? memory : undefined);
    delete this.state.appliedChanges;
    this.applyLoginChanges();
  }

  private get shell(): Shell {
    return this.shells.at(-1) as Shell;
  }

  get status(): number {
    return this.shell.status;
  }

  /** The host of the current shell. */
  get machine(): ShellMachine {
    return this.shell.machine;
  }

  /** Whether the last shell has exited. */
  get hasExited(): boolean {
    return this.depth === 0;
  }

  /** The number of nested shells. */
  get depth(): number {
    return this.shells.length;
  }

  /** The history of the current shell, oldest first. */
  get history(): readonly string[] {
    return this.hasExited ? [] : this.shell.history;
  }

  /** The primary prompt, such as `candidate@base:~$ `. */
  get prompt(): string {
    return expandPrompt(this.shell, 'PS1');
  }

  /** The continuation prompt. */
  get innerPrompt(): string {
    return expandPrompt(this.shell, 'PS2');
  }

  /**
   * Performs history expansion. `begun` holds the preceding lines of the same command, which may contain an
   * unterminated quote.
   */
  expand(line: string, begun: readonly string[]): HistoryExpansionResult {
    const found = expandHistory(line, this.history, begun);
    if ('text' in found && found.onlyShown) this.typed.add(this.shell, found.text);
    return found;
  }

  /** Runs a command line. `write` receives the terminal output. */
  *run(text: string, write: (text: string) => void): DriverProgram<number> {
    if (text.trim() !== '' && !text.startsWith(' ')) this.typed.add(this.shell, text);
    const { shell } = this;
    const out = new CallbackSink(write, true);
    const { effects } = this.machine;
    const err = createErrorSink(write, () => effects, true);
    const io: ShellIo = { input: new TerminalSource(), out, err, more: new Map() };

    // The requests of an earlier background job must not get this line's label.
    const label = this.hasBackground ? '' : text;
    const status = yield* this.observer.label(label, runWithFileWatch(this.cluster, shell.run(text, io)));
    if (shell.ended) this.end(shell, write);
    this.closeDisconnectedShells(write);
    this.notices(write);
    this.saveState();
    return status;
  }

  /** Runs work that changes host files, then notifies the affected kubelets. */
  changing<Result>(action: () => Result): Result {
    return withFileWatch(this.cluster, action);
  }

  /** Runs background jobs while the terminal is idle. */
  *rest(): DriverProgram<void> {
    if (this.hasExited) return;
    yield* runWithFileWatch(this.cluster, this.shell.rest());
  }

  get hasBackground(): boolean {
    return !this.hasExited && this.shell.tasks.background.length > 0;
  }

  /** The commands of the jobs that are running in the background or stopped. */
  get jobs(): string[] {
    return this.shells[0]?.tasks.jobs.map(({ text }) => text) ?? [];
  }

  /** Kills the jobs and, unless `sparesForeground` is set, the running command line. The shells stay open. */
  killTasks(sparesForeground = false): void {
    this.shells[0]?.tasks.killAll(sparesForeground);
  }

  /** Ends the running command line with status 1. Jobs continue. */
  failCommandLine(): void {
    this.shell.status = 1;
    this.shell.tasks.killForeground();
  }

  /** The programs that are listening on ports of this terminal's host and waiting for connections. */
  get serving(): ServeWait[] {
    return this.hasExited ? [] : this.shell.tasks.serving;
  }

  /** Prints the notices for finished jobs that precede the next prompt. */
  notices(write: (text: string) => void): void {
    if (!this.hasExited) write(takeJobNotices(this.shell));
  }

  /** Runs a command line of the user, and then prints the new notices about settings that are not simulated. */
  *thenReportSettings(program: DriverProgram<number>, write: (text: string) => void): DriverProgram<number> {
    const status = yield* program;
    recordFileNotices(this.cluster().state);
    const notices = takeUnseenNotices(this.cluster().state);
    if (notices) write(notices);
    return status;
  }

  /** Ctrl-D at an empty prompt. */
  endOfInput(write: (text: string) => void): void {
    this.leave(write);
    this.saveState();
  }

  /** Runs a script in the current shell without adding it to the history or saving the terminal state. */
  *script(
    text: string,
    write: { out(text: string): void; err(text: string): void },
    input: InputSource = new TextSource(),
  ): DriverProgram<number> {
    const { machine } = this;
    // Each command of a piped script has a log of its own.
    const err = createErrorSink(write.err, () => machine.effects);
    const io: ShellIo = { input, out: new CallbackSink(write.out), err, more: new Map() };
    return yield* runWithFileWatch(this.cluster, this.shell.run(text, io));
  }

  /** Returns completions for the word before the cursor: commands, files, and the suggestions of programs. */
  complete(line: string): LineCompletions {
    const { cluster, connect, completeLabCommand } = this.surroundings;
    return completeLine(this.shell, line, createCompletionRunner(this.shell, cluster(), connect, completeLabCommand));
  }

  private environment(): CommandEnvironment {
    const { surroundings, cluster, observer } = this;
    const hosts = (): HostState[] => allMachines(cluster().state);
    return {
      ...createCommandEnvironment(cluster),
      hosts,
      beforeSsh: surroundings.beforeSsh,
      clusterId: surroundings.clusterId,
      taskOf: (host) => getOwn(cluster().state.examTask?.otherTasks ?? cluster().state.bastion?.tasks ?? {}, host),
      connect(server) {
        withHostPrograms(cluster());
        const transport = surroundings.connect(server);
        return transport && observer.observeTransport(transport);
      },
      effects: () => observer.effects,
      touch(host) {
        observer.effects?.noteChange();
        cluster().touch(host);
      },
    };
  }

  private push(
    machine: HostMachine,
    cwd: string,
    isLogin = true,
    inherited: Readonly<Record<string, string>> = {},
  ): void {
    const known = machine.files.stat(cwd)?.directory ? cwd : '/';
    const shell = new ShellInterpreter(
      {
        machine,
        environment: { ...buildLoginEnvironment(machine), ...inherited },
        cwd: known,
        name: isLogin ? '-bash' : 'bash',
        interactive: true,
        history: this.surroundings.files ? [] : readHistoryFile(machine),
      },
      undefined,
      this.shells[0]?.tasks,
    );
    this.shells.push(shell);

    // The startup script is skipped on the user's own computer, where it has already run.
    if (!this.surroundings.files) runInstantly(shell, startupScript(machine, isLogin));
    shell.status = 0;

    const fresh = snapshotShell(shell);
    for (const name of Object.keys(inherited)) fresh.delete(`variable ${name}`);
    this.fresh.set(shell, fresh);
  }

  /** Removes a shell that has ended. After `exec bash`, another shell has already replaced it. */
  private end(shell: Shell, write: (text: string) => void): void {
    if (shell === this.shell) this.leave(write);
    else this.shells.splice(this.shells.indexOf(shell), 1);
  }

  /** Kills background jobs when the user leaves the terminal, and returns bash's notices about them. */
  endJobs(): string {
    return this.shells
      .map((shell) => {
        for (const { task } of shell.jobs) task.kill(sigtermStatus);
        return takeJobNotices(shell);
      })
      .join('');
  }

  private leave(write: (text: string) => void): void {
    const [gone] = this.shells.splice(-1);
    if (gone) this.typed.write(gone);
    const back = this.shells.at(-1);
    if (!gone || !back) return;
    write(gone.name === '-bash' ? 'logout\n' : 'exit\n');
    if (gone.machine.hostname !== back.machine.hostname) write(`Connection to ${gone.machine.hostname} closed.\n`);
    back.status = gone.status;
  }

  /**
   * Closes the shells on a host that went down, and all shells nested in them. If that includes the first shell, a new
   * one opens immediately.
   */
  private closeDisconnectedShells(write: (text: string) => void): void {
    const gone = this.shells.findIndex(({ machine }) => (machine as HostMachine).isGone);
    const machine = this.shells[gone]?.machine as HostMachine | undefined;
    if (!machine) return;
    for (const shell of this.shells.splice(gone)) this.typed.write(shell);
    if (gone === 0) this.push(machine.as(machine.user), getUserAccount(machine.user).home);
    write(`Connection to ${machine.hostname} closed by remote host.\nConnection to ${machine.hostname} closed.\n`);
    this.shell.status = 255;
  }

  /** Brings `state` up to date. Only a caller of `script` has to. */
  saveState(): void {
    const bootOf = ({ host, hostname }: HostMachine): Partial<SavedShell> =>
      hostname === this.shells[0]?.machine.hostname ? {} : { boot: host.facts.bootID };
    this.state.shells = this.shells.map((shell) => {
      const { machine, cwd } = shell;
      const memory = diffShellState(shell, this.fresh.get(shell) ?? new Map());
      const typed = { history: [...shell.history], typed: this.typed.countIn(shell) };
      return {
        host: machine.hostname,
        user: machine.user,
        cwd,
        ...bootOf(machine as HostMachine),
        ...(memory ? { memory } : {}),
        ...typed,
      };
    });
  }
}

export { isIncompleteCommand };
