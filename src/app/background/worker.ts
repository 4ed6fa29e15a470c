// The app's background process: runs the jobs that runner.ts sends. It takes no lock and writes only caches.
import { WorkBudget, withCancellation } from '#lib/sim/index.ts';
import { listOfferedLabs } from '#practice/progress/index.ts';
import type { SessionStore } from '#practice/session/index.ts';
import { runReviewJob } from '#practice/session/review/index.ts';
import { runHelpJob } from '#practice/session/ticks/helpJob.ts';
import { AttemptTicks } from '#practice/session/ticks/index.ts';
import { runTickJob } from '#practice/session/ticks/job.ts';
import { prepareUpcomingItem } from '#practice/session/upcoming.ts';
import { readLabs } from '../content/labs.ts';
import { createDiskSessionStore } from '../session/diskSessionStore.ts';
import { releaseMemory } from '../system/memory.ts';
import { monotonicNow } from '../system/sleep.ts';
import {
  decodeHelpJob,
  decodeReviewJob,
  decodeTickJob,
  type JobMessage,
  type JobReply,
  type PreparationMessage,
} from './messages.ts';

/** How often a job checks that the app is alive and still needs it, in milliseconds. */
const checkInterval = 50;

/** Jobs come in bursts. The milliseconds after which one is over. */
const burstPause = 1500;

const withSentProgress = (store: SessionStore, { progress, exam }: PreparationMessage): SessionStore => ({
  ...store,
  readProgress: () => progress,
  readExam: () => exam,
  labs: () => listOfferedLabs(readLabs(), store.exams(), progress),
});

function runJob(store: SessionStore, message: JobMessage): JobReply {
  if (message.kind === 'tick') return { result: runTickJob(store, decodeTickJob(message)) };
  if (message.kind === 'help') return { help: runHelpJob(store, decodeHelpJob(message)) };
  if (message.kind === 'review') return { result: runReviewJob(store, decodeReviewJob(message)) };
  store.prepareSandbox?.();
  const renewAfter = prepareUpcomingItem(withSentProgress(store, message), message.item);
  return { result: {}, ...(Number.isFinite(renewAfter) && { renewAfter }) };
}

/** Returns a function that reports whether the user has changed the work for which help is being prepared. */
function watchForObsolescence(store: SessionStore, message: JobMessage): () => boolean {
  if (message.kind !== 'help') return () => false;
  const ticks = new AttemptTicks(store, message.attempt, message.lab);
  return () => ticks.readChanges()?.version !== message.version;
}

/** bin/start.js updates the cache only a few times, so call this only after a job that has run the simulator. */
const saveCodeCache = (emitter: NodeJS.EventEmitter): boolean => emitter.emit('cka-lab:saveCodeCache');

/** `app` is the ID of the parent process. */
export function serveBackgroundJobs(app: number): void {
  let store: SessionStore | undefined;
  let nextCheck = 0;
  // A killed app cannot stop this process, and a job blocks the event that reports the closed channel. On Windows, the
  // parent's ID stays the same, but the system kills the child.
  const shouldCancel = (isObsolete = (): boolean => false): boolean => {
    if (monotonicNow() < nextCheck) return false;
    if (process.ppid !== app) process.exit();
    nextCheck = monotonicNow() + checkInterval;
    return isObsolete();
  };
  const tryJob = (message: JobMessage): JobReply => {
    try {
      shouldCancel();
      const opened = store ?? createDiskSessionStore();
      store = opened;
      const isObsolete = watchForObsolescence(opened, message);
      return withCancellation(
        () => shouldCancel(isObsolete),
        () => runJob(opened, message),
      );
    } catch {
      // The app reports the error if the user opens the item.
      return {};
    }
  };
  // While an editor has the terminal, Ctrl-C reaches this process too.
  process.on('SIGINT', () => {}).on('disconnect', () => process.exit());
  const release = setTimeout(releaseMemory, burstPause).unref();
  process.on('message', (message: JobMessage) => {
    const noWork = new WorkBudget(0);
    process.send?.(tryJob(message), () => noWork.isSpent && saveCodeCache(process));
    setImmediate(() => release.refresh());
  });
}
