// The execution environment of one program in a container: its clock, files, network and output. The program can be
// replayed from the start at any time.

import { afterAwakeTime, awakeBetween, type Instant, type Wait } from '#lib/sim/index.ts';
import type { NetworkClient } from '#lib/wire/index.ts';
import {
  type ErrorFormatter,
  homeOf,
  type LoopCheckpoint,
  type NetworkEnvironment,
  type ResumableLoop,
  type Shell,
  type ShellCommand,
  ShellInterpreter,
  type ShellIo,
  type SystemView,
  shellDialectOptions,
  tryReadFile,
} from '#linux/shell/index.ts';
import type {
  ContainerProgram,
  ContainerStartContext,
  OpenLines,
  ProgramReplayState,
  ProgramUser,
  SharedProcess,
} from '../program.ts';
import { type ReplayLog, withNetworkReplay } from '../replayLog.ts';
import { getErrorFormatter } from './errorFormatters.ts';
import { ContainerFiles } from './files.ts';
import type { ContainerOutputChunk } from './lines.ts';
import { createContainerNetworkEnvironment } from './networkEnvironment.ts';
import { createStandardStreams } from './stdio.ts';
import { createContainerProc, createContainerSystem } from './system.ts';
import { interactiveShell, withDialogue } from './terminal.ts';
import type { ImageToolset } from './toolset.ts';
import type { ContainerTerminal, ContainerWait, ContainerWorld, HaltReason, SentSignal } from './world.ts';

/** Minimum duration of a command, in milliseconds. */
const commandTime = 1;
/** Cost of simulating one network request, in steps of the budget. */
const requestSteps = 20;
/** The same for a UDP exchange, which is usually a DNS lookup. */
const datagramSteps = 8;
/**
 * Requests are slow to simulate, and a loop that retries one gets the same response throughout a prediction. So a
 * prediction with a budget spends at most this many steps on requests that are more than `afterMs` in the future.
 */
const futureRequests = { steps: 200, afterMs: 2000 };
/** A program that takes this many steps without sleeping is treated as a busy loop. */
const maxStepsWithoutSleep = 20_000;

/** Iterations of an infinite loop that are enough to observe its behavior. */
const sampledIterations = 3;
/**
 * An infinite loop that sends requests more often than `maxIterationMs` runs only about once per `intervalMs`, and only
 * in the last `windowMs` of a pause, or its last `intervalMs` if nothing reads the result.
 */
const loadSampling = { maxIterationMs: 100, intervalMs: 250, windowMs: 30_000 };
/** Minimum number of steps between checkpoints at a loop head. */
const checkpointIntervalSteps = 40;
/** Number of recent log lines to generate when loop iterations are skipped. */
const maxLogLines = 5_000;

export class SimulatedContainerWorld implements ContainerWorld {
  clock: Instant;
  readonly files: ContainerFiles;
  readonly chunks: ContainerOutputChunk[] = [];
  readonly ports: { port: number; since: Instant; text: string }[] = [];
  readonly signals: SentSignal[] = [];
  private networkSteps = 0;
  private futureNetworkSteps = 0;
  readonly requests = new Map<string, number>();
  readonly traps = new Map<string, string>();
  readonly columns = 80;
  readonly rows = 24;
  readonly root: string = '';
  child: ContainerProgram | undefined;
  mainProcess:
    | { start: ContainerStartContext; program: ContainerProgram | undefined; usage(): { cpu: number; memory: number } }
    | undefined;
  terminal = false;
  session: ContainerTerminal | undefined;
  cores = 0;
  memory = 0;
  usesNetwork = false;
  outOfMemory = false;
  inputKnownUntil = Number.POSITIVE_INFINITY;
  isEndless = false;
  from: ProgramReplayState['from'];
  /** The shell that handles signals. */
  private handler: Shell | undefined;
  private readonly shells: Shell[] = [];
  private isSignalled = false;
  private last: { state: string; at: Instant; lines: number; done: number } | undefined;
  /** Output lines that have no trailing newline yet. */
  readonly open: OpenLines;
  private rounds = 0;
  /** The counters at the start of the current iteration of an infinite loop. */
  private iterationStart: { at: Instant; steps: number; requests: ReadonlyMap<string, number> } | undefined;
  /** The steps of iterations that were counted instead of simulated. */
  private skippedSteps = 0;
  private hadSideEffect = false;
  private kept = 0;
  private steps = 0;
  private stepsSinceSleep = 0;
  /** The step count at the last wait. */
  private waitedAt = 0;
  private halted: HaltReason | undefined;
  private remembering: NetworkClient | undefined;
  private readonly known = new Map<string, ShellCommand>();

