// The limit on the score of an incident that is not completely repaired, or whose repair did harm.
import type { Finding } from '../../checks/kind.ts';
import { limitedPoints } from '../../score.ts';

export const limitScore = (finding: Finding): Finding => ({ ...finding, maxPoints: limitedPoints });
