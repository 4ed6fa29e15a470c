// Runs the app's slow work, one job at a time, in a child process with a low priority. The app works without it: an item
// that has not been prepared is prepared when it is opened.
import { type ChildProcess, spawn } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import type { SessionStore } from '#practice/session/labs/index.ts';
import type { ReviewJob, ReviewJobResult } from '#practice/session/review/index.ts';
import { summarizePlanInputs, type UpcomingItem } from '#practice/session/upcoming.ts';
import { packageDirectory } from '../content/packageFolder.ts';
import { monotonicNow } from '../system/sleep.ts';
import { encodeReviewJob, type JobMessage, type JobReply } from './messages.ts';

/** A process that keeps dying, for example for lack of memory, is not started again after this many times. */
const maxCrashes = 3;
/** Some prepared states expire, so the same items are requested again after this many milliseconds. */
const renewalInterval = 15_000;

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
  private reviewJobs: QueuedJob[] = [];
  private preparations: QueuedJob[] = [];
  private requested: { key: string; at: number } | undefined;
  private crashes = 0;
  private isStopped = false;

  /** `program` is the script that has the command `background`. It defaults to this installation's cka-lab. */
  constructor(
    private readonly store: Pick<SessionStore, 'readProgress' | 'readExam'>,
    private readonly program?: string,
  ) {}

  /**
   * Prepares the items in this order, instead of those that were requested earlier and have not started. Repeating a
   * request is cheap.
   */
  prepare(items: readonly UpcomingItem[]): void {
    const { store, requested } = this;
    const key = JSON.stringify([items, summarizePlanInputs(store.readProgress())]);
    if (key === requested?.key && monotonicNow() < requested.at + renewalInterval) return;
    this.requested = { key, at: monotonicNow() };
    this.preparations = items.map((item) => ({
      createMessage: () => ({ item, progress: store.readProgress(), exam: store.readExam() }),
      finish: () => {},
    }));
    this.scheduleNext();
  }

  /** The user is looking at the result, so this precedes the preparations. It never settles after `stop`. */
  runReviewJob(job: ReviewJob): Promise<ReviewJobResult> {
    return new Promise((resolve, reject) => {
      this.reviewJobs.push({
        createMessage: () => encodeReviewJob(job),
        finish: ({ result }) => (result ? resolve(result) : reject(new Error('the background job failed'))),
      });
      this.scheduleNext();
    });
  }

  /** Kills the process, which is safe at any moment because it only replaces cache files atomically. */
  readonly stop = (): void => {
    this.isStopped = true;
    this.running = undefined;
    this.kill();
  };

  private kill(): void {
    process.off('exit', this.stop);
    this.child?.kill('SIGKILL');
    this.child = undefined;
  }

  /** The delay lets the app draw its frame first, and lets a review add its next job before a preparation starts. */
  private scheduleNext(): void {
    setTimeout(() => this.startNext(), 2).unref();
  }

  private startNext(): void {
    if (this.running || this.isStopped) return;
    this.running = this.reviewJobs.shift() ?? this.preparations.shift();
    if (!this.running) return;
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
    process.on('exit', this.stop);
    lowerPriority(child);
    child.unref();
    child.channel?.unref();
    return child;
  }
}