  constructor(
    readonly start: ContainerStartContext,
    readonly inside: ImageToolset,
    readonly until: Instant,
    /** Maximum number of steps to simulate in one run. */
    private readonly budget: number,
    /** Recorded inputs from earlier runs of the main process. */
    readonly replayLog?: ReplayLog,
    /** Records what the program reads from files, and when a write wakes it. */
    private readonly fileLog = replayLog,
  ) {
    this.from = start.past?.from;
    this.open = { ...this.from?.open };
    this.clock = this.from?.at ?? start.at;
    this.files = new ContainerFiles(
      start,
      () => this.clock,
      fileLog,
      start.kernel && (() => createContainerProc(this)),
    );
  }

  readonly now = (): Instant => this.clock;

  get system(): SystemView {
    return createContainerSystem(this);
  }

  get hostname(): string {
    return this.start.hostname;
  }

  get programUser(): ProgramUser {
    return this.start.user ?? { uid: 0, gid: 0, groups: [0] };
  }

  get before(): number {
    return this.start.before ?? 0;
  }

  get pid(): number {
    return this.before + (this.mainProcess ? 37 : 1);
  }

  get user(): string {
    return this.programUser.uid === 0 ? 'root' : String(this.programUser.uid);
  }

  get tools(): 'busybox' | 'gnu' {
    return this.inside.family === 'debian' ? 'gnu' : 'busybox';
  }

  homeOf(user: string): string | undefined {
    return homeOf(this.files, user);
  }

  textOf(path: string): string | undefined {
    return tryReadFile(this.files, path);
  }

  program(name: string): ShellCommand | undefined {
    if (name === 'bash -i') return interactiveShell;
    const known = this.known.get(name) ?? this.inside.program(name);
    if (known) this.known.set(name, known);
    const repl = this.session && this.inside.repl?.(name);
    return known && repl ? withDialogue(known, repl) : known;
  }

  fallbackProgram(): ShellCommand | undefined {
    return this.inside.fallbackProgram?.();
  }

  /** Empty, because containers have no command completion. */
  programs(): readonly string[] {
    return [];
  }

  errorFormatter(name: string): ErrorFormatter | undefined {
    return getErrorFormatter(name, this.inside.family);
  }

  /**
   * Fast-forwards a loop. An iteration that returns to the same state without new input will repeat, so iterations too
   * old to appear in the retained log are skipped.
   */
  private fastForwardLoop(checkpoint: LoopCheckpoint, replayLog: ReplayLog): void {
    const state = JSON.stringify(checkpoint);
    const done = this.files.written.length + this.requests.size;
    const { last } = this;
    this.last = { state, at: this.clock, lines: this.chunks.length, done };
    if (last?.state !== state || last.done !== done || !replayLog.hadNoNewInputs()) return;

    const period = this.clock - last.at;
    const lines = this.chunks.length - last.lines;
    const times = Math.floor((this.until - this.clock) / period) - Math.ceil(maxLogLines / Math.max(lines, 1));
    if (times > 0) this.last.at = this.clock = afterAwakeTime(this.start, this.clock, times * period);
  }

  takeCheckpoint(): LoopCheckpoint | undefined {
    this.replayLog?.open();
    return this.rounds === 0 ? this.from : undefined;
  }

  atHead(loop: ResumableLoop): void {
    this.rounds += 1;
    this.skipLoadIterations();
    this.saveCheckpoint(loop);
    if (loop.isEndless) this.iterationStart = { at: this.clock, steps: this.steps, requests: new Map(this.requests) };
  }

  /** Counts the iteration of a load generator that has just ended several times, in the clock and in the load. */
  private skipLoadIterations(): void {
    const { iterationStart: before, requests } = this;
    if (!before || [...requests].every(([key, count]) => count === before.requests.get(key))) return;
    const duration = awakeBetween(this.start, before.at, this.clock);
    if (duration <= 0 || duration >= loadSampling.maxIterationMs) return;

    const skipped = Math.floor(loadSampling.intervalMs / duration) - 1;
    for (const [key, count] of requests) requests.set(key, count + skipped * (count - (before.requests.get(key) ?? 0)));
    this.skippedSteps += skipped * (this.steps - before.steps);
    this.clock = afterAwakeTime(this.start, this.clock, skipped * duration);
  }

