// A lab's script while it runs in simulated time. Repeated work costs simulated time, so that a time limit also stops a
// loop that never waits, and the clock advances for a loop that polls without sleeping.
import type { Cluster } from '#cluster/index.ts';
import type { Instant, Wait } from '#lib/sim/index.ts';
import {
  CallbackSink,
  describeCrash,
  type DriverProgram,
  type DriverWait,
  type ShellInterpreter,
  type ShellObserver,
  type ShellPosition,
  TextSource,
} from '#linux/shell/index.ts';
import type { LabScript } from '../../labs/index.ts';
import { runWithFileWatch } from '../terminal/hostFileWatcher.ts';
import { ScriptTrace } from './trace.ts';
import { answerUnattended } from './unattended.ts';

/** What a command that has run before costs, in milliseconds. API clients are by far the slowest to simulate. */
const costOf = (program: string | undefined): number => (/(?:^|\/)(?:kubectl|helm)$/.test(program ?? '') ? 500 : 5);
/** The shortest wait in a loop, in milliseconds. */
const shortestRepeatedWait = 250;
/**
 * Loops and long computations yield regularly. After the first few, each yield costs time, and more within one command,
 * which does more work between two yields.
 */
const yieldCosts = { free: 20, inLoopMs: 1000, inCommandMs: 8000, limit: 1200 };

/** With eval, a loop can run new text forever. Beyond this many texts, every command counts as repeated. */
const maxSources = 500;

export class ScriptProcess implements ShellObserver {
  readonly trace: ScriptTrace;
  /** The script's exit status. Its background jobs may still be running. */
  status: number | undefined;
  /** The script and its background jobs have ended. */
  isDone = false;
  /** When the script continues. If `wakesOnChange` is set, it also continues after any event in the cluster. */
  wakesAt: Instant;
  wakesOnChange = false;
  /** When the script last started a command for the first time, or when the first `sleep` at some place ends. */
  progressedAt: Instant;
  private readonly program: DriverProgram<void>;
  private readonly seen = new Map<string, Set<number>>();
  private isFirstSleep = false;
  private debt = 0;
  private yields = 0;
  /** Whether a command has started since the last yield. */
  private hasStartedCommand = false;

  constructor(
    private readonly cluster: Cluster,
    readonly shell: ShellInterpreter,
    readonly script: LabScript,
  ) {
    this.trace = new ScriptTrace(script);
    this.wakesAt = cluster.now;
    this.progressedAt = cluster.now;
    this.program = runWithFileWatch(() => cluster, this.run());
    shell.tasks.observer = this;
  }

  private *run(): DriverProgram<void> {
    this.status = yield* this.shell.runToExit(this.script.text, {
      input: new TextSource(),
      out: new CallbackSink((text) => this.trace.write('stdout', text)),
      err: new CallbackSink((text) => this.trace.write('stderr', text)),
      more: new Map(),
    });
    yield* this.shell.rest();
  }

  onCommand(shell: ShellPosition, [name]: readonly string[]): Wait | undefined {
    const { now } = this.cluster;
    if (this.status === undefined) this.trace.recordCommand(shell);
    this.hasStartedCommand = true;
    const places = this.seen.get(shell.source) ?? new Set();
    const isNew = !places.has(shell.place) && this.seen.size < maxSources;
    this.isFirstSleep = isNew && name === 'sleep';
    if (isNew) {
      this.seen.set(shell.source, places.add(shell.place));
      this.progressedAt = Math.max(this.progressedAt, now);
      return undefined;
    }
    this.debt += costOf(name);
    if (this.debt < 1000) return undefined;
    const at = now + this.debt;
    this.debt = 0;
    return { for: 'instant', at };
  }

  onFailure(shell: ShellPosition, place: number, status: number): void {
    if (this.status === undefined) this.trace.recordFailure(shell, place, status);
  }

  /** Runs the script until it has to wait for the clock or the cluster. `limit` is when it will be stopped. */
  resume(limit: Instant): void {
    try {
      let step = this.program.next();
      while (!step.done && !this.block(step.value, limit)) step = this.program.next(answerUnattended(step.value));
      this.isDone = step.done === true;
    } catch (error) {
      const { message, status } = describeCrash('bash', error);
      this.trace.write('stderr', `${message}\n`);
      this.status ??= status;
      this.isDone = true;
    }
  }

  /** Returns false if the wait needs no time. */
  private block(wait: DriverWait, limit: Instant): boolean {
    if (wait.for !== 'instant' && wait.for !== 'change') return false;
    const { now } = this.cluster;
    const until = wait.for === 'instant' ? wait.at : (wait.until ?? Number.POSITIVE_INFINITY);
    this.wakesOnChange = wait.for === 'change' && until > now;
    if (until <= now) {
      this.yields += 1;
      const cost = this.hasStartedCommand ? yieldCosts.inLoopMs : yieldCosts.inCommandMs;
      this.hasStartedCommand = false;
      if (this.yields <= yieldCosts.free) return false;
      this.wakesAt = this.yields > yieldCosts.limit ? Number.POSITIVE_INFINITY : now + cost;
    } else this.wakesAt = this.isFirstSleep || this.wakesOnChange ? until : Math.max(until, now + shortestRepeatedWait);
    if (this.isFirstSleep && this.wakesAt <= limit) this.progressedAt = Math.max(this.progressedAt, this.wakesAt);
    this.isFirstSleep = false;
    return true;
  }
}
