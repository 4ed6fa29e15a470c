// Upgrades the progress to save format 15 and export format 14. A conversion in this list applies to both.
import type { UserProgress } from '../progress.ts';

const conversions: readonly ((progress: UserProgress) => UserProgress)[] = [];

export const upgradeProgressToFormat15 = (saved: UserProgress): UserProgress =>
  conversions.reduce((progress, convert) => convert(progress), saved);
