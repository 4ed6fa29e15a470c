// Schedules the placement test and the mock exams, and keeps the labs of a planned exam unseen.
import { type ExamPlan, examMinutes } from '../../labs/index.ts';
import { isMeasurement } from '../index.ts';
import { isUnseenExam } from '../reservedExams.ts';
import { dailyMinutesOf, finalDays, findExamDay, formatDay } from './calendar.ts';
import { countCourseDays } from './course.ts';
import type { StudyModel } from './model.ts';
import { countDifferentTasks } from './requirements.ts';
import { generatedTasksOf } from './sources.ts';

/** The English name of an exam. Saved results and `--json` keep the titles of earlier releases. */
export function nameExam(exam: { id: string; title: string; minutes?: number; timeLimit?: number }): string {
  const { id, title, timeLimit = exam.minutes } = exam;
  if (id === 'placement') return 'First exam';
  return id === 'generated' && timeLimit !== undefined ? `${timeLimit}-minute exam` : title;
}

export interface MockExam {
  id: string;
  title: string;
  date: string;
  minutes: number;
}

/** The days before the real exam on which to take a mock exam. */
const mockExamLeadDays = [24, 17, 10, 3];
const minDaysBetweenExams = 4;
/** Without an exam date, the weekly mock exams start after this many different tasks. */
const tasksBeforeWeeklyExams = 30;
/** With an exam date, this many allow a mock exam in the first three days of practice. */
const tasksBeforeEarlyExam = 10;

/** Day 0 was a Thursday. */
const nextSaturday = (day: number): number => day + ((9 - (day % 7)) % 7);

function findFirstDay(model: StudyModel): number {
  const results = [...model.tasks, ...model.drillResults, ...model.tutorialResults, ...model.pastExams];
  return model.sources.day(results.reduce((first, { at }) => Math.min(first, at), model.now));
}

/** The first day of practice, or for a beginner the day after the last tutorial, because an exam would ask for what has not been taught. */
function findFirstFreeDay(model: StudyModel): number {
  const length = countCourseDays(model, dailyMinutesOf(model));
  if (length > 0) return model.today + length;

  const tutorials = model.progress.goal?.experience === 'new' ? model.tutorialResults : [];
  const afterTutorials = tutorials.map(({ at }) => Math.min(model.today, model.sources.day(at) + 1));
  return Math.max(findFirstDay(model), ...afterTutorials);
}

const shortExam = { minutes: 60, minDays: 7 };

/** With a week or more, the first half of the final days gets a short exam, unless it has a mock exam on one of `days`. */
function findShortExamDay(model: StudyModel, examDay: number, days: readonly number[]): number | undefined {
  const start = Math.max(findFirstDay(model), examDay - finalDays);
  const length = examDay - start;
  const taken = model.pastExams.filter(
    (exam) => !exam.practice && isMeasurement(exam) && exam.duration >= shortExam.minutes * 60_000,
  );
  const isInFirstHalf = (day: number): boolean => day >= start && day <= start + length / 2;
  const hasExam = days.some(isInFirstHalf) || taken.some(({ at }) => model.sources.day(at) >= start);
  const day = Math.max(findFirstFreeDay(model), start + Math.floor(length / 3));
  return length >= shortExam.minDays && !hasExam && isInFirstHalf(day) ? day : undefined;
}

/** Includes the past days whose exam the user has missed. */
function listMockExamDays(model: StudyModel, examDay: number | undefined): number[] {
  const { today } = model;
  // Today's work does not add a mock exam to today's list.
  const tasksBy = (day: number): number =>
    countDifferentTasks(model.tasks.filter(({ at, isUntouched }) => !isUntouched && model.sources.day(at) < day));
  const lastExam = model.pastExams.findLast(({ part }) => !part);
  const firstDay = findFirstDay(model);
  const earliest = lastExam ? model.sources.day(lastExam.at) + minDaysBetweenExams : firstDay;
  const firstFreeDay = findFirstFreeDay(model);
  const saturday = nextSaturday(Math.max(today, earliest, firstFreeDay));
  const hasEnoughTasks = (day: number): boolean => day >= firstFreeDay && tasksBy(day) >= tasksBeforeWeeklyExams;
  const weekly = [
    ...[saturday - 7].filter(hasEnoughTasks),
    ...[saturday, saturday + 7].filter(hasEnoughTasks).slice(0, 1),
  ];

  // A user with few results would learn little from an early mock exam. The limit is measured from the first day of
  // practice, so that an announced exam stays as it comes closer.
  const isUseful = (day: number, i: number): boolean =>
    i === mockExamLeadDays.length - 1 ||
    (day >= firstFreeDay && (day > firstDay + 2 || tasksBy(day) >= tasksBeforeEarlyExam));
  const days = examDay === undefined ? weekly : mockExamLeadDays.map((lead) => examDay - lead).filter(isUseful);
  return days.filter((day) => day >= earliest);
}

