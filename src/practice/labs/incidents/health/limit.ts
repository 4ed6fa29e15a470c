// The limit on the score of an incident that is not completely repaired, or whose repair did harm.
import type { Finding } from '../../checks/kind.ts';
import { withScoreLimit } from '../../score.ts';

/** Below the exam's passing score. */
export const limitedPoints = 60;

export const limitScore = (finding: Finding): Finding => withScoreLimit(finding, limitedPoints);
