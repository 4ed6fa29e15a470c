// A beginner's course consists of units: a tutorial, its drills and its lab, and a test some days later.
import type { Instant } from '#lib/sim/index.ts';
import { findFollowUp } from '../../families/followUp.ts';
import type { Lab, Tutorial } from '../../labs/index.ts';
import { listFinishTimes } from '../index.ts';
import { dailyMinutesOf, finalDays, findExamDay } from './calendar.ts';
import { retentionDays } from './history.ts';
import type { StudyModel } from './model.ts';
import { retestDays } from './openLosses.ts';
import { listPracticeDays } from './practiceDays.ts';
import { sumOf } from './practiceLevel.ts';
import { isFailure, isTestResult } from './results.ts';
import { hasSubject, parseSubject } from './subjects.ts';
import type { TaskResult } from './timeline.ts';
import { listAvailableTutorials } from './vimLessons.ts';

export interface CourseUnit {
  tutorial: Tutorial;
  /** When the tutorial and all earlier ones were finished, because its lab and its test also rely on those. */
  at: Instant;
  /** The user passed only the challenge of the tutorial. */
  isSkipped: boolean;
  /** False if a release without units finished the tutorial, so that no lab and no test follow it. */
  isPlanned: boolean;
}

/** The units whose tutorial is finished, in teaching order. */
export function listUnits(model: StudyModel): CourseUnit[] {
  const units: CourseUnit[] = [];
  let at = 0;
  for (const tutorial of listAvailableTutorials(model.sources)) {
    const result = model.tutorialResults.find(({ id }) => id === tutorial.id);
    if (!result) break;

    const record = model.progress.tutorials?.[tutorial.id];
    at = Math.max(at, record?.unitStartedAt ?? listFinishTimes(record).at(-1) ?? 0);
    units.push({
      tutorial,
      at,
      isSkipped: result.isTestedOut === true,
      isPlanned: record?.unitStartedAt !== undefined,
    });
  }
  return units;
}

/** Whether the unit's lab and test have not lapsed. A date in the future would keep it open until then. */
export const isCurrentUnit = (model: StudyModel, { at, isPlanned }: CourseUnit): boolean =>
  isPlanned && at <= model.now && model.daysSince(at) <= retentionDays;

/** The lab of a tutorial, unless the user has solved it, or tried it since the time `since`. */
export function findOpenLab(model: StudyModel, tutorial: Tutorial, since = model.now): Lab | undefined {
  const lab = findFollowUp(model.sources, tutorial);
  const isDone = model.tasks.some((task) => task.id === lab?.id && (task.at >= since || !isFailure(task)));
  return isDone ? undefined : lab;
}

/** The first day for the unit's test. */
export const findTestDay = ({ sources }: StudyModel, { at }: CourseUnit): number => sources.day(at) + retestDays;

/**
 * A result on a subject of the unit's test settles it, and no other unit. The subjects that were saved with the tutorial
 * come first, so that a unit keeps its standing if a later release changes its test. A result counts a day early, so that
 * the user can start on tomorrow's list.
 */
export function matchUnitTests(model: StudyModel, units: readonly CourseUnit[]): Map<CourseUnit, TaskResult> {
  const { day } = model.sources;
  const unused = new Set(model.tasks.filter(isTestResult));
  const matches = new Map<CourseUnit, TaskResult>();

  for (const unit of units.toSorted((a, b) => Number(b.isPlanned) - Number(a.isPlanned))) {
    const firstDay = findTestDay(model, unit) - 1;
    const lastDay = day(unit.at) + retentionDays;
    const later = [...unused].filter(({ at }) => at > unit.at);
    const findResult = (names: readonly string[] = []): TaskResult | undefined =>
      later.find(
        ({ at, lab }) =>
          names.some((name) => hasSubject(lab, parseSubject(name))) && day(at) >= firstDay && day(at) <= lastDay,
      );
    const result = findResult(model.progress.tutorials?.[unit.tutorial.id]?.test) ?? findResult(unit.tutorial.test);
    if (!result) continue;

    unused.delete(result);
    matches.set(unit, result);
  }
  return matches;
}

/** The subjects of the units whose test is still ahead. Another test on them would come too soon after the tutorial. */
export function listAwaitedSubjects(model: StudyModel): string[] {
  if (model.progress.goal?.experience !== 'new') return [];

  const lastDay = findLastTestDay(model);
  return listUnits(model)
    .filter(
      (unit) =>
        isCurrentUnit(model, unit) && findTestDay(model, unit) > model.today && findTestDay(model, unit) <= lastDay,
    )
    .flatMap(({ tutorial }) => tutorial.test.map(parseSubject));
}

/** A preparation of this many minutes has time for both the tests of its last units and the skills that remain. */
const fullPreparation = 24 * 60;

/** The last day that has tests of units. With less than a full preparation, the last two weeks go to new skills. */
export function findLastTestDay(model: StudyModel): number {
  const examDay = findExamDay(model);
  if (examDay === undefined) return Number.POSITIVE_INFINITY;

  const pastDays = new Set(listPracticeDays(model).filter((day) => day < model.today));
  const minutes = (pastDays.size + examDay - model.today) * dailyMinutesOf(model);
  return examDay - 1 - (minutes >= fullPreparation ? 0 : finalDays);
}

/** The current units whose test is due today. */
export function listUnitsToTest(model: StudyModel, units: readonly CourseUnit[]): CourseUnit[] {
  const due = units.filter((unit) => isCurrentUnit(model, unit) && findTestDay(model, unit) <= model.today);
  if (due.length === 0 || findLastTestDay(model) < model.today) return [];

  const settled = matchUnitTests(model, units);
  return due.filter((unit) => !settled.has(unit));
}

/** The share of a day that tutorials take on average. It only predicts the end of the course. */
const tutorialShare = 0.4;

/** With very short days, a tutorial and its lab alternate. */
const maxDaysPerTutorial = 2;

/** The expected number of days with tutorials from today on, including those that were finished today. */
export function countCourseDays(model: StudyModel, dailyMinutes: number): number {
  if (model.progress.goal?.experience !== 'new') return 0;

  const remaining = listAvailableTutorials(model.sources).filter(
    (tutorial) => !model.tutorialResults.some(({ id, at }) => id === tutorial.id && at < model.dayStart),
  );
  return Math.ceil(
    sumOf(remaining, ({ minutes }) => Math.min(maxDaysPerTutorial, minutes / (dailyMinutes * tutorialShare))),
  );
}
