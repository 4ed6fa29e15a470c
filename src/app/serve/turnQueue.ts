// Serializes access to the cluster. Requests are queued for a turn, which runs all pending work and saves the result
// once. The lease is released between turns so that other commands can use the same cluster.
import type { Cluster } from '#cluster/index.ts';
import { ClusterHistory } from './clusterHistory.ts';

/** The lease on a cluster, implemented in lease.ts. */
export interface ClusterLeaseHolder {
  readonly cluster: Cluster;
  /** Changes when the cluster is replaced. */
  readonly clusterId?: string;
  resume(): void;
  suspend(): void;
  abandon(): void;
  isStale(): boolean;
  due(): number;
}

interface Job {
  run(cluster: Cluster): void;
  /** Called after the turn is saved. */
  done(): void;
  failed(error: unknown): void;
}

/** Called after each batch of queued requests. The callback that it returns, if any, runs once the cluster is saved. */
export type TurnObserver = (cluster: Cluster) => (() => void) | undefined;

/** The polling intervals for changes, in milliseconds: with an eager observer, and without. */
const eagerPollIntervalMs = 50;
const idlePollIntervalMs = 500;
/**
 * Eager observers get a turn at least this often, in milliseconds, because watch bookmarks are not triggered by any
 * change.
 */
const maxWatchIdleMs = 10_000;
/** A turn runs at least this often even without requests, because an unattended cluster goes to sleep. */
const keepAliveIntervalMs = 240_000;
/**
 * After running continuously for this many milliseconds, pause long enough for another process waiting on the lock to
 * acquire it.
 */
const maxBusyMs = 300;
const pauseMs = 40;

export class ClusterTurnQueue {
  private jobs: Job[] = [];
  private readonly observers = new Set<TurnObserver>();
  private readonly eager = new Set<TurnObserver>();
  private timer: NodeJS.Timeout | undefined;
  private turn: NodeJS.Immediate | NodeJS.Timeout | undefined;
  private busySince: number | undefined;
  /** The time of the cluster's next scheduled event. */
  private next = 0;
  private lastTurn = Date.now();
  private isClosed = false;
  readonly history = new ClusterHistory();

  constructor(private readonly holder: ClusterLeaseHolder) {
    this.wait();
  }

  /** The cluster's current simulated time. */
  get now(): number {
    return this.holder.due();
  }

  /** Runs `action` in the next turn. Resolves with its result after the turn is saved. */
  enqueue<Result>(action: (cluster: Cluster) => Result): Promise<Result> {
    return new Promise((resolve, reject) => {
      let result: Result;
      this.jobs.push({
        run: (cluster) => {
          result = action(cluster);
        },
        done: () => resolve(result),
        failed: reject,
      });
      this.scheduleTurn();
    });
  }

  /**
   * Registers an observer for every turn and returns a function that removes it. Eager observers make a turn follow
   * soon after any change.
   */
  observe(observer: TurnObserver, isEager = true): () => void {
    this.observers.add(observer);
    if (isEager) this.eager.add(observer);
    this.wait();
    return () => {
      this.observers.delete(observer);
      this.eager.delete(observer);
    };
  }

  close(): void {
    this.isClosed = true;
    clearTimeout(this.timer);
  }

  private scheduleTurn(): void {
    if (this.turn || this.isClosed) return;
    const take = (): void => {
      this.turn = undefined;
      this.runTurn();
    };
    this.busySince ??= Date.now();
    if (Date.now() - this.busySince < maxBusyMs) this.turn = setImmediate(take);
    else {
      this.busySince = undefined;
      this.turn = setTimeout(take, pauseMs);
    }
  }

  /** Runs one turn: the queued jobs, then the observers. */
  private runTurn(): void {
    this.lastTurn = Date.now();
    const jobs = this.jobs;
    this.jobs = [];

    const after: (() => void)[] = [];
    try {
      this.holder.resume();
      this.history.observe(this.holder.clusterId, this.holder.cluster.state.etcd.revision);
      for (const job of jobs) after.push(this.do(job));
      for (const observer of this.observers) after.push(observer(this.holder.cluster) ?? (() => {}));
      this.next = this.holder.cluster.state.sim.agenda[0]?.at ?? Number.POSITIVE_INFINITY;
      this.history.observe(this.holder.clusterId, this.holder.cluster.state.etcd.revision);
      this.holder.suspend();
    } catch (error) {
      this.holder.abandon();
      for (const job of jobs) job.failed(error);
      this.wait();
      return;
    }

    for (const each of after) each();
    if (this.jobs.length > 0) this.scheduleTurn();
    else this.busySince = undefined;
    this.wait();
  }

  private do(job: Job): () => void {
    try {
      job.run(this.holder.cluster);
      return job.done;
    } catch (error) {
      return () => job.failed(error);
    }
  }

  private wait(): void {
    clearTimeout(this.timer);
    if (this.isClosed) return;
    this.timer = setTimeout(
      () => {
        const isIdle = this.eager.size > 0 && Date.now() - this.lastTurn > maxWatchIdleMs;
        const isDue = this.observers.size > 0 && (isIdle || this.holder.isStale() || this.next <= this.holder.due());
        if (isDue || Date.now() - this.lastTurn > keepAliveIntervalMs) this.scheduleTurn();
        else this.wait();
      },
      this.eager.size > 0 ? eagerPollIntervalMs : idlePollIntervalMs,
    );
  }
}
