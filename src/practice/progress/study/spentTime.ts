// The time that the user has spent today. Work counts by its timer, whether it is finished or not.
import { maxIdleTime } from '../durations.ts';
import type { DoneItem } from './doneItems.ts';
import type { StudyModel } from './model.ts';
import { sumOf } from './practiceLevel.ts';

const minute = 60_000;

function sumTutorialMinutes(model: StudyModel): number {
  return sumOf(model.sources.tutorials(), ({ id, minutes }) => {
    const worked = model.progress.tutorials?.[id]?.worked;
    if (worked && model.wasDoneToday(worked)) return worked.time / minute;

    return model.tutorialResults.some((result) => result.id === id && model.wasDoneToday(result)) ? minutes : 0;
  });
}

/** The timer of a drill keeps running while the user is away. */
function sumDrillMinutes(model: StudyModel): number {
  const { drills, finalChecks = [] } = model.progress;
  const runs = [...drills, ...finalChecks].filter((run) => model.wasDoneToday(run));
  return Math.ceil(sumOf(runs, ({ time }) => Math.min(time, maxIdleTime)) / minute);
}

/** Includes the labs that continue a test. An untimed task or tutorial counts with its target. */
export function sumSpentMinutes(model: StudyModel, done: readonly DoneItem[]): number {
  const tasks = model.history.results.filter((task) => task.kind !== 'exam' && model.wasDoneToday(task));
  const others = done.filter(({ item }) => item.kind === 'exam' || item.kind === 'page');

  return Math.round(
    sumOf(tasks, ({ minutes, target }) => minutes || target) +
      sumTutorialMinutes(model) +
      sumDrillMinutes(model) +
      sumOf(others, ({ item }) => item.minutes),
  );
}
