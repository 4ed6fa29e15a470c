// Cooperative scheduling of concurrent shell programs: pipeline stages and background jobs.

import { type Instant, interruptKey, type ServeWait, type Wait } from '#lib/sim/index.ts';
import { deliver, type SignalScope } from './delivery.ts';
import { DeferredControlFlow, ExpansionError, Signaled } from './flow.ts';
import type { DriverProgram, DriverWait, ShellObserver, ShellProgram, ShellWait, ShellWaitResult } from './program.ts';
import { BrokenPipe, sigpipe } from './streams.ts';

export type { ShellProgram } from './program.ts';

/** Thrown into a running command line by its driver on Ctrl-C. */
export class ShellInterrupted extends Error {}

/** Thrown into a running command line by its driver on Ctrl-Z, which turns it into a stopped job. */
export class ShellSuspended extends Error {}

export const sigint = 130;
/** 128 + SIGTSTP */
export const sigtstp = 148;
/** 128 + SIGTERM */
const sigterm = 143;

export class ShellTask {
  wait: ShellWait | undefined;
  /** The task outlives the command line that started it, and Ctrl-C does not affect it. */
  background = false;
  /** The task was stopped with Ctrl-Z and is waiting to be resumed. */
  isStopped = false;
  /** The task is currently executing. Prevents code that it calls from advancing it reentrantly. */
  private isMoving = false;
  private answer: ShellWaitResult;
  private raised: Signaled | undefined;
  /** The task that started it. */
  parent: ShellTask | undefined;
  /** The shells and commands that are running in it, the innermost last. */
  readonly scopes: (SignalScope | 'command')[] = [];
  /** The exit status, once the task has ended. */
  status: number | undefined;

  constructor(
    readonly program: ShellProgram<number>,
    /** The command text shown by `jobs`. */
    readonly text = '',
  ) {}

  get done(): boolean {
    return this.status !== undefined;
  }

  /** Runs the task until its next wait. Returns whether it made progress. */
  advance(): boolean {
    if (this.done || this.isStopped || this.isMoving || (this.wait && !canResume(this.wait))) return false;
    const { answer, raised } = this;
    this.answer = undefined;
    this.raised = undefined;
    this.wait = undefined;
    this.isMoving = true;
    try {
      const step = raised ? this.program.throw(raised) : this.program.next(answer);
      if (step.done) this.status = step.value;
      else this.wait = step.value;
    } catch (error) {
      if (!(error instanceof BrokenPipe || error instanceof Signaled)) throw error;
      this.status = error instanceof Signaled ? error.status : sigpipe;
    } finally {
      this.isMoving = false;
    }

    return true;
  }

  reply(answer: ShellWaitResult): void {
    this.answer = answer;
    this.wait = undefined;
  }

  /**
   * Terminates the innermost command on the task's next turn. Unlike `kill`, it lets the shells around the command
   * continue.
   */
  raise(status: number): void {
    this.raised = new Signaled(status);
    this.wait = undefined;
  }

  /** The task itself, the task that started it, and so on. */
  get lineage(): ShellTask[] {
    return [this, ...(this.parent?.lineage ?? [])];
  }

  kill(status: number): void {
    if (this.done) return;
    this.status = status;
    this.program.return(status);
  }
}

function canResume(wait: ShellWait): boolean {
  if (wait.for === 'stream') return wait.ready();
  if (wait.for === 'serve') return wait.isOver === true;
  return wait.for === 'tasks' && wait.tasks.every((task) => task.done);
}

const isTimedWait = (wait: ShellWait | undefined): wait is Extract<Wait, { for: 'change' | 'instant' }> =>
  wait?.for === 'change' || wait?.for === 'instant';
const deadlineOf = (wait: Extract<Wait, { for: 'change' | 'instant' }>): Instant =>
  wait.for === 'instant' ? wait.at : (wait.until ?? Number.POSITIVE_INFINITY);

/**
 * The waits that are not passed to the driver individually: time, which is shared by all tasks, and conditions that the
 * shell checks itself.
 */
const internalWaits: ReadonlySet<ShellWait['for']> = new Set(['change', 'instant', 'stream', 'tasks', 'serve']);

