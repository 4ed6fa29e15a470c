// The discrete-event simulation and its single clock. Time jumps from one queue entry to the next.
import { EventQueue, type EventQueueEntry, type Instant, roundInstant } from './eventQueue.ts';
import type { SleepPeriod } from './sleep.ts';
import { spendWork, workCosts } from './work.ts';

/** When to requeue the key; undefined to wait for the next watch event. */
export type RequeueAt = Instant | undefined;

/** Returns the earliest of the defined requeue times. */
export const earliest = (looks: readonly RequeueAt[]): RequeueAt =>
  looks.reduce((a, b) => (a === undefined ? b : b === undefined ? a : Math.min(a, b)), undefined);

/** Exponential backoff: delays double from `base` up to `longest`, in milliseconds. */
export interface RetryBackoff {
  base: number;
  longest: number;
}

/** A component that runs in simulated time. It keeps no state between calls. */
export interface SimProcess {
  readonly name: string;
  /** Overrides the default backoff after consecutive failures. */
  readonly retry?: RetryBackoff | undefined;
  /** Returns when the process may work again, if it has exceeded its request rate. Its keys wait until then. */
  throttledUntil?(): Instant | undefined;
  /**
   * Moves the object identified by `key` toward its desired state. If this throws, the key is retried with backoff.
   * `mayThrottle` is false while a hot loop is suspected.
   */
  reconcile(key: string, mayThrottle: boolean): RequeueAt;
}

/** The simulation's part of the saved cluster state. */
export interface SimState {
  now: Instant;
  seq: number;
  agenda: EventQueueEntry[];
  /** The periods when the hosts were asleep, in order. Absent in older save files. */
  sleeps?: SleepPeriod[];
  /** When every pending retry was last made due. Only a grader's copy has it. */
  retriedAt?: Instant;
}

/** The callbacks through which the composition root connects processes to the simulation. */
export interface SimulationDriver {
  /** Returns the named process if it is running. */
  process(name: string): SimProcess | undefined;
  /**
   * Called before every reconcile. Enqueues keys for the processes that watch the written objects. `previous` names a
   * process if nothing but its reconcile has happened since the last call, and no time has passed.
   */
  dispatch(previous: string | undefined): void;
  /** Called before the clock advances, to apply effects that depend only on time. */
  passing(to: Instant): void;
  /** Called when a reconcile fails; the key is then retried. Internal errors of the simulator are rethrown. */
  failed(entry: EventQueueEntry, error: unknown): void;
}

/**
 * More reconciles of one key in a single instant indicate a hot loop, in which processes keep undoing each other's
 * changes.
 */
const maxReconcilesPerInstant = 50;
/**
 * Once a key has been reconciled this often in one instant, nothing is throttled for the rest of it. Otherwise a hot
 * loop would never be detected and would run forever at the request rate.
 */
const maxThrottledReconciles = 8;
/** How long the keys in a hot loop are paused, regardless of new events. */
const hotLoopPause = 60_000;
/** The work queue's backoff after consecutive failures (client-go's default rate limiter). */
const defaultBackoff: RetryBackoff = { base: 5, longest: 1_000_000 };

/** Called between reconciles. Returning true pauses an advance, which the next one continues with the same result. */
export type ShouldPause = () => boolean;

/** Reports processes that keep triggering each other without time advancing. */
export class LoopError extends Error {
  constructor(readonly names: readonly string[]) {
    super(`these components keep triggering each other and are paused for one minute: ${names.join(', ')}`);
    this.name = 'LoopError';
  }
}

export class Simulation {
  readonly agenda: EventQueue;
  /** How often each key was reconciled in the current instant. */
  private readonly reconcileCounts = new Map<string, number>();
  private highestCount = 0;
  /** For each key that was in a hot loop, the time until which it is paused. */
  private readonly pausedUntil = new Map<string, Instant>();
  /** Whether the last advance was paused before it had run all due entries. */
  isPaused = false;

  constructor(
    private readonly state: SimState,
    private readonly driver: SimulationDriver,
  ) {
    this.agenda = new EventQueue(state.agenda);
  }

  get now(): Instant {
    return this.state.now;
  }

  /** Enqueues a key. A time in the past is treated as now. */
  enqueue(process: string, key: string, at: Instant = this.now, failures?: number): void {
    const entry: EventQueueEntry = { at: Math.max(at, this.now), seq: this.state.seq++, process, key };
    if (failures) entry.failures = failures;
    this.agenda.enqueue(entry);
  }

  /** Advances the clock to `until`, running all due entries, unless it is paused. */
  advance(until: Instant, shouldPause?: ShouldPause): void {
    // Changes made by the caller between calls do not count toward a hot loop.
    if (!this.isPaused) this.resetCounts();
    this.isPaused = false;
    for (let previous: string | undefined; ;) {
      this.isPaused = shouldPause?.() ?? false;
      if (this.isPaused) return;
      this.driver.dispatch(previous);
      const entry = this.agenda.popDue(roundInstant(until));
      if (!entry) break;
      previous = entry.at > this.now ? undefined : entry.process;
      this.run(entry);
    }
    this.moveTo(roundInstant(until));
  }

  private run(entry: EventQueueEntry): void {
    this.moveTo(entry.at);
    const { key, failures } = entry;
    const process = this.driver.process(entry.process);
    if (!process) return; // the process has exited; it relists everything when it restarts

    const name = `${entry.process} ${key}`;
    const times = (this.reconcileCounts.get(name) ?? 0) + 1;
    const mayThrottle = this.highestCount <= maxThrottledReconciles;
    const resumeAt = mayThrottle ? process.throttledUntil?.() : undefined;
    if (resumeAt !== undefined) {
      this.agenda.enqueue(entry);
      this.agenda.postponeProcess(entry.process, resumeAt);
      return;
    }

    this.reconcileCounts.set(name, times);
    this.highestCount = Math.max(this.highestCount, times);
    if (times > maxReconcilesPerInstant) this.endLoop(entry);

    const pausedUntil = this.pausedUntil.get(name) ?? this.now;
    if (pausedUntil > this.now) this.enqueue(entry.process, key, pausedUntil, failures);
    else this.reconcile(process, entry, mayThrottle);
  }

  /** Pauses all keys that were busy in this instant so that time can advance. */
  private endLoop(entry: EventQueueEntry): void {
    const busy = [...this.reconcileCounts]
      .filter(([, times]) => times > maxReconcilesPerInstant / 2)
      .map(([name]) => name);
    for (const name of busy) {
      this.reconcileCounts.delete(name);
      this.pausedUntil.set(name, this.now + hotLoopPause);
    }
    this.driver.failed(entry, new LoopError(busy));
  }

  private resetCounts(): void {
    this.reconcileCounts.clear();
    this.highestCount = 0;
  }

  private moveTo(instant: Instant): void {
    if (instant <= this.state.now) return;
    this.resetCounts();
    this.driver.passing(instant);
    this.state.now = instant;
  }

  private reconcile(process: SimProcess, entry: EventQueueEntry, mayThrottle: boolean): void {
    spendWork(workCosts.reconcile);
    try {
      const again = process.reconcile(entry.key, mayThrottle);
      if (again !== undefined) this.enqueue(entry.process, entry.key, again);
    } catch (error) {
      this.driver.failed(entry, error);
      const failures = (entry.failures ?? 0) + 1;
      const retry = process.retry ?? defaultBackoff;
      this.enqueue(
        entry.process,
        entry.key,
        this.now + Math.min(retry.base * 2 ** (failures - 1), retry.longest),
        failures,
      );
    }
  }
}
