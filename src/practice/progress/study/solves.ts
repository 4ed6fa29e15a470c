// Decides whether a task was solved alone or with help. The levels, the gains and the course all read this.
import type { Instant } from '#lib/sim/index.ts';
import { dayLength } from './memory.ts';
import { isFailure, isTestResult } from './results.ts';
import { listSubjects, type SubjectSource } from './subjects.ts';
import type { TaskResult, TaskTimeline } from './timeline.ts';

type SolveSources = Pick<TaskTimeline, 'sources' | 'progress' | 'findOutline'>;

/** By subject: when the user has read an answer outside an attempt. */
function indexShownAnswers(model: SolveSources, tasks: readonly TaskResult[]): Map<string, Instant[]> {
  const { labs, shownAnswers = [] } = model.progress;
  const outlines = new Map(shownAnswers.length > 0 ? tasks.map(({ id, lab }) => [id, lab]) : []);
  const findTask = (id: string): SubjectSource => ({
    id,
    ...(outlines.get(id) ?? labs[id]?.outline ?? model.findOutline(id)),
  });

  const index = new Map<string, Instant[]>();
  for (const { lab, at } of shownAnswers)
    for (const subject of listSubjects(findTask(lab))) index.getOrInsert(subject, []).push(at);
  return index;
}

/**
 * Sets `solved` on the tasks with full points. Hints, the solution, a shown repair and the result of a lost test are help
 * on their subject for the rest of their day. `tasks` must be sorted by time.
 */
export function markSolves(model: SolveSources, tasks: readonly TaskResult[]): TaskResult[] {
  const { day } = model.sources;
  const shownAt = indexShownAnswers(model, tasks);
  const helpedAt = new Map<string, Instant>();

  return tasks.map((task) => {
    const { at, futureAt = at, isAided, points } = task;
    const subjects = listSubjects(task.lab);
    // Two tasks of one exam have the same time, and do not help each other.
    const isEarlierThatDay = (time: Instant | undefined): boolean =>
      time !== undefined && time < at && at - time < 2 * dayLength && day(time) === day(futureAt);
    const followsHelp = (subject: string): boolean =>
      isEarlierThatDay(helpedAt.get(subject)) || shownAt.get(subject)?.some(isEarlierThatDay) === true;
    const solved = points < 100 ? undefined : isAided || subjects.some(followsHelp) ? 'withHelp' : 'alone';

    if (isAided || (isTestResult(task) && isFailure(task))) for (const subject of subjects) helpedAt.set(subject, at);
    return solved ? { ...task, solved } : task;
  });
}