/** The scheduler yields to the driver after this many task steps. */
const stepsPerYield = 400;

/** Beyond this limit, forking fails as on a host that has run out of processes. */
const maxTasks = 500;

/** Schedules all the tasks of a shell and of the shells that it runs. `Call` identifies a running program. */
export class TaskScheduler<Call> {
  private readonly all = new Set<ShellTask>();
  /**
   * The running programs in start order, each with its task. Builtins are not included because they are not processes.
   */
  readonly programs = new Map<Call, ShellTask | undefined>();
  observer: ShellObserver | undefined;
  /** By background job, and for the foreground: the chunks that endless sources have produced after `bulkBytes`. */
  private readonly bulkChunksByJob = new WeakMap<ShellTask | TaskScheduler<Call>, number>();
  /** The task that is currently executing. */
  private moving: ShellTask | undefined;

  constructor(private readonly now: () => Instant) {}

  add(task: ShellTask): ShellTask {
    task.parent ??= this.moving;
    this.all.add(task);
    return task;
  }

  /** The first task of the current background job. The scheduler itself stands for the foreground. */
  private get currentJob(): ShellTask | TaskScheduler<Call> {
    return this.moving?.lineage.findLast(({ background }) => background) ?? this;
  }

  get bulkChunks(): number {
    return this.bulkChunksByJob.get(this.currentJob) ?? 0;
  }

  countBulkChunk(): void {
    this.bulkChunksByJob.set(this.currentJob, this.bulkChunks + 1);
  }

  /** Records that a shell or a command is running in the current task. Call the returned function when it ends. */
  enter(scope: SignalScope | 'command'): () => void {
    const scopes = this.moving?.scopes ?? [];
    scopes.push(scope);
    return () => void scopes.pop();
  }

  /** Sends a signal to a task and to all the tasks that it started. */
  signal(leader: ShellTask, signal: string): void {
    deliver(
      [...new Set([leader, ...this.all])].filter(({ lineage }) => lineage.includes(leader)),
      signal,
    );
  }

  /** Throws bash's fork error if `count` more tasks would exceed the limit. */
  fork(count: number): void {
    if (this.all.size + count > maxTasks)
      throw new ExpansionError('fork: retry: Resource temporarily unavailable', 254);
  }

  /** Runs a program in a new task and waits for it, so that the caller's frames take up no stack space there. */
  *runInNewTask(program: ShellProgram<number>): ShellProgram<number> {
    const stage = new DeferredControlFlow();
    const task = new ShellTask(stage.run(program));
    task.background = this.moving?.background === true;
    yield { for: 'tasks', tasks: [this.add(task)] };
    stage.rethrow();
    return task.status as number;
  }

  begin(program: Call): void {
    this.programs.set(program, this.moving);
  }

  /** Runs all tasks until `main` ends. Background tasks continue when the next command line runs. */
  *until(main: ShellTask): DriverProgram<number> {
    // The previous command line may have made the change that a background task is waiting for.
    for (const task of this.background) if (task.wait?.for === 'change') task.reply(undefined);
    this.add(main);
    // On Ctrl-C or Ctrl-Z, an exception is thrown in and the shell decides how to proceed. If this generator is closed
    // instead, `main` is killed with it.
    let isEnded = true;
    try {
      for (;;) {
        const isBudgetSpent = this.run();
        if (main.done) return main.status as number;
        // Yield to the driver after a long stretch of work, so that Ctrl-C is handled.
        if (isBudgetSpent) yield { for: 'instant', at: this.now() };
        else yield* this.wait();
      }
    } catch (error) {
      isEnded = false;
      throw error;
    } finally {
      this.all.delete(main);
      if (isEnded) main.kill(sigterm);
    }
  }

  /** Whether there is only one task, and so no job and no pipeline. */
  get hasSingleTask(): boolean {
    return this.all.size === 1;
  }

  /** The running background tasks. */
  get background(): ShellTask[] {
    return [...this.all].filter(({ background, done, isStopped }) => background && !done && !isStopped);
  }

  /** The unfinished jobs, running or stopped, including those of shells that have exited. */
  get jobs(): ShellTask[] {
    return [...this.all].filter(
      ({ background, done, parent }) => background && !done && (!parent?.background || parent.done),
    );
  }

