// Upgrades the progress to save format 14 and export format 13. A conversion in this list applies to both.
import type { UserProgress } from '../progress.ts';
import { repairDurations } from './durations.ts';
import { markNotScored } from './notScored.ts';
import { addRealClusterPoints } from './realClusterPoints.ts';

export const upgradeProgressToFormat14 = (saved: UserProgress): UserProgress =>
  [repairDurations, addRealClusterPoints, markNotScored].reduce((progress, convert) => convert(progress), saved);
