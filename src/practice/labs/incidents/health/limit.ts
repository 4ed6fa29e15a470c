// The limit on the score of an incident that is not completely repaired, or whose repair did harm.
import type { Finding } from '../../checks/kind.ts';

/** Below the exam's passing score. */
export const limitedPoints = 60;

/** Limits the score, and says so in the finding. */
export const limitScore = (finding: Finding): Finding => ({
  ...finding,
  found: `${finding.found} (this limits the score to ${limitedPoints})`,
  maxPoints: limitedPoints,
});
