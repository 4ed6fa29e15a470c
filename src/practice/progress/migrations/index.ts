// Upgrades the progress of save formats 1 to 5 and export formats 1 to 3. Nothing in this directory uses today's
// draws or scoring, so the result is the same for a user who skips releases.

import type { SavedOutline } from '../../labs/outline.ts';
import type { SavedResult } from '../attempt.ts';
import type { LabRecord, UserProgress } from '../progress.ts';
import { repairDurations } from './durations.ts';
import { describeUndatedResult, scoreLegacyAttempts, scoreLegacyExamTask } from './evidence.ts';
import { outlineLegacyTask } from './generated.ts';
import { outlineLegacyIncident } from './incidents.ts';

/** Saves with each result what its task was, and what it was worth as evidence. */
export function upgradeLegacyProgress(saved: UserProgress): UserProgress {
  const progress = repairDurations(saved);
  const { labs, attempts, exams } = progress;
  const results = [...attempts, ...exams.flatMap(({ tasks }) => tasks)];
  const shapes = new Map(results.map(({ lab, shape }) => [lab, shape]));
  const outlines = new Map<string, SavedOutline | undefined>();
  for (const id of new Set([...Object.keys(labs), ...shapes.keys()]))
    outlines.set(id, outlineLegacyTask(id, shapes.get(id) ?? '') ?? outlineLegacyIncident(id));

  const createFields = (lab: string, legacy?: SavedResult['legacy']): SavedResult => {
    const outline = outlines.get(lab);
    return { ...(outline && { outline }), ...(legacy && { legacy }) };
  };
  const attempted = new Set(attempts.map(({ lab }) => lab));
  const upgradeRecord = (id: string, record: LabRecord): LabRecord => {
    const undated = attempted.has(id) ? undefined : describeUndatedResult(record);
    return { ...record, ...createFields(id), ...(undated && { undated }) };
  };
  const evidence = scoreLegacyAttempts(progress);
  return {
    ...progress,
    labs: Object.fromEntries(Object.entries(labs).map(([id, record]) => [id, upgradeRecord(id, record)])),
    attempts: attempts.map((attempt) => ({ ...attempt, ...createFields(attempt.lab, evidence.get(attempt)) })),
    exams: exams.map((exam) => ({
      ...exam,
      tasks: exam.tasks.map((task) => ({ ...task, ...createFields(task.lab, scoreLegacyExamTask(task, exam.at)) })),
    })),
  };
}
