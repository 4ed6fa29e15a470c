// Runs the app's slow work, one job at a time, in a child process. The app works without it: an item
// that has not been prepared is prepared when it is opened.
import { type ChildProcess, spawn } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import type { SessionStore } from '#practice/session/index.ts';
import type { ReviewJob, ReviewJobResult } from '#practice/session/review/index.ts';
import type { HelpJob, PreparedHelp } from '#practice/session/ticks/helpTypes.ts';
import type { TickJob, TickJobResult } from '#practice/session/ticks/job.ts';
import { summarizePlanInputs, type UpcomingItem } from '#practice/session/upcoming.ts';
import { packageDirectory } from '../content/packageFolder.ts';
import { frugalAllocatorVariables } from '../system/memory.ts';
import { monotonicNow } from '../system/sleep.ts';
import { encodeHelpJob, encodeReviewJob, encodeTickJob, type JobMessage, type JobReply } from './messages.ts';

/** A process that keeps dying, for example for lack of memory, is not started again after this many times. */
const maxCrashes = 3;
/**
 * The limits of the time between two preparations of an item, in milliseconds. An item that does not expire is still
 * checked, because its entry may have been deleted, and today's list changes at midnight.
 */
const renewalDelay = { min: 15_000, max: 10 * 60_000 };

/** A process that has had no job for this many milliseconds is ended, to free its memory. */
const maxIdleTime = 120_000;

interface QueuedJob {
  /** Called when the job starts, so that it gets the current progress. */
  createMessage(): JobMessage;
  finish(reply: JobReply): void;
}

function lowerPriority({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // The app's own priority is already lower, or the process has exited.
  }
}

export class BackgroundRunner {
  private child: ChildProcess | undefined;
  private running: QueuedJob | undefined;
  /** The results of these belong to the open screen, so they precede the preparations. */
  private jobs: QueuedJob[] = [];
  private preparations: QueuedJob[] = [];
  /** The monotonic time at which each requested item is due again. Infinity while it is being prepared. */
  private renewals = new Map<string, number>();
  /** Ticks and requested help have a process of their own, because a preparation can take seconds. */
  private urgentRunner: BackgroundRunner | undefined;
  private idleTimer: NodeJS.Timeout | undefined;
  /** Set while there is no process, because the last one was idle. */
  private isResting = false;
  private lastTick: JobMessage | undefined;
  private crashes = 0;
  private isStopped = false;

  /** `program` is the script that has the command `background`. It defaults to this installation's cka-lab. */
  constructor(
    private readonly store: Pick<SessionStore, 'readProgress' | 'readExam'>,
    private readonly program?: string,
    /** The user waits for these jobs, so their process keeps the app's priority. */
    private readonly isUrgent = false,
  ) {}

  /**
   * Prepares the items in this order, instead of those that were requested earlier and have not started. Repeating a
   * request prepares only the items that have expired.
   */
  prepare(items: readonly UpcomingItem[]): void {
    const { store } = this;
    const inputs = [summarizePlanInputs(store.readProgress()), store.readExam()?.startedAt];
    const requested = new Map(items.map((item) => [JSON.stringify([item, inputs]), item]));
    this.renewals = new Map([...this.renewals].filter(([key]) => requested.has(key)));
    this.preparations = [...requested]
      .filter(([key]) => (this.renewals.get(key) ?? 0) <= monotonicNow())
      .map(([key, item]) => ({
        createMessage: () => {
          this.renewals.set(key, Number.POSITIVE_INFINITY);
          return { kind: 'preparation', item, progress: store.readProgress(), exam: store.readExam() };
        },
        finish: ({ renewAfter = renewalDelay.max }) => {
          this.renewals.set(key, monotonicNow() + Math.min(Math.max(renewAfter, renewalDelay.min), renewalDelay.max));
        },
      }));
    if (this.preparations.length > 0) this.scheduleNext();
  }

  /** It never settles after `stop`. */
  runReviewJob(job: ReviewJob): Promise<ReviewJobResult> {
    return new Promise((resolve, reject) => {
      this.jobs.push({
        createMessage: () => encodeReviewJob(job),
        finish: ({ result }) => (result ? resolve(result) : reject(new Error('the background job failed'))),
      });
      this.scheduleNext();
    });
  }

