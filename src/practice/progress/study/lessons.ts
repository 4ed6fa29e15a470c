// Offers a skill's tutorial after a result which suggests that its topic is new to the user.
import type { Tutorial } from '../../labs/index.ts';
import { countsAgainst } from './losses.ts';
import type { StudyModel } from './model.ts';
import type { SkillStanding } from './practiceLevel.ts';
import { isFailure, isTestResult } from './results.ts';
import { rankBySkills } from './setbacks.ts';
import { sharesSubject } from './subjects.ts';
import type { TaskResult } from './timeline.ts';
import { listAvailableTutorials } from './vimLessons.ts';

export interface Lesson {
  tutorial: Tutorial;
  skill: SkillStanding;
}

/** Today keeps an offer for at most this many days. */
const offerDays = 7;

/** The tutorial that is closest to the skill, unless the user has finished it. */
export function findUnfinishedTutorial(model: StudyModel, skill: string): Tutorial | undefined {
  // The first tutorial of the course explains what a container is.
  const [tutorial] = rankBySkills(listAvailableTutorials(model.sources).slice(1), [skill]);
  return model.tutorialResults.some(({ id }) => id === tutorial?.id) ? undefined : tutorial;
}

/** The lesson of the first of these skills that has one. */
function findLessonAmong(model: StudyModel, skills: readonly string[]): Lesson | undefined {
  const [lesson] = skills.flatMap((id) => {
    const skill = model.skills.get(id);
    const tutorial = findUnfinishedTutorial(model, id);
    return skill && tutorial ? { tutorial, skill } : [];
  });
  return lesson;
}

/** A lab that was solved with the solution, a test that earned nothing, or a second failed test of a skill gets a lesson. */
export function findLesson(model: StudyModel, result: TaskResult): Lesson | undefined {
  const { points, helped, skills, isCareless } = result;
  if (!isTestResult(result)) return helped && points === 100 ? findLessonAmong(model, skills) : undefined;
  if (!isFailure(result) || isCareless) return undefined;

  const lost = skills.filter((id) => countsAgainst(result, id));
  return findLessonAmong(model, points === 0 ? lost : lost.filter((id) => model.progressOf(id).failedTests > 1));
}

/** The offers of the last week whose subject has not been tested since, newest first. Each tutorial is listed once. */
export function listOpenLessons(model: StudyModel): Lesson[] {
  const recent = model.tasks.filter(({ at }) => model.daysSince(at) < offerDays);
  const isRetested = ({ at, lab }: TaskResult): boolean =>
    recent.some((one) => one.at > at && isTestResult(one) && sharesSubject(one.lab, lab));

  const lessons = recent.toReversed().flatMap((result) => (!isRetested(result) && findLesson(model, result)) || []);
  return lessons.filter(({ tutorial }, i) => lessons.findIndex((one) => one.tutorial === tutorial) === i);
}
