// Upgrades the progress to save format 17 and export format 16. A conversion in this list applies to both.
import type { UserProgress } from '../progress.ts';
import { renameRealClusterObjects } from './realClusterObjects.ts';
import { saveUnitTests } from './unitTests.ts';

const conversions: readonly ((progress: UserProgress) => UserProgress)[] = [saveUnitTests, renameRealClusterObjects];

export const upgradeProgressToFormat17 = (saved: UserProgress): UserProgress =>
  conversions.reduce((progress, convert) => convert(progress), saved);
