// The types of prepared starting states, and of the cache that stores them.
import type { ClusterOrigin } from '#cluster/timeShift.ts';
import type { Lab, UnmetRequirement } from '../../labs/index.ts';
import type { RunningTask } from '../../progress/index.ts';
import type { PreparedLabCluster } from '../../runner/prepare.ts';

export type TaskHosts = Pick<RunningTask, 'n' | 'host' | 'hostnames'>;

/** Everything that a starting state depends on, other than the program and the time. It is the key in the cache. */
export interface StartInput {
  /** With its values and hostnames filled in. */
  lab: Lab;
  isDrill?: true;
  /** For an exam task: its hosts, and those of all tasks. */
  exam?: { task: TaskHosts; tasks: readonly TaskHosts[] };
}

/**
 * How a state is brought to a later time:
 * - `shift`: its timestamps are shifted, if its content allows that.
 * - `none`: it must be prepared again.
 */
type StartAging = 'shift' | 'none';

export interface PreparedStart extends PreparedLabCluster {
  origin: ClusterOrigin;
  aging: StartAging;
  /** Set by the cache if it has shifted the state. The baselines in `before` are then outdated. */
  isShifted?: true;
  /** For a drill: the requirements that its starting state does not meet. */
  unmet?: UnmetRequirement[];
}

/** No method fails or takes a lock. */
export interface StartCache {
  /** Returns undefined if there is no entry that is valid now. */
  load(input: StartInput): PreparedStart | undefined;
  /** Returns how many more milliseconds the entry is valid: 0 if there is none, or Infinity. Cheaper than `load`. */
  lifetimeOf(input: StartInput): number;
  save(input: StartInput, start: PreparedStart): void;
}
