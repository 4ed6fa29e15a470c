// Advances a cluster's clock. A long advance reports progress and saves checkpoints, so an interruption keeps the time
// already simulated.

import type { OnAdvanceProgress } from '../system/report.ts';
import { monotonicNow } from '../system/sleep.ts';

interface AdvanceableClock {
  readonly now: number;
  /** True after an advance that was paused. */
  readonly hasDeferredWork?: boolean;
  advance(until: number, shouldPause?: () => boolean): void;
}

const minute = 60_000;
/** An advance that finishes within this many milliseconds reports no progress. */
export const progressDelay = 1000;
/**
 * The minimum intervals between progress reports and between saves, in milliseconds. Saving a large cluster is slow.
 */
const minIntervals = { report: 200, save: 1000 };
/** How long a process that handles keys and signals may simulate at a time, in milliseconds. */
const sliceDuration = 25;
const maxSaveTimeFraction = 0.1;

/** Advances for about `budget` milliseconds of real time at most. Returns whether it reached `until`. */
export function advanceBriefly(cluster: AdvanceableClock, until: number, budget = sliceDuration): boolean {
  const end = monotonicNow() + budget;
  let calls = 0;
  // The first call never pauses, so that every advance makes progress.
  cluster.advance(until, () => calls++ > 0 && monotonicNow() > end);
  return !cluster.hasDeferredWork;
}

/** Decides when a long advance saves what it has reached. Only the time spent advancing counts. */
export class CheckpointSchedule {
  private unsaved = 0;
  private saveDuration = 0;

  /** Adds the real time that a step took. */
  add(duration: number): void {
    this.unsaved += duration;
  }

  /** Saves if enough work would be lost without it, and returns whether it did. */
  saveIfDue(save: () => void): boolean {
    if (this.unsaved < Math.max(minIntervals.save, this.saveDuration / maxSaveTimeFraction)) return false;
    const before = monotonicNow();
    save();
    this.saveDuration = monotonicNow() - before;
    this.reset();
    return true;
  }

  reset(): void {
    this.unsaved = 0;
  }
}

export function advanceWithProgress(
  cluster: AdvanceableClock,
  until: number,
  save: () => void,
  onProgress?: OnAdvanceProgress,
): void {
  const from = cluster.now;
  const startedAt = monotonicNow();
  const checkpoints = new CheckpointSchedule();
  let reportedAt = 0;
  for (let stepSize = minute; ;) {
    const before = monotonicNow();
    if (advanceBriefly(cluster, Math.min(until, cluster.now + stepSize), minIntervals.report) && cluster.now >= until)
      break;
    const now = monotonicNow();
    stepSize = now - before < minIntervals.report / 4 ? stepSize * 2 : Math.max(1000, stepSize / 2);
    if (now - startedAt >= progressDelay && now - reportedAt > minIntervals.report) {
      reportedAt = now;
      onProgress?.({ from, now: cluster.now, until });
    }
    checkpoints.add(now - before);
    checkpoints.saveIfDue(save);
  }
  if (reportedAt > 0) onProgress?.();
}
