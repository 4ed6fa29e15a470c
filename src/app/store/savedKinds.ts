// The kinds of saved data, and the form of a migration that converts them.
import type { ClusterState } from '#cluster/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { RunningExam, UserProgress } from '#practice/progress/index.ts';
import type { ClockRecord } from './clockRecord.ts';
import type { SaveOrigin } from './format.ts';

export interface SavedKinds {
  /** The active cluster, the sandbox backup, a suspended cluster, or a state in the record of an attempt. */
  cluster: ClusterState;
  clock: ClockRecord;
  progress: UserProgress;
  exam: RunningExam;
  /** By ID: the labs of the open lab session or exam, or the lab in the record of an attempt. */
  labs: Readonly<Record<string, Lab>>;
}

/** A pure function for each kind of data that changes. */
export type Migration = {
  readonly [Kind in keyof SavedKinds]?: (value: SavedKinds[Kind], by: SaveOrigin) => SavedKinds[Kind];
};
