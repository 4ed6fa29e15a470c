// The days on which the user has practiced.
import { listDecidedTasks } from './scoring.ts';
import type { TaskTimeline } from './timeline.ts';

/** Has one entry for each result. Skipping a drill or abandoning an exam is not practice. */
export function listPracticeDays({ progress, tutorialResults, sources, now }: TaskTimeline): number[] {
  const drills = progress.drills.filter(({ done }) => done);
  const exams = progress.exams.filter((exam) => listDecidedTasks(exam).length > 0);
  return [...progress.attempts, ...(progress.finalChecks ?? []), ...drills, ...exams, ...tutorialResults].map(
    ({ at }) => sources.day(Math.min(at, now)),
  );
}
