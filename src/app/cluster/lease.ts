// Exclusive access to the saved cluster: while a command holds the lease, no other process changes the save file. A
// lease can be suspended (save and unlock) and resumed (lock, and reload if another process wrote). The cluster may
// then be a different object, so always access it through the lease.
import { relative, resolve, sep } from 'node:path';
import { withChanges } from '#lib/deferred.ts';
import type { ClockRecord } from '../store/clockRecord.ts';
import { completeTransaction } from '../store/commitRecord.ts';
import { isCurrentBuild } from '../store/format.ts';
import { FileLock } from '../store/lock.ts';
import { migrateSaved } from '../store/migrations.ts';
import { type JsonLines, SaveFile } from '../store/saveFile.ts';
import { findTransaction, runTransaction, type Transaction } from '../store/transaction.ts';
import { type DiskError, ensureDirectory, isUnwritable } from '../system/disk.ts';
import type { OnAdvanceProgress } from '../system/report.ts';
import { monotonicNow } from '../system/sleep.ts';
import { advanceBriefly, advanceWithProgress, CheckpointSchedule } from './advanceClock.ts';
import { ClusterClock } from './clock.ts';
import {
  type ClusterLifecycle,
  type ClusterReplaceOptions,
  isSameLines,
  type LeasedCluster,
  passInterval,
  replayIntervals,
  type TimedState,
  type UnchangedState,
} from './leasedCluster.ts';

export { ClusterReplacedError, type LeasedCluster } from './leasedCluster.ts';

export class ClusterLease<State extends TimedState, Instance extends LeasedCluster<State>> {
  private readonly lock: FileLock;
  private readonly file: SaveFile;
  private generation = '';
  /** The lines that were last saved. */
  private saved: JsonLines = [];
  /** Called after the cluster is saved and the lock is released. */
  whenSaved: () => void = () => {};
  private instance: Instance | undefined;
  /** Why `instance` is missing. A load in the background ignores its error, which the next use then reports. */
  private acquireFailure: unknown;
  private isHeld = false;
  /** Whether the holder has brought the cluster up to date. Only such an access postpones its sleep. */
  private hasCaughtUp = false;
  /** Set while the lease is held without the lock, because the lab home is full or read-only. */
  private lockFailure: DiskError | undefined;
  private unchanged: UnchangedState | undefined;
  /** Whether the transaction in progress has loaded or replaced the cluster, and so saves it. */
  private isIncluded = false;
  private readonly clock: ClusterClock;
  private readonly checkpoints = new CheckpointSchedule();
  /** Receives progress updates during a long clock advance. */
  passing: OnAdvanceProgress | undefined;
  /** Set while this process shows a tutorial, which may share its cluster with the sandbox. */
  isInTutorial = false;

  constructor(
    readonly directory: string,
    private readonly life: ClusterLifecycle<State, Instance>,
    wall: () => number = Date.now,
  ) {
    ensureDirectory(directory);
    this.clock = new ClusterClock(wall, directory);
    this.lock = new FileLock(directory);
    this.file = new SaveFile(directory, 'cluster');
  }

  get cluster(): Instance {
    if (!this.instance) throw this.acquireFailure ?? new Error('internal error: the cluster is not loaded');
    return this.instance;
  }

  /** Whether the cluster belongs to a lab or an exam task, rather than being the user's sandbox. */
  get isGuest(): boolean {
    return this.clock.guest;
  }

  /**
   * Identifies the cluster as of the last `resume`. It changes when a lab, an exam task or a new cluster takes its
   * place.
   */
  get clusterId(): string {
    return this.clock.id;
  }

  /** Changes whenever any process saves the cluster. */
  get generationOnDisk(): string {
    return this.file.generation();
  }

  /** Takes the lock, reloads changes by other processes, and advances the cluster by the elapsed wall-clock time. */
  resume(): void {
    this.acquire(() => this.pass());
  }

  /** Like `resume`, for callers that must not block: the cluster stays behind if it cannot catch up briefly. */
  resumeBriefly(): void {
    this.acquire(() => {
      if (this.advanceSlice() || this.clock.ended) this.pass();
      else this.unchanged?.intervals.push({ due: this.cluster.now, sleepsAt: this.cluster.now });
    });
  }

  /**
   * Does a short slice of the work that `resume` would do, and returns whether none is left. It needs neither the lock
   * nor a save, because every process computes the same result.
   */
  catchUpBriefly(): boolean {
    if (this.isHeld) return true;
    if (this.isStale()) this.whileLocked(() => {});
    // Saving a large cluster takes a whole slice.
    if (this.checkpoints.saveIfDue(() => this.whileLocked(() => this.saveCheckpoint()))) return false;
    const start = monotonicNow();
    const isDone = this.advanceSlice();
    this.checkpoints.add(monotonicNow() - start);
    return isDone;
  }

