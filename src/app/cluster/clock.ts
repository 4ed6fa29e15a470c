// Maps wall-clock time to cluster time, using the pair of times recorded when the cluster was last accessed.
import type { ClockRecord, SnapshotDeadline } from '../store/clockRecord.ts';
import { readSavedClock } from '../store/savedClock.ts';

const minute = 60_000;
/** How long the hosts stay awake after the last command. */
const idleTimeout = 10 * minute;
/** How often a long-running client accesses the cluster to keep it awake. */
export const keepAliveInterval = 4 * minute;

/**
 * Returns the cluster time at which the hosts go to sleep. CronJobs start on the minute, so the hosts stay awake for the
 * first half of a minute. Otherwise, a Job that takes seconds would run for the whole break.
 */
export function findSleepTime(accessedAt: number): number {
  const idleAt = accessedAt + idleTimeout;
  return Math.max(idleAt, idleAt - (idleAt % minute) + minute / 2);
}

export class ClusterClock {
  private note: ClockRecord = { wall: 0, now: 0, accessedAt: 0, id: '' };
  /** The most recent wall-clock reading. */
  private latest = 0;
  /** True if the record differs from the saved one. */
  isMoved = false;

  constructor(
    readonly wall: () => number,
    private readonly home: string,
  ) {}

  get guest(): boolean {
    return this.note.guest ?? false;
  }

  get id(): string {
    return this.note.id;
  }

  /** Sets the current cluster time to `now`. */
  set(now: number, { end, guest, id }: Pick<ClockRecord, 'end' | 'guest' | 'id'> = this.note): void {
    this.latest = this.wall();
    const isNewDeadline = end !== undefined && end !== this.note.end;
    const deadline = isNewDeadline ? { ...end, setBack: this.readSetBack() } : end;
    this.note = {
      wall: this.latest,
      now,
      accessedAt: now,
      ...(deadline ? { end: deadline } : {}),
      guest: guest ?? false,
      id,
    };
    this.isMoved = true;
  }

  /** Loads the saved record. */
  read(note: ClockRecord): void {
    this.note = note;
    this.latest = note.wall;
    this.isMoved = false;
  }

  /** Returns the record for a cluster whose time is `now`. */
  noteOf(now: number, isAccess: boolean): ClockRecord {
    const { note } = this;
    return { ...note, wall: note.wall + now - note.now, now, accessedAt: isAccess ? now : note.accessedAt };
  }

  /**
   * Whether the record must be saved even if the cluster is unchanged, because read-only access also counts as
   * activity.
   */
  get isOld(): boolean {
    return this.isMoved || this.at(this.latest) - this.note.accessedAt > minute;
  }

  /** Returns the current cluster time. If the wall clock is set back, cluster time continues from its last value. */
  due(): number {
    // Commands in a lab count toward its timer, even if they do not show it.
    if (this.guest) this.readSetBack();
    const wall = this.wall();
    if (wall < this.latest) {
      this.note = { ...this.note, wall: this.note.wall - (this.latest - wall) };
      this.isMoved = true;
    }
    this.latest = wall;
    return this.at(wall);
  }

  /** The cluster time at which the hosts go to sleep without further access. Never earlier than the deadline. */
  get sleepsAt(): number {
    return Math.max(findSleepTime(this.note.accessedAt), this.at(this.deadlineWall));
  }

  /** The deadline and its cluster time, once it has passed. */
  get ended(): (SnapshotDeadline & { now: number }) | undefined {
    const { end } = this.note;
    const wall = this.deadlineWall;
    return end && this.wall() >= wall ? { ...end, now: this.at(wall) } : undefined;
  }

  /** Clears the deadline after the state at the deadline has been saved. */
  forgetEnd(): void {
    const { end: _, ...note } = this.note;
    this.note = note;
    this.isMoved = true;
  }

  /** The deadline moves with the computer's clock when that is set back, as the exam's timer does. 0 if there is none. */
  private get deadlineWall(): number {
    const { end } = this.note;
    return end ? end.wall - Math.max(0, this.readSetBack() - (end.setBack ?? 0)) : 0;
  }

  private readSetBack(): number {
    return readSavedClock(this.home, this.wall, minute / 4).setBack;
  }

  private at(wall: number): number {
    return this.note.now + Math.max(0, wall - this.note.wall);
  }
}