/** A bundled exam is planned only while this share of its tasks is unseen. */
const minUnseenShare = 0.75;
/** Without an exam date, the reserved exam follows this many others. */
const examsBeforeReserved = 3;

export function needsPlacementTest(model: StudyModel): boolean {
  const { goal, exams } = model.progress;
  const hasExperience = goal?.experience === 'some' || goal?.experience === 'exam-soon';
  const hasPracticed = model.tasks.some((task) => !model.wasDoneToday(task));
  const isMeasured = exams.some(isMeasurement) || model.estimate.results.length > 0;
  return hasExperience && !isMeasured && !hasPracticed && findExamDay(model) !== model.today;
}

/** The bundled exam for the user's first mock exam. Undefined once they have taken one. */
function findFirstExam(model: StudyModel): ExamPlan | undefined {
  if (model.pastExams.some(({ part }) => !part)) return undefined;
  const isUnseen = ({ lab }: { lab: string }): boolean => !model.history.hasMet(lab) && !model.progress.labs[lab];
  return model.sources
    .exams()
    .find(({ reserved, tasks }) => !reserved && tasks.filter(isUnseen).length >= tasks.length * minUnseenShare);
}

/**
 * The first mock exam is a bundled one, and later ones are generated. A reserved exam is kept for the last mock exam
 * before the exam date.
 */
function listMockExams(model: StudyModel): MockExam[] {
  const { sources, progress } = model;
  const examDay = findExamDay(model);
  const reserved = sources.exams().find((plan) => isUnseenExam(plan, progress));
  const isLast = (day: number): boolean =>
    examDay === undefined
      ? model.pastExams.filter(({ part }) => !part).length >= examsBeforeReserved
      : day === examDay - Math.min(...mockExamLeadDays);
  const drawn =
    generatedTasksOf(sources).families.length > 0
      ? { id: 'generated', title: 'Generated exam', minutes: examMinutes }
      : { id: 'random', title: 'Random exam', minutes: examMinutes };
  const days = listMockExamDays(model, examDay);
  const nextDay = days.find((day) => day >= model.today) ?? model.today;
  const exams = days.map((day) => {
    const { id, title, minutes } =
      (isLast(day) ? reserved : undefined) ?? (day <= nextDay ? findFirstExam(model) : undefined) ?? drawn;
    return { id, title, date: formatDay(day), minutes };
  });
  const shortDay = examDay === undefined ? undefined : findShortExamDay(model, examDay, days);
  if (shortDay !== undefined) exams.push({ ...drawn, date: formatDay(shortDay), minutes: shortExam.minutes });
  return exams.sort((a, b) => Number(a.date > b.date) - Number(a.date < b.date));
}

/** The mock exams from today on. */
export const scheduleMockExams = (model: StudyModel): MockExam[] =>
  listMockExams(model).filter(({ date }) => date >= formatDay(model.today));

/** Today's mock exam, or else the last one that was missed. That one no longer waits on the day before the real exam. */
export function findDueMockExam(model: StudyModel): MockExam | undefined {
  if ((findExamDay(model) ?? Number.POSITIVE_INFINITY) - model.today <= 1) return undefined;
  return listMockExams(model).findLast(({ date }) => date <= formatDay(model.today));
}

/** The IDs of the labs of the first mock exam, if it is planned. Without an exam date, it is always ahead. */
export function listHeldLabs(model: StudyModel): Set<string> {
  const exam = findFirstExam(model);
  const isPlanned =
    findExamDay(model) === undefined ||
    [findDueMockExam(model), ...scheduleMockExams(model)].some((one) => one?.id === exam?.id);
  return new Set(isPlanned ? exam?.tasks.map(({ lab }) => lab) : []);
}