  private advanceSlice(): boolean {
    const { cluster, clock } = this;
    const due = clock.ended?.now ?? this.due();
    return advanceBriefly(cluster, cluster.sleep ? Math.min(due, clock.sleepsAt) : due);
  }

  private acquire(action: () => void): void {
    this.lockFailure = this.lock.acquireIfWritable();
    this.isHeld = true;
    try {
      completeTransaction(this.directory);
      this.loadLatest();
      action();
      this.acquireFailure = undefined;
    } catch (error) {
      this.acquireFailure = error;
      this.abandon();
      throw error;
    }
  }

  private whileLocked(action: () => void): void {
    this.acquire(action);
    this.release();
  }

  private loadLatest(): void {
    if (this.isStale()) this.load();
  }

  /** Saves any changes and releases the lock. */
  suspend(): void {
    try {
      this.saveChanges();
    } finally {
      this.release();
    }
    this.whenSaved();
  }

  /**
   * Takes the lock, advances the cluster to the current time and releases the lock. Long-running clients call this
   * periodically, because an unattended cluster goes to sleep.
   */
  visit(): void {
    if (this.isHeld) return;
    try {
      this.resume();
      this.suspend();
    } catch {
      // This is not a user request, so ignore the error. The next command reports it.
    }
  }

  /** Releases the lock and discards all changes since the last save. */
  abandon(): void {
    this.instance = undefined;
    this.release();
  }

  private release(): void {
    this.isHeld = false;
    this.hasCaughtUp = false;
    this.lockFailure = undefined;
    this.lock.release();
  }

  /** Returns the cluster time that corresponds to the current wall-clock time. */
  due(): number {
    return this.clock.due();
  }

  /** Simulates the time since the last access. After the idle timeout, the hosts sleep for the rest of it. */
  private pass(): void {
    this.life.markSandbox?.(this.cluster.state, !this.isGuest && !this.isInTutorial);
    this.saveDeadlineState();
    const interval = { due: this.due(), sleepsAt: this.clock.sleepsAt };
    passInterval(this.cluster, interval, (until) => this.advance(until));
    this.unchanged?.intervals.push(interval);
    this.hasCaughtUp = true;
  }

  private advance(until: number): void {
    advanceWithProgress(this.cluster, until, () => this.saveCheckpoint(), this.passing);
  }

  /**
   * Saving in the middle of a long interval only avoids repeating the work, so it is skipped if the disk cannot be
   * written.
   */
  private saveCheckpoint(): void {
    try {
      this.write(this.pack(this.cluster));
    } catch (error) {
      if (!isUnwritable(error)) throw error;
    }
  }

  /** On the first access after the deadline, saves the state at the deadline before anything else happens. */
  private saveDeadlineState(): void {
    const { ended } = this.clock;
    if (!ended) return;

    this.advance(ended.now);
    if (this.lockFailure) throw this.lockFailure;

    const directory = resolve(this.directory, ended.folder);
    ensureDirectory(directory);
    new SaveFile(directory, 'cluster').write(this.life.pack(this.cluster.state));
    this.clock.forgetEnd();
  }

  /** Whether another process has written since the last read. Does not require the lock. */
  isStale(): boolean {
    return !this.instance || this.generation !== this.file.generation();
  }

  /** Advances the cluster clock ahead of wall-clock time. */
  skip(milliseconds: number): void {
    const keep = (): void => {
      this.clock.set(this.cluster.now);
      this.saveChanges();
    };
    advanceWithProgress(this.cluster, this.cluster.now + milliseconds, keep, this.passing);
    this.clock.set(this.cluster.now);
  }

  /**
   * Runs `action` under the lock as one transaction, or as part of the one in progress. The caller must not hold the
   * lease otherwise.
   */
  transact<Result>(action: (transaction: Transaction) => Result): Result {
    const outer = findTransaction(this.directory);
    if (outer) return action(outer);
    this.lock.acquire();
    try {
      completeTransaction(this.directory);
      return this.commit(action);
    } finally {
      this.release();
    }
  }

  /**
   * Loads the cluster and makes its changes part of the transaction in progress. Returns false if they already are. The
   * cluster of a lab or task need not be advanced if it is about to be discarded.
   */
  includeCluster({ advancesGuest = true } = {}): boolean {
    if (this.isIncluded) return false;
    this.isIncluded = true;
    this.loadLatest();
    if (advancesGuest || !this.isGuest) this.pass();
    return true;
  }

