// What a task was when the user did it. Results save it, because a later release can draw another task for the same ID.
import type { LabOutline } from './lab.ts';

/** `difficulty` is the level, and `minutes` the target time. With the ID, it is a complete outline of the task. */
export interface SavedOutline extends Omit<LabOutline, 'id'> {
  /** The IDs of an incident's faults. */
  faults?: readonly string[];
  /** Set for a generated task, as is `shape`. */
  goal?: string;
  shape?: string;
}
