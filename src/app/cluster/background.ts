// Keeps a cluster up to date in a process that stays open, in slices that are short enough for it to handle keys and
// signals in between.
import { nextEventTime } from './leasedCluster.ts';
import type { LabLease } from './index.ts';

/** How often an idle process checks for due events, in milliseconds. */
const idleInterval = 200;

/** Returns whether the cluster has caught up. This is not a user request, so the next command reports any error. */
export function catchUpQuietly(lease: LabLease): boolean {
  try {
    return lease.catchUpBriefly();
  } catch {
    lease.abandon();
    return true;
  }
}

/** Does nothing if the cluster is not loaded or another process has changed it. */
export const catchUpIfDue = (lease: LabLease): boolean =>
  lease.isStale() || nextEventTime(lease.cluster) > lease.due() || catchUpQuietly(lease);

/** Runs the cluster's events as they become due, so that the next command has little to catch up on. */
export function runInBackground(lease: LabLease): void {
  setTimeout(function run(): void {
    setTimeout(run, catchUpIfDue(lease) ? idleInterval : 1).unref();
  }, idleInterval).unref();
}
