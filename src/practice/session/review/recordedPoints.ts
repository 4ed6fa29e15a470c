// Finds the score that an attempt's last state was given at the time. A review grades it again, perhaps by newer rules.
import type { UserProgress } from '../../progress/index.ts';
import type { RecordedAttempt } from './grading.ts';

/** Returns undefined if that state has no recorded score. */
export function findRecordedPoints({ record, timeline }: RecordedAttempt, progress: UserProgress): number | undefined {
  const { exam, retryOf } = record.header;
  if (exam && !retryOf)
    return progress.exams.find(({ startedAt }) => startedAt === exam.startedAt)?.tasks.find(({ n }) => n === exam.task)
      ?.points;

  const lastChangeAt = timeline.steps.findLast(({ kind, change }) => change !== undefined || kind === 'files')?.at ?? 0;
  const checks = record.events.flatMap((event) =>
    event.type === 'check' && event.at >= lastChangeAt ? (event.score ?? []) : [],
  );
  const last = checks.at(-1);
  // After a check in practice, the score can also change because time passes.
  return record.isFromOtherBuild || last?.mode === 'test' ? last?.points : undefined;
}
