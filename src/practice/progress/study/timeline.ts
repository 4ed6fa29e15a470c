// The results of tasks in their order, which the model has before it knows the user's losses.
import type { Instant } from '#lib/sim/index.ts';
import type { LabOutline } from '../../labs/index.ts';
import type { UserProgress } from '../index.ts';
import type { SkillResult } from './practiceLevel.ts';
import type { ScoredTask } from './scoring.ts';
import type { StudySources, TaskOutline } from './sources.ts';

export interface TaskResult extends SkillResult, ScoredTask {}

export interface TaskTimeline {
  readonly sources: StudySources;
  readonly now: Instant;
  readonly today: number;
  readonly dayStart: Instant;
  readonly progress: UserProgress;
  readonly tasks: readonly TaskResult[];
  readonly tutorialResults: readonly SkillResult[];
  daysSince(at: Instant): number;
  findOutline(id: string): TaskOutline | undefined;
  findSameTask(id: string, saved?: Pick<TaskOutline, 'title' | 'faults'>): TaskOutline | undefined;
}

/** The labs that were solved with the solution on the user's last day with a task. They return whatever time is left. */
export function listCopiedLabs(model: TaskTimeline): LabOutline[] {
  const earlier = model.tasks.filter(({ at }) => at < model.dayStart);
  const lastDay = model.daysSince(earlier.at(-1)?.at ?? model.now);
  const first = earlier.findLastIndex(({ at }) => model.daysSince(at) > lastDay) + 1;
  const latest = new Map(earlier.slice(first).map((task) => [task.id, task]));
  return [...latest.values()].flatMap(
    ({ id, points, helped }) => (helped && points === 100 && model.findSameTask(id)) || [],
  );
}
