// The step from save format 13 to 14.

import { mapValues } from '#lib/json.ts';
import { upgradeProgressToFormat14 } from '#practice/progress/index.ts';
import type { Migration } from '../savedKinds.ts';
import { renameLabKeys } from './labKeys.ts';
import { markResolverNoticeSeen } from './resolverNotice.ts';
import { repairExamDurations, roundClusterTimes, withRelativeDeadline } from './times.ts';

/** In the order in which they run. */
export const listMigrationsToFormat14 = (): readonly Migration[] => [
  { progress: upgradeProgressToFormat14 },
  { labs: (labs) => mapValues(labs, renameLabKeys) },
  { cluster: roundClusterTimes },
  { cluster: markResolverNoticeSeen },
  { clock: withRelativeDeadline },
  { exam: repairExamDurations },
];
