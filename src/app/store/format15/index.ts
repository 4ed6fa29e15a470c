// The step from save format 14 to 15.

import type { Migration } from '../savedKinds.ts';
import { stampOlderHomeFiles } from './homeFiles.ts';

/** In the order in which they run. */
export const listMigrationsToFormat15 = (): readonly Migration[] => [stampOlderHomeFiles];
