// Incidents as troubleshooting tasks of random exams.
import { fnv32 } from '#lib/sim/index.ts';
import { type ExamPlan, formatIncidentId, generateIncident, type IncidentOptions } from '../../labs/index.ts';
import { findUnseenIncident, type StudyModel } from '../../progress/study/index.ts';
import type { SessionStore } from '../sessionStore.ts';

/** A task with at least this target time has room for two faults. */
const minutesForLevel2 = 10;

/**
 * Replaces every second troubleshooting task with an incident that has the same weight and target time. With a `model`,
 * it prefers faults that the user has not met.
 */
export function withIncidentTasks(store: SessionStore, plan: ExamPlan, seed: number, model?: StudyModel): ExamPlan {
  const replaced = plan.tasks.filter(({ domain }) => domain === 'troubleshooting').filter((_, i) => i % 2 === 1);
  const tasks = plan.tasks.map((task) => {
    if (!replaced.includes(task)) return task;
    const options: IncidentOptions = {
      level: task.minutes >= minutesForLevel2 ? 2 : 1,
      seed: fnv32(`${seed}/${task.n}`) % 1_000_000,
    };
    const unseen = model && findUnseenIncident(model, options);
    if (unseen) return { ...task, lab: unseen.id };
    return generateIncident(store.incidents(), options) ? { ...task, lab: formatIncidentId(options) } : task;
  });
  return { ...plan, tasks };
}
