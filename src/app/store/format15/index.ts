// The step from save format 14 to 15. To extend it, add a file to this directory and a line to the list. A conversion of
// the progress goes into practice/progress/migrations/format15.ts instead, so that it also applies to an import.

import { upgradeProgressToFormat15 } from '#practice/progress/index.ts';
import type { Migration } from '../savedKinds.ts';
import { stampOlderHomeFiles } from './homeFiles.ts';
import { limitOnlyHarmfulTraffic } from './trafficLimits.ts';

/** In the order in which they run. */
export const listMigrationsToFormat15 = (): readonly Migration[] => [
  { progress: upgradeProgressToFormat15 },
  stampOlderHomeFiles,
  limitOnlyHarmfulTraffic,
];