  /** Serializes the cluster at once. Precedes all other jobs. The result is undefined if the job is obsolete or has failed. */
  runHelpJob(job: HelpJob, isUrgent: boolean): Promise<PreparedHelp | undefined> {
    const runner = isUrgent ? this.openUrgentRunner() : this;
    const message = encodeHelpJob(job);
    return new Promise((resolve) => {
      runner.jobs.unshift({ createMessage: () => message, finish: ({ help }) => resolve(help) });
      runner.scheduleNext();
    });
  }

  /** Serializes the cluster at once. The result is empty if the job has failed. */
  runTickJob(job: TickJob): Promise<TickJobResult> {
    const runner = this.openUrgentRunner();
    const message = encodeTickJob(job);
    if (job.goal === 'score') this.lastTick = message;

    return new Promise((resolve) => {
      runner.jobs.push({ createMessage: () => message, finish: ({ result = {} }) => resolve(result) });
      runner.scheduleNext();
    });
  }

  /**
   * Call at each key. Starts the processes that were ended as idle, so that they are ready when the command has been typed.
   * Repeating the last grade loads the code that the next one needs.
   */
  wake(hasTicks: boolean): void {
    const { urgentRunner, lastTick } = this;
    if (this.isResting && !this.isStopped) {
      this.startProcess();
      this.scheduleNext();
    }
    if (!hasTicks || !lastTick || !urgentRunner?.isResting) return;

    urgentRunner.isResting = false;
    urgentRunner.jobs.push({ createMessage: () => lastTick, finish: () => {} });
    urgentRunner.scheduleNext();
  }

  /** Kills the process, which is safe at any moment because it only replaces cache files atomically. */
  readonly stop = (): void => {
    this.isStopped = true;
    this.running = undefined;
    this.urgentRunner?.stop();
    this.kill();
  };

  private openUrgentRunner(): BackgroundRunner {
    this.urgentRunner ??= new BackgroundRunner(this.store, this.program, true);
    return this.urgentRunner;
  }

  private kill(): void {
    process.off('exit', this.stop);
    this.child?.kill('SIGKILL');
    // Under Wine, the child's conhost.exe can inherit the IPC channel. A pending write would then block the app's exit.
    if (this.child?.connected) this.child.disconnect();
    this.child = undefined;
    clearTimeout(this.idleTimer);
    this.idleTimer = undefined;
  }

  private rest(): void {
    this.kill();
    this.isResting = true;
  }

  /** The delay lets the app draw its frame first, and lets a review add its next job before a preparation starts. */
  private scheduleNext(): void {
    setTimeout(() => this.startNext(), 2).unref();
  }

  private startNext(): void {
    if (this.running || this.isStopped) return;
    this.running = this.jobs.shift() ?? this.preparations.shift();
    if (!this.running) {
      if (this.child) this.idleTimer ??= setTimeout(() => this.rest(), maxIdleTime).unref();
      return;
    }

    clearTimeout(this.idleTimer);
    this.idleTimer = undefined;
    try {
      const message = this.running.createMessage();
      if (this.crashes < maxCrashes) (this.child ?? this.startProcess()).send(message);
      else this.finishJob({});
    } catch {
      this.finishJob({});
    }
  }

  private finishJob(reply: JobReply): void {
    this.running?.finish(reply);
    this.running = undefined;
    this.scheduleNext();
  }

  private startProcess(): ChildProcess {
    const program = this.program ?? join(packageDirectory(), 'bin', 'cka-lab.js');
    const child = spawn(process.execPath, [program, 'background', String(process.pid)], {
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      env: { ...frugalAllocatorVariables, ...process.env },
      windowsHide: true,
    });
    const handleCrash = (): void => {
      if (this.child !== child) return;
      this.crashes += 1;
      this.kill();
      this.finishJob({});
    };
    child.on('error', handleCrash).on('exit', handleCrash);
    child.on('message', (reply: JobReply) => this.child === child && this.finishJob(reply));
    this.child = child;
    this.isResting = false;
    process.on('exit', this.stop);
    if (!this.isUrgent) lowerPriority(child);
    child.unref();
    child.channel?.unref();
    return child;
  }
}