  /** Kills the tasks without running their traps. */
  killAll(sparesForeground: boolean): void {
    for (const task of [...this.all]) {
      if (sparesForeground && !task.lineage.some(({ background }) => background)) continue;
      task.kill(sigterm);
      this.all.delete(task);
    }
  }

  /** Kills the tasks of a command line that cannot continue. None of them runs again, even if a cleanup throws. */
  killForeground(): void {
    const tasks = [...this.all].filter(({ lineage }) => !lineage.some(({ background }) => background));
    for (const task of tasks) this.all.delete(task);
    for (const task of tasks) task.kill(sigterm);
  }

  /** The pending `serve` waits, which the driver handles concurrently with everything else. */
  get serving(): ServeWait[] {
    return [...this.all].flatMap(({ wait, isStopped }) => (wait?.for === 'serve' && !isStopped ? [wait] : []));
  }

  /**
   * Handles Ctrl-C: kills the foreground tasks, unless one handles the interrupt itself, as a shell in a container
   * does.
   */
  interrupt(main: ShellTask): void {
    const reached = [...new Set([main, ...this.all])].filter(
      ({ lineage }) => !lineage.some(({ background }) => background),
    );
    const hearing = reached.filter(({ wait }) => wait && 'handlesInterrupt' in wait && wait.handlesInterrupt);
    for (const task of hearing) task.reply(interruptKey);
    if (hearing.length === 0) deliver(reached, 'INT');
    for (const task of reached) if (task.done) this.all.delete(task);
  }

  /** Handles Ctrl-Z: stops the foreground tasks and returns them. */
  stop(main: ShellTask): ShellTask[] {
    const reached = [...this.all.add(main)].filter(({ background }) => !background);
    for (const task of reached) Object.assign(task, { isStopped: true, background: true });
    return reached;
  }

  /** Advances tasks until none can make progress. Returns true if it stopped early because the step budget ran out. */
  private run(): boolean {
    const { moving } = this;
    try {
      return this.advanceAll();
    } finally {
      this.moving = moving;
    }
  }

  private advanceAll(): boolean {
    let count = 0;
    for (let moved = true; moved;) {
      moved = false;
      // Tasks added during this round run in the next one.
      for (const task of [...this.all]) {
        this.moving = task;
        if (task.advance()) {
          moved = true;
          count += (task.wait?.for === 'stream' ? task.wait.effort : undefined) ?? 1;
        }
        if (task.done) this.all.delete(task);
      }
      if (count > stepsPerYield) return true;
    }
    return false;
  }

  private *wait(): DriverProgram<void> {
    const tasks = [...this.all].filter(({ isStopped }) => !isStopped);
    const requesters = tasks.filter(({ wait }) => wait && !internalWaits.has(wait.for));
    const timing = tasks.filter(({ wait }) => isTimedWait(wait));

    // A background task's request must not block a foreground task that has another wait pending, unless the request
    // completes immediately.
    const own = requesters.find(({ background }) => !background);
    const quick = requesters.find(({ wait }) => wait?.for === 'listen');
    const requester = own ?? quick ?? (timing.some(({ background }) => !background) ? undefined : requesters[0]);
    if (requester) {
      requester.reply(yield requester.wait as DriverWait);
      return;
    }

    const waits = timing.map(({ wait }) => wait as Extract<Wait, { for: 'change' | 'instant' }>);
    const isServing = this.serving.length > 0;
    if (waits.length === 0 && !isServing) throw new Error('the shell waits for itself');

    const first = Math.min(...waits.map(deadlineOf));
    if (isServing || waits.some((wait) => wait.for === 'change'))
      yield first === Number.POSITIVE_INFINITY ? { for: 'change' } : { for: 'change', until: first };
    else yield { for: 'instant', at: first };

    for (const task of timing)
      if (task.wait?.for === 'change' || deadlineOf(task.wait as (typeof waits)[0]) <= this.now())
        task.reply(undefined);
  }
}

export function* waitFor(tasks: readonly ShellTask[]): ShellProgram<number> {
  yield { for: 'tasks', tasks };
  return 0;
}
