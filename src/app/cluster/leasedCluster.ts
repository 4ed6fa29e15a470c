// What a lease needs from the cluster that it manages, and how time passes in that cluster.

import type { SnapshotDeadline } from '../store/clockRecord.ts';
import type { SaveOrigin } from '../store/format.ts';
import type { JsonLines } from '../store/saveFile.ts';

/** The store's view of a cluster: a state that can be saved and a clock that can be advanced. */
export interface LeasedCluster<State> {
  readonly state: State;
  readonly now: number;
  /** True if the last advance was paused, so that work may be due now. */
  readonly hasDeferredWork?: boolean;
  advance(until: number, shouldPause?: () => boolean): void;
  /** Skips to `until` without running anything. A cluster without this method is simulated for the whole interval. */
  sleep?(until: number): void;
}

export interface TimedState {
  sim: { now: number };
}

export interface ClusterLifecycle<State, Instance extends LeasedCluster<State>> {
  /** Creates the initial state when there is no save file yet. */
  createState(now: number): State;
  instantiate(state: State): Instance;
  /** Serializes the state as JSON lines. */
  pack(state: State): string[];
  unpack(lines: JsonLines): State;
  /** Migrates a state that another version saved. */
  adopt?(state: State, by: SaveOrigin): State;
  /** Whether the cluster belongs to a lab or exam task. Used for older save files, which did not record this. */
  isGuest?(): boolean;
  /** Called before time passes. `isSandbox` is false during a lab, an exam task or a tutorial. */
  markSandbox?(state: State, isSandbox: boolean): void;
  /** Called with the wall-clock time before changes are saved. Returns whether it has changed the state. */
  stamp?(state: State, wall: number): boolean;
}

/** Options for replacing the cluster. */
export interface ClusterReplaceOptions {
  end?: SnapshotDeadline | undefined;
  guest?: boolean;
  /** The ID of a cluster that can be suspended and return. */
  id?: string | undefined;
}

/** Fast in practice: unchanged lines are the same string instances, so their characters are not compared. */
export const isSameLines = (lines: JsonLines, others: JsonLines): boolean =>
  lines.length === others.length && lines.every((line, i) => line === others[i]);

export class ClusterReplacedError extends Error {
  override name = 'ClusterReplacedError';

  constructor(advice = '') {
    super(`The connection was closed because another command replaced the cluster.${advice && ` ${advice}`}`);
  }
}

/** The time covered by one call of `resume`: the cluster ran until `sleepsAt` at most, and then slept until `due`. */
interface Interval {
  sleepsAt: number;
  due: number;
}

export function passInterval(
  cluster: LeasedCluster<unknown>,
  { sleepsAt, due }: Interval,
  advance: (until: number) => void,
): void {
  advance(cluster.sleep ? Math.min(due, sleepsAt) : due);
  cluster.sleep?.(due);
}

/** A saved state that no command has changed since, and the time that has passed in it. */
export interface UnchangedState {
  lines: JsonLines;
  now: number;
  intervals: Interval[];
}

/** Recreates the cluster that results from letting the same time pass in the saved state. */
export function replayIntervals<State extends TimedState, Instance extends LeasedCluster<State>>(
  life: ClusterLifecycle<State, Instance>,
  { lines, now, intervals }: UnchangedState,
): Instance {
  const state = life.unpack(lines);
  state.sim.now = now;
  const replay = life.instantiate(state);
  for (const interval of intervals) passInterval(replay, interval, (until) => replay.advance(until));
  return replay;
}

export interface EventQueueState {
  sim: { now: number; agenda: readonly { at: number }[] };
}

/** Returns when the cluster next has work to do. */
export const nextEventTime = ({ hasDeferredWork, state: { sim } }: LeasedCluster<EventQueueState>): number =>
  hasDeferredWork ? sim.now : (sim.agenda[0]?.at ?? Number.POSITIVE_INFINITY);
