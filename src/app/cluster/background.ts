// Keeps a cluster up to date in a process that stays open, in slices that are short enough for it to handle keys and
// signals in between.
import { setTimeout as sleep } from 'node:timers/promises';
import { keepAliveInterval } from './clock.ts';
import type { LabLease } from './index.ts';
import { nextEventTime } from './leasedCluster.ts';

/** How often a process checks for due events, in milliseconds. */
const checkInterval = 200;

const frameDelay = 17;

const pause = (milliseconds: number): Promise<void> => sleep(milliseconds, undefined, { ref: false });

/** Returns whether the cluster has caught up. This is not a user request, so the next command reports any error. */
export function catchUpQuietly(lease: LabLease): boolean {
  try {
    return lease.catchUpBriefly();
  } catch {
    lease.abandon();
    return true;
  }
}

/** Resolves when taking the lease has no work left that would block. The first pause lets a pending frame be drawn. */
export async function catchUpInSlices(lease: LabLease): Promise<void> {
  await pause(frameDelay);
  while (!catchUpQuietly(lease)) await pause(1);
}

/** Does nothing if the cluster is not loaded or another process has changed it. */
export const catchUpIfDue = (lease: LabLease): boolean =>
  lease.isStale() || nextEventTime(lease.cluster) > lease.due() || catchUpQuietly(lease);

/**
 * Keeps the cluster awake and runs its events as they become due, so that the next command has little to catch up on.
 * Returns a function that pauses or continues both.
 */
export function runInBackground(lease: LabLease): (isPaused: boolean) => void {
  let timers: { events: NodeJS.Timeout; visits: NodeJS.Timeout } | undefined;
  const runEvents = (): void => {
    if (timers) timers.events = setTimeout(runEvents, catchUpIfDue(lease) ? checkInterval : 1).unref();
  };
  const setPaused = (isPaused: boolean): void => {
    if (isPaused) {
      clearTimeout(timers?.events);
      clearInterval(timers?.visits);
      timers = undefined;
    } else
      timers ??= {
        events: setTimeout(runEvents, checkInterval).unref(),
        visits: setInterval(() => lease.visit(), keepAliveInterval).unref(),
      };
  };
  setPaused(false);
  return setPaused;
}