  /** Skips the start of a long pause, if the load generator changes nothing. Call it only at a checkpoint. */
  private skipOldLoad(replayLog: ReplayLog): void {
    this.hadSideEffect ||= replayLog.hadSideEffect || this.files.written.length > 0 || this.signals.length > 0;
    if (this.skippedSteps === 0 || this.hadSideEffect || this.signalDue !== undefined) return;

    const windowMs = this.start.isUnobserved ? loadSampling.intervalMs : loadSampling.windowMs;
    const skipped = awakeBetween(this.start, this.clock, this.until) - windowMs;
    if (skipped > 0) this.clock = afterAwakeTime(this.start, this.clock, skipped);
  }

  private saveCheckpoint({ isEndless, head }: ResumableLoop): void {
    // A session replays its command from the start, so it must not forget anything.
    if (!this.replayLog?.isCaughtUp || this.session) return;
    // Each iteration of a load generator is expensive, and one shows what all of them do.
    const isLoadGenerator = this.skippedSteps > 0;
    if (this.until !== Number.POSITIVE_INFINITY) {
      const checkpoint = isLoadGenerator || this.steps - this.kept >= checkpointIntervalSteps ? head() : undefined;
      if (!checkpoint) return;
      this.kept = this.steps;
      this.known.clear();
      if (isEndless) this.skipOldLoad(this.replayLog);
      this.fastForwardLoop(checkpoint, this.replayLog);
      const open = this.open.stdout || this.open.stderr ? { open: { ...this.open } } : {};
      this.from = { ...checkpoint, at: this.clock, ...open };
      this.replayLog.forget();
    } else if (isEndless && (isLoadGenerator || this.rounds > sampledIterations) && !this.signalDue)
      this.halted = 'endless';
    if (isEndless) this.isEndless = true;
  }

  /** The time of the pending incoming signal, if any. */
  private get signalDue(): Instant | undefined {
    return this.isSignalled ? undefined : this.start.signal?.at;
  }

  /** Advances the clock to `at` and delivers the pending signal if it is due. */
  private reach(at: Instant): void {
    this.clock = at;
    if (this.signalDue === undefined || this.signalDue > at) return;
    this.isSignalled = true;
    this.handler?.signals.push((this.start.signal as { name: string }).name);
  }

  beforeCommand(): Wait | undefined {
    if (this.halted) return { for: 'change' };
    const done = afterAwakeTime(this.start, this.clock, commandTime);
    if (done > this.until) return { for: 'instant', at: this.clock + commandTime };
    this.reach(done);
    if (!this.exceedsStepLimit()) return undefined;
    this.halted = 'budget';
    return { for: 'change' };
  }

  /** Counts one step and returns whether a limit is exceeded, either in total or since the last sleep. */
  private exceedsStepLimit(): boolean {
    this.steps += 1;
    this.stepsSinceSleep += 1;
    if (this.futureNetworkSteps > futureRequests.steps) return true;
    return this.steps + this.networkSteps > this.budget || this.stepsSinceSleep > maxStepsWithoutSleep;
  }

  companions(): readonly SharedProcess[] {
    const { companions } = this.start;
    if (!companions) return [];
    return this.replayLog ? this.replayLog.recall(companions) : companions();
  }

  signal(pid: number, signal: string): boolean {
    const other = this.companions().find((each) => each.pid === pid);
    if (!other && !createContainerProc(this).pids().includes(pid)) return false;
    if (!other) this.signals.push({ at: this.clock, pid: pid - this.before, signal });
    else if (other.outside !== undefined)
      this.signals.push({ at: this.clock, pid: other.outside, signal, isOutside: true });
    return true;
  }

  trapped(signal: string, action: string | undefined, shell: Shell): void {
    this.handler = shell;
    if (action === undefined) this.traps.delete(signal);
    else this.traps.set(signal, action);
  }

  network(): NetworkClient | undefined {
    this.usesNetwork = true;
    const { network } = this.start;
    this.remembering ??= network && (this.replayLog ? withNetworkReplay(network, this.replayLog) : network);
    return this.remembering;
  }

  get networkEnvironment(): NetworkEnvironment {
    return createContainerNetworkEnvironment(this);
  }

