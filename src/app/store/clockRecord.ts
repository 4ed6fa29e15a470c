// The first line of a saved cluster, which relates the cluster's time to wall-clock time.

/** A deadline: the cluster's state at this wall-clock time is saved in `folder`, regardless of later changes. */
export interface SnapshotDeadline {
  wall: number;
  /** Saved relative to the lab home, so that the home can be moved. */
  folder: string;
  /** The value of `ClockReading.setBack` when the deadline was set. Absent in older save files. */
  setBack?: number;
}

/** Saved separately from the cluster state, so that the passage of time alone does not change the state. */
export interface ClockRecord {
  wall: number;
  now: number;
  /** The cluster time of the user's last access. A checkpoint moves `wall` and `now`, but not this. */
  accessedAt: number;
  end?: SnapshotDeadline | undefined;
  /** True if the cluster belongs to a lab or an exam task and the user's sandbox is backed up. */
  guest?: boolean;
  /** Changes whenever the cluster is replaced. */
  id: string;
}
