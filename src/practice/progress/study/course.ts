// Spreads a beginner's remaining tutorials over the days.
import type { Tutorial } from '../../labs/index.ts';
import type { StudyModel } from './model.ts';
import { sumOf } from './practiceLevel.ts';
import { listAvailableTutorials } from './vimLessons.ts';

/** The share of a day that a beginner spends on tutorials, at most. */
export const maxCourseShare = 2 / 3;

/** The tutorials of each day of a beginner's course from today on, including those that were finished today. */
export function listCourseDays(model: StudyModel, minutes: number): Tutorial[][] {
  if (model.progress.goal?.experience !== 'new') return [];

  const days: Tutorial[][] = [];
  for (const tutorial of listAvailableTutorials(model.sources)) {
    if (model.tutorialResults.some(({ id, at }) => id === tutorial.id && at < model.dayStart)) continue;
    const last = days.at(-1);
    if (last && sumOf([...last, tutorial], (one) => one.minutes) <= minutes * maxCourseShare) last.push(tutorial);
    else days.push([tutorial]);
  }
  return days;
}
