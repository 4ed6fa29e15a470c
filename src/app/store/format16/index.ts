// The step from save format 15 to 16. To extend it, add a file to this directory and a line to the list. A conversion of
// the progress goes into practice/progress/migrations/format16.ts instead, so that it also applies to an import.

import { upgradeProgressToFormat16 } from '#practice/progress/index.ts';
import type { Migration } from '../savedKinds.ts';
import { unifyClusterShapes } from './clusters.ts';
import { markConstraints } from './constraintMarks.ts';
import { unifyTerminals } from './terminals.ts';

/** In the order in which they run. */
export const listMigrationsToFormat16 = (): readonly Migration[] => [
  { progress: upgradeProgressToFormat16 },
  { clock: (clock) => ({ ...clock, id: clock.id ?? '', accessedAt: clock.now }) },
  unifyTerminals,
  unifyClusterShapes,
  markConstraints,
];