  private countNetworkSteps(steps: number): void {
    this.networkSteps += steps;
    const { predictedAt, signal } = this.start;
    // An infinite loop is only sampled, and the response to a signal is not predicted again.
    if (predictedAt === undefined || !Number.isFinite(this.budget) || this.isEndless || signal) return;
    if (this.clock > predictedAt + futureRequests.afterMs) this.futureNetworkSteps += steps;
  }

  sentDatagram(): void {
    this.countNetworkSteps(datagramSteps);
  }

  sent(host: string, port: number): void {
    this.countNetworkSteps(requestSteps);
    const key = `${host}:${port}`;
    this.requests.set(key, (this.requests.get(key) ?? 0) + 1);
  }

  due(wait: ContainerWait): Instant {
    if (this.halted || (wait.for !== 'instant' && wait.for !== 'change')) return Number.POSITIVE_INFINITY;
    const wakeAt = wait.for === 'instant' ? wait.at : wait.until;
    // Time during which the host is suspended does not count toward the wait.
    const limit =
      wakeAt === undefined || wakeAt === Number.POSITIVE_INFINITY
        ? Number.POSITIVE_INFINITY
        : afterAwakeTime(this.start, this.clock, wakeAt - this.clock);
    return Math.max(
      Math.min(wait.for === 'instant' ? limit : Math.min(this.nextWrite(), limit), this.signalDue ?? limit),
      this.clock,
    );
  }

  private nextWrite(): Instant {
    return this.fileLog?.recordedWakeUp ?? this.files.nextChange();
  }

  pass(wait: ContainerWait): HaltReason | undefined {
    if (this.halted) return this.halted;
    if (wait.for !== 'instant' && wait.for !== 'change') return 'input';
    const at = this.due(wait);
    if (at > this.inputKnownUntil) this.halted = 'forever';
    else if (at > this.until || at === Number.POSITIVE_INFINITY) {
      if (this.until !== Number.POSITIVE_INFINITY) this.clock = this.until;
      this.halted = (wait.for === 'instant' ? wait.at : wait.until) === undefined ? 'forever' : 'until';
    } else {
      const isPause = at > this.clock + commandTime;
      if (isPause) this.stepsSinceSleep = 0;
      // Commands are counted when they start. A program that sleeps in an internal loop starts none, so count the wait
      // instead.
      if (!(isPause && this.steps > this.waitedAt) && this.exceedsStepLimit()) this.halted = 'budget';
      this.waitedAt = this.steps;
    }
    if (!this.halted && wait.for === 'change' && at >= this.nextWrite()) this.fileLog?.wakeUp(at);
    if (!this.halted) this.reach(at);
    return this.halted;
  }

  wake(at: Instant): void {
    this.halted = undefined;
    this.clock = at;
  }

  get isHalted(): boolean {
    return this.halted !== undefined;
  }

  get isInEndlessLoop(): boolean {
    return this.iterationStart !== undefined;
  }

  get hasBackgroundTask(): boolean {
    return this.shells.some(({ tasks }) => tasks.background.length > 0);
  }

  get age(): number {
    return awakeBetween(this.start, this.start.past?.from?.at ?? this.start.at, this.clock);
  }

  private get processorTime(): number {
    return (this.steps + this.skippedSteps) * commandTime;
  }

  get isBusy(): boolean {
    return this.cores > 0 || this.memory > 0 || (this.halted !== 'forever' && this.processorTime > this.age / 100);
  }

  usage(): { cpu: number; memory: number } {
    const share = this.age > 0 ? Math.min(1, this.processorTime / this.age) : 0;
    return { cpu: Math.round((this.cores || share) * 1e9), memory: this.memory || 700_000 };
  }

  recordOutput(stream: ContainerOutputChunk['stream'], text: string, at = this.clock): void {
    if (!text) return;
    this.chunks.push({ at, text, stream });
    const end = text.lastIndexOf('\n');
    this.open[stream] = end < 0 ? (this.open[stream] ?? '') + text : text.slice(end + 1);
  }

  io(input: string | undefined): ShellIo {
    return createStandardStreams(this, input);
  }

  shell(name = 'sh', interactive = false): Shell {
    const { env, directory = '/' } = this.start;
    const shell = new ShellInterpreter({
      machine: this,
      environment: env,
      cwd: this.root === '' ? directory : '/',
      name,
      interactive,
      errorFormatter: this.errorFormatter(name),
      options: shellDialectOptions(this, name),
    });
    if (env.PWD === undefined) shell.variables.mark('PWD', { exported: false });
    this.shells.push(shell);
    return shell;
  }
}