  /** Replaces the saved cluster without reading it, in a transaction. */
  replaceCluster(state: State, options?: ClusterReplaceOptions): void {
    this.transact(() => {
      this.isIncluded = true;
      this.replace(state, options);
    });
  }

  private commit<Result>(action: (transaction: Transaction) => Result): Result {
    let markSaved = (): void => {};
    try {
      const result = runTransaction(this.directory, (transaction) => {
        const value = action(transaction);
        if (!this.isIncluded) return value;
        this.life.stamp?.(this.cluster.state, this.clock.wall());
        const packed = this.pack(this.cluster);
        const note = this.clock.noteOf(this.cluster.now, this.hasCaughtUp);
        transaction.writeSaveFile(this.file, [JSON.stringify(note), ...packed]);
        markSaved = () => {
          this.markWritten(packed, note);
          this.unchanged = { lines: packed, now: note.now, intervals: [] };
        };
        return value;
      });
      markSaved();
      return result;
    } catch (error) {
      if (this.isIncluded) this.instance = undefined;
      throw error;
    } finally {
      this.isIncluded = false;
    }
  }

  private replace(state: State, { end, guest = false, id }: ClusterReplaceOptions = {}): void {
    this.instance = this.life.instantiate(state);
    // A stored cluster was asleep for the time that it was stored.
    this.instance.sleep?.(this.clock.wall());
    this.clock.set(this.instance.now, {
      end: end && { ...end, folder: relative(this.directory, end.folder).replaceAll(sep, '/') },
      guest,
      id: id ?? `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 10)}`,
    });
    this.unchanged = undefined;
  }

  private load(): void {
    const saved = this.file.read();
    this.generation = this.file.generation();
    if (!saved) {
      this.replace(this.life.createState(this.clock.wall()), { guest: this.life.isGuest?.() ?? false });
      return;
    }

    const [note, ...packed] = saved.lines;
    this.saved = packed;

    const isFromOthers = !isCurrentBuild(saved.by);
    const savedClock = JSON.parse(note as string) as ClockRecord;
    const clock = isFromOthers ? migrateSaved('clock', savedClock, saved.by) : savedClock;
    this.unchanged = { lines: packed, now: clock.now, intervals: [] };
    this.clock.read({ ...clock, guest: clock.guest ?? this.life.isGuest?.() ?? false });

    const state = this.life.unpack(packed);
    state.sim.now = clock.now;

    this.instance = this.life.instantiate((isFromOthers && this.life.adopt?.(state, saved.by)) || state);
    if (isFromOthers) this.clock.isMoved = true;
  }

  private pack({ state }: Instance): JsonLines {
    return this.life.pack(withChanges<State, 'sim'>(state, { sim: { ...state.sim, now: 0 } }));
  }

  /** Keeps the lock. A command that only reads succeeds even if the lab home is full or read-only. */
  saveChanges(): void {
    if (!this.instance) return;
    const unstamped = this.pack(this.instance);
    const packed = this.life.stamp?.(this.instance.state, this.clock.wall()) ? this.pack(this.instance) : unstamped;
    try {
      if (this.clock.isOld || !isSameLines(packed, this.saved)) this.write(packed);
    } catch (error) {
      if (!isUnwritable(error) || !this.hasOnlyTimePassed(unstamped)) throw error;
    }
    this.unchanged = { lines: packed, now: this.instance.now, intervals: [] };
  }

  private write(packed: JsonLines): void {
    if (this.lockFailure) throw this.lockFailure;
    const note = this.clock.noteOf(this.cluster.now, this.hasCaughtUp);
    this.file.write([JSON.stringify(note), ...packed]);
    this.markWritten(packed, note);
  }

  private markWritten(packed: JsonLines, note: ClockRecord): void {
    this.generation = this.file.generation();
    this.saved = packed;
    this.clock.read(note);
    this.checkpoints.reset();
  }

  /**
   * The simulation is deterministic, so a state that results from replaying the same time can be recreated and need not
   * be saved.
   */
  private hasOnlyTimePassed(packed: JsonLines): boolean {
    if (!this.unchanged) return false;
    const replay = replayIntervals(this.life, this.unchanged);
    return replay.now === this.cluster.now && isSameLines(this.pack(replay), packed);
  }
}

/** Runs `action` while holding the lease. Its changes are saved unless it throws. */
export function withLease<Result>(
  lease: Pick<ClusterLease<TimedState, LeasedCluster<TimedState>>, 'resume' | 'suspend' | 'abandon'>,
  action: () => Result,
): Result {
  lease.resume();
  let result: Result;
  try {
    result = action();
  } catch (error) {
    lease.abandon();
    throw error;
  }
  lease.suspend();
  return result;
}
