// A reference-counted lease, shared by a terminal's foreground command, background jobs and port connections.
import { catchUpQuietly } from './background.ts';
import type { LabLease } from './index.ts';

export class SharedLease {
  private holders = 0;

  constructor(private readonly lease: LabLease) {}

  get cluster(): LabLease['cluster'] {
    return this.lease.cluster;
  }

  get directory(): string {
    return this.lease.directory;
  }

  get clusterId(): string {
    return this.lease.clusterId;
  }

  get generation(): string {
    return this.lease.generationOnDisk;
  }

  /** Loads what other processes have saved, if anything. */
  refresh(): void {
    if (this.lease.isStale()) catchUpQuietly(this.lease);
  }

  /** The first holder acquires the underlying lease. */
  resume(): void {
    if (this.holders === 0) this.lease.resume();
    this.holders += 1;
  }

  /** Like `resume`, but leaves the cluster behind the clock if catching up would block. */
  resumeBriefly(): void {
    if (this.holders === 0) this.lease.resumeBriefly();
    this.holders += 1;
  }

  /** Does a short slice of the work that `resume` would do, and returns whether none is left. */
  catchUpBriefly(): boolean {
    return this.lease.catchUpBriefly();
  }

  /**
   * The last holder releases the underlying lease. Earlier holders still save, because they are about to print their
   * results.
   */
  suspend(): void {
    if (this.holders === 0) return;
    this.holders -= 1;
    if (this.holders === 0) this.lease.suspend();
    else this.lease.saveChanges();
  }

  /** Saves any changes without releasing the lease. */
  saveChanges(): void {
    this.lease.saveChanges();
  }

  abandon(): void {
    this.holders = 0;
    this.lease.abandon();
  }

  isStale(): boolean {
    return this.lease.isStale();
  }

  due(): number {
    return this.lease.due();
  }
}
