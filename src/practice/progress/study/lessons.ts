// Offers a skill's tutorial after a result which suggests that its topic is new to the user.
import type { Tutorial } from '../../labs/index.ts';
import { countsAgainst } from './losses.ts';
import type { StudyModel } from './model.ts';
import type { OpenLoss } from './openLosses.ts';
import type { SkillStanding } from './practiceLevel.ts';
import { passMark } from './requirements.ts';
import { isFailure, isTestResult } from './results.ts';
import { rankBySkills } from './setbacks.ts';
import { buildTask } from './sources.ts';
import { hasSubject, sharesSubject } from './subjects.ts';
import type { TaskResult } from './timeline.ts';
import { listAvailableTutorials } from './vimLessons.ts';

export interface Lesson {
  tutorial: Tutorial;
  skill: SkillStanding;
}

/** Today keeps an offer for at most this many days. */
const offerDays = 7;

/** The tutorials on these skills, closest first. The first of the course only touches its skills, so it comes last. */
export const rankTutorials = (tutorials: readonly Tutorial[], skills: readonly string[]): Tutorial[] => [
  ...rankBySkills(tutorials.slice(1), skills),
  ...rankBySkills(tutorials.slice(0, 1), skills),
];

/** The tutorial that is closest to the skill, unless the user has finished it. */
function findUnfinishedTutorial(model: StudyModel, skill: string): Tutorial | undefined {
  // The first tutorial of the course explains what a container is, which only a beginner needs.
  const first = model.progress.goal?.experience === 'new' ? 0 : 1;
  const [tutorial] = rankBySkills(listAvailableTutorials(model.sources).slice(first), [skill]);
  return model.tutorialResults.some(({ id }) => id === tutorial?.id) ? undefined : tutorial;
}

/** A tutorial that the user had tested out of before the result, on the first of these skills that has one. */
function findTestedOutLesson(model: StudyModel, result: TaskResult, skills: readonly string[]): Lesson | undefined {
  const passed = model.tutorialResults.filter(({ isTestedOut, at }) => isTestedOut && at < result.at);
  const tutorials = model.sources.tutorials().filter(({ id }) => passed.some((one) => one.id === id));
  const [lesson] = skills.flatMap((id) => {
    const skill = model.skills.get(id);
    const [tutorial] = rankBySkills(tutorials, [id]);
    return skill && tutorial ? { tutorial, skill } : [];
  });
  return lesson;
}

/** The tutorial of the first symptom that remained. Those of the fault's skills need not show how to find it. */
function findSymptomTutorial(model: StudyModel, { id, lab, lostChecks }: TaskResult): Tutorial | undefined {
  const symptoms = (model.findSameTask(id, lab) && buildTask(model.sources, id)?.symptoms) ?? [];
  const symptom = symptoms.find(({ checks }) => checks.some((check) => lostChecks?.includes(check))) ?? symptoms[0];
  return listAvailableTutorials(model.sources).find((one) => one.id === symptom?.tutorial);
}

function findSymptomLesson(model: StudyModel, result: TaskResult): Lesson | undefined {
  const tutorial = findSymptomTutorial(model, result);
  const skill = model.skills.get(tutorial?.skills[0] ?? '');
  const isFinished = model.tutorialResults.some((one) => one.id === tutorial?.id);
  return tutorial && skill && !isFinished ? { tutorial, skill } : undefined;
}

/** The lesson of the symptom of an incident or of a fault that the user has not looked for, or else of the first of these skills that has one. */
function findLessonAmong(model: StudyModel, result: TaskResult, skills: readonly string[]): Lesson | undefined {
  const isHidden =
    result.lab.faults ?? (result.isUntouched ? buildTask(model.sources, result.id)?.symptoms : undefined);
  if (isHidden) return skills.length > 0 ? findSymptomLesson(model, result) : undefined;

  const [lesson] = skills.flatMap((id) => {
    const skill = model.skills.get(id);
    const tutorial = findUnfinishedTutorial(model, id);
    return skill && tutorial ? { tutorial, skill } : [];
  });
  return lesson;
}

/**
 * A lab that was solved with the solution gets a lesson. So does a test below the pass mark, a failed retest, and the
 * second failed test of a skill. Any lost test offers a tutorial that the user has tested out of.
 */
export function findLesson(model: StudyModel, result: TaskResult): Lesson | undefined {
  const { points, helped, skills, isCareless } = result;
  if (!isTestResult(result)) return helped && points === 100 ? findLessonAmong(model, result, skills) : undefined;
  if (!isFailure(result) || isCareless) return undefined;

  const lost = skills.filter((id) => countsAgainst(result, id));
  const testedOut = findTestedOutLesson(model, result, [...lost, ...skills]);
  if (testedOut) return testedOut;

  const isRetest = model.losses.retests.some((retest) => retest.result === result);
  return findLessonAmong(
    model,
    result,
    points === 0 || (result.kind === 'test' && points < passMark) || isRetest
      ? lost
      : lost.filter((id) => model.progressOf(id).failedTests > 1),
  );
}

/** After lost work, the tutorial to read as a page, finished or not: that of the symptom, of the test, or of a lost skill. */
export function findTutorialToReread(model: StudyModel, result: TaskResult): Tutorial | undefined {
  if (!isTestResult(result) || !isFailure(result) || result.isCareless || result.isUntouched) return undefined;
  if (result.lab.faults) return findSymptomTutorial(model, result);

  const tutorials = model.sources.tutorials();
  const lost = result.skills.filter((id) => countsAgainst(result, id));
  return (
    tutorials.find(({ test }) => test.some((subject) => hasSubject(result.lab, subject))) ??
    rankTutorials(tutorials, [...lost, ...result.skills])[0]
  );
}

/** The latest loss that offers the tutorial and is not repaired. There is none once the tutorial is finished. */
export const findLessonLoss = (model: StudyModel, tutorial: string): OpenLoss | undefined =>
  model.losses.open.findLast(
    ({ next, result }) => next === 'repair' && findLesson(model, result)?.tutorial.id === tutorial,
  );

/** The offers of the last week whose subject has not been tested since, newest first, and in an exam the largest loss. */
export function* listOpenLessons(model: StudyModel): Generator<Lesson> {
  const recent = model.tasks.filter(({ at }) => model.daysSince(at) < offerDays);
  const isRetested = ({ at, lab }: TaskResult): boolean =>
    recent.some((one) => one.at > at && isTestResult(one) && sharesSubject(one.lab, lab));

  for (const result of recent.toSorted((a, b) => b.at - a.at || b.cost - a.cost)) {
    const lesson = isRetested(result) ? undefined : findLesson(model, result);
    if (lesson) yield lesson;
  }
}
