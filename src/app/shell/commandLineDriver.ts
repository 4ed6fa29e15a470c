// Drives a command line to completion: performs its waits, and delivers Ctrl-C and Ctrl-Z.
import { tryOr } from '#lib/errors.ts';
import { type DriverProgram, type DriverWait, ShellInterrupted, ShellSuspended } from '#linux/shell/index.ts';
import type { UserTerminal } from '#practice/session/index.ts';
import { ClusterReplacedError } from '../cluster/lease.ts';
import { nextEventTime } from '../cluster/leasedCluster.ts';
import { BufferedOutput } from '../run/output.ts';
import { monotonicNow } from '../system/sleep.ts';
import { brokenPipeExitStatus } from '../system/stdio.ts';
import type { EditorManager } from './editors.ts';
import {
  type CommandLineContext,
  catchUp,
  performTerminalWait,
  resumableWaits,
  type TerminalWaitDeps,
} from './waits.ts';

export interface CommandLineDriverDeps extends TerminalWaitDeps {
  readonly terminal: UserTerminal;
  readonly editors: EditorManager;
  /** The cluster that the terminal is attached to, if any. In an exam, ssh changes it during a wait. */
  attachedTo(): string | undefined;
  isClosed(): boolean;
  /** Called after the program's first step. */
  onStart(): void;
  /** Called before each wait, while the lease is held. */
  onWait(wait: DriverWait): void;
  /** Called before the program resumes after a wait. */
  onResume(line: CommandLineContext): void;
  /** Called after the program ends, while the lease is still held. */
  onEnd(): void;
}

/**
 * How long a command that only computes keeps the lease, in milliseconds. Releasing it saves the cluster, so a slice
 * lasts several times as long as the last save, within these bounds.
 */
const slice = { shortest: 25, longest: 750, perSave: 4 };

const isReaderGone = (): boolean => brokenPipeExitStatus() !== undefined;

/** Stops the command line if the reader of the real output has gone. */
function showOutput(output: BufferedOutput, line: CommandLineContext): void {
  output.show();
  if (isReaderGone()) line.control.abort();
}

export class CommandLineDriver {
  private resumedAt = 0;
  private saveDuration = 0;
  /** The output of the program that is running. A background job writes to it after its own command line has ended. */
  private output: BufferedOutput | undefined;

  constructor(private readonly deps: CommandLineDriverDeps) {}

  /** Holds the lease while the program runs and releases it while the program waits. */
  async drive<Result>(
    begin: (emit: BufferedOutput['append']) => DriverProgram<Result>,
    line: CommandLineContext,
  ): Promise<Result> {
    const { lease } = this.deps;
    const output = new BufferedOutput(() => {
      lease.saveChanges();
      showOutput(output, line);
    });

    // A background job must start even if it is stopped right away, because stopping it is part of its program.
    if (!lease.catchUpBriefly() && !(await catchUp(lease, line)) && !line.isBackground) throw new ShellInterrupted();
    this.resume(line);

    const initialId = lease.clusterId;
    const isReplaced = (): boolean => lease.clusterId !== (this.deps.attachedTo() ?? initialId);
    let program: DriverProgram<Result> | undefined;
    try {
      if (isReplaced()) throw new ClusterReplacedError();
      this.output = output;
      program = begin((write, text) => this.output?.append(write, text));
      let step = program.next();
      this.deps.onStart();
      while (!step.done) {
        const wait = step.value;
        if (this.canSkip(wait, line)) {
          step = program.next();
          continue;
        }
        this.deps.services.reconcile(this.deps.terminal.serving);
        this.deps.onWait(wait);
        let result: unknown;
        if (wait.for === 'editing') result = await this.deps.editors.edit(wait, line, () => output.show());
        else {
          const waiting = this.releaseAndWait(wait, line, output);
          // Resume here, with no await before the program's next step: another terminal could run in between.
          try {
            result = await waiting;
          } finally {
            this.resume(line);
          }
        }
        if (isReplaced()) return this.disconnect(program);
        this.output = output;
        this.deps.onResume(line);
        step = line.control.signal.aborted ? this.stopped(program, wait, result, line) : program.next(result);
      }
      this.deps.services.reconcile(this.deps.terminal.serving);
      this.deps.onEnd();
      lease.suspend();
      output.show();
      return step.value;
    } catch (error) {
      if (program) this.abort(program, line);
      lease.abandon();
      throw error;
    }
  }

  /**
   * Ends a command line after an error on the real computer, so that it does not resume during the next one. Its cleanup
   * fails if the error has unloaded the cluster, and must not hide that error.
   */
  private abort<Result>(program: DriverProgram<Result>, { isBackground }: CommandLineContext): void {
    tryOr(() => program.return(undefined as Result), undefined);
    if (!isBackground) tryOr(() => this.deps.terminal.failCommandLine(), undefined);
  }

  /** Whether the wait only offers to pause a computation, and the current slice is not over yet. */
  private canSkip(wait: DriverWait, { control }: CommandLineContext): boolean {
    if (wait.for !== 'instant' || wait.at > this.deps.lease.cluster.now || control.signal.aborted) return false;
    const duration = Math.min(Math.max(slice.shortest, slice.perSave * this.saveDuration), slice.longest);
    return monotonicNow() - this.resumedAt < duration;
  }

  /**
   * Ends a command line whose cluster was replaced while it waited. The caller discards whatever its cleanup changes.
   */
  private disconnect<Result>(program: DriverProgram<Result>): Result {
    this.deps.services.reconcile([]);
    program.return(undefined as Result);
    this.deps.terminal.killTasks();
    throw new ClusterReplacedError();
  }

  private stopped<Result>(
    program: DriverProgram<Result>,
    wait: DriverWait,
    result: unknown,
    line: CommandLineContext,
  ): IteratorResult<DriverWait, Result> {
    if (line.isBackground)
      return resumableWaits.has(wait.for) ? program.return(undefined as Result) : program.next(result);
    // A program that handles Ctrl-C keeps running and can be interrupted again.
    line.control = new AbortController();
    const step = program.throw(line.isSuspended ? new ShellSuspended() : new ShellInterrupted());
    // A script that traps SIGINT must not outlive its terminal or its reader.
    return (this.deps.isClosed() || isReaderGone()) && !step.done ? program.return(undefined as Result) : step;
  }

  /** Throws at once, with the lease released, if the cluster cannot be saved. */
  private releaseAndWait(wait: DriverWait, line: CommandLineContext, output: BufferedOutput): Promise<unknown> {
    const { lease } = this.deps;
    const next = nextEventTime(lease.cluster);
    const savingSince = monotonicNow();
    lease.suspend();
    this.saveDuration = monotonicNow() - savingSince;
    showOutput(output, line);
    return performTerminalWait(wait, next, line, this.deps).then(async (result) => {
      await catchUp(lease, line);
      return result;
    });
  }

  /** An interrupted command line only cleans up, so it does not wait for the cluster. */
  private resume({ control }: CommandLineContext): void {
    if (control.signal.aborted) this.deps.lease.resumeBriefly();
    else this.deps.lease.resume();
    this.resumedAt = monotonicNow();
  }
}
