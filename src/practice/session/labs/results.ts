// Records the score of the open lab in the user's progress.
import {
  classifyMistakes,
  type LabRecord,
  type LabScore,
  type Opened,
  recordAttempt,
  type UserProgress,
} from '../../labs/index.ts';

/** Once the lab is solved, later checks no longer change the attempt. */
export function recordScore(
  score: LabScore,
  now: number,
  opened: Opened,
  record: LabRecord,
  draft: UserProgress,
): void {
  record.checks += 1;
  record.best = Math.max(record.best, score.points);
  if (opened.solvedAt !== undefined) return;
  const time = now - (opened.shownAt ?? now);
  const { lab, hints, helped, values, startedAt, real, position } = opened;
  const faults = classifyMistakes(score.results);
  recordAttempt(draft, {
    lab,
    startedAt: startedAt ?? opened.shownAt ?? now,
    at: now,
    points: score.points,
    time,
    hints: hints + (position?.earlierHints ?? 0),
    ...(helped ? { helped } : {}),
    ...(values ? { values } : {}),
    ...(faults.length > 0 ? { faults } : {}),
    ...(real ? { real: true as const } : {}),
  });
  if (!score.passed) return;
  opened.solvedAt = now;
  record.fastest = Math.min(record.fastest ?? time, time);
}
