// The step from save format 16 to 17. To extend it, add a file to this directory and a line to the list. A conversion of
// the progress goes into practice/progress/migrations/format17.ts instead, so that it also applies to an import.

import { upgradeProgressToFormat17 } from '#practice/progress/index.ts';
import type { Migration } from '../savedKinds.ts';
import { renameClusterFields } from './fieldNames.ts';
import { addLoadedSettings } from './loadedSettings.ts';

/** In the order in which they run. */
export const listMigrationsToFormat17 = (): readonly Migration[] => [
  { progress: upgradeProgressToFormat17 },
  renameClusterFields,
  addLoadedSettings,
];
