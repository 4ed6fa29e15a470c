// The step from save format 15 to 16.

import type { Migration } from '../savedKinds.ts';
import { unifyClusterShapes } from './clusters.ts';
import { markConstraints } from './constraintMarks.ts';
import { unifyTerminals } from './terminals.ts';

/** In the order in which they run. */
export const listMigrationsToFormat16 = (): readonly Migration[] => [
  { clock: (clock) => ({ ...clock, id: clock.id ?? '', accessedAt: clock.now }) },
  unifyTerminals,
  unifyClusterShapes,
  markConstraints,
];
