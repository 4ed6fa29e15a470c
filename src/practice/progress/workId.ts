// Identifies the user's open work, so that the answer to a question applies only to the work that the question named.
import type { UserProgress } from './progress.ts';
import type { RunningExam } from './runningExam.ts';

/** Changes when a lab, a tutorial's cluster, an exam or its connected task starts or ends. */
export const identifyWork = (progress: UserProgress | undefined, exam: RunningExam | undefined): string =>
  JSON.stringify([
    progress?.opened?.lab,
    progress?.opened?.startedAt,
    progress?.tutorialCluster?.id,
    exam?.startedAt,
    exam?.current,
  ]);
