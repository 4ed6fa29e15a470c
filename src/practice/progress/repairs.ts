// The order in which the tasks of an exam are listed and repaired.
import type { TaskWithPoints } from './examPoints.ts';
import { wasAttempted } from './examRecord.ts';

/** The losses precede the solved tasks. Those that were attempted come first, and then the largest. */
export const listLossesFirst = <Task extends TaskWithPoints>(tasks: readonly Task[]): Task[] =>
  tasks.toSorted(
    (a, b) =>
      Number(a.points === 100) - Number(b.points === 100) ||
      Number(wasAttempted(b)) - Number(wasAttempted(a)) ||
      b.weight - b.earned - (a.weight - a.earned),
  );
