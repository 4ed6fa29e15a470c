// Builds today's list from the model and the user's goal. The first lab of the list is the recommended lab.
import type { StudyGoal } from '../index.ts';
import { dailyMinutesOf, finalDays, findExamDay, formatDay } from './calendar.ts';
import { planCourseDay } from './courseDay.ts';
import { DayList } from './dayList.ts';
import { buildEarlierModel, mergeDoneItems } from './dayOrder.ts';
import type { LabRecommendation } from './labPicker.ts';
import { dayLength } from './memory.ts';
import { findDueMockExam, type MockExam, needsPlacementTest, scheduleMockExams } from './mockExams.ts';
import { StudyModel } from './model.ts';
import { isPending, isRequired, isTakingCourse, listNeededTutorials, type PlanItem, targetOf } from './planItems.ts';
import { sumOf } from './practiceLevel.ts';
import { computeTimeBudget, type TimeBudget } from './schedule.ts';
import type { StudySources } from './sources.ts';
import { sumSpentMinutes } from './spentTime.ts';
import { listTriedSkills } from './unmet.ts';
import { viewFromToday } from './waiting.ts';

/** Without an exam date, the plan spreads the unmet topics over this many days. */
const assumedDays = 28;
const drillMinutesBesideTests = 4;

export interface StudyCalendar {
  today: string;
  /** Null if no date is set, or if it has passed. */
  examDate: string | null;
  daysLeft: number | null;
  /** The practice time per day. */
  minutes: number;
  experience: NonNullable<StudyGoal['experience']> | null;
  mockExams: readonly MockExam[];
  /** Null without an exam date. */
  time: TimeBudget | null;
}

export interface StudyPlan extends StudyCalendar {
  time: TimeBudget | null;
  skills: { tried: number; total: number };
  /** Today's results and what is still to do. An item keeps its position when it is done. */
  items: readonly PlanItem[];
  /** The minutes of the items that are required, but at most the unspent daily time, unless an exam needs more. */
  minutesLeft: number;
  /** The first practice lab that is still to do, or else the one that would follow the list. Undefined if there are no labs. */
  next: LabRecommendation | undefined;
}

/** The dates of the plan, which are much cheaper than its list. */
export function buildStudyCalendar(model: StudyModel): StudyCalendar {
  const { examDate = '', experience } = model.progress.goal ?? {};
  const minutes = dailyMinutesOf(model);
  const examDay = findExamDay(model);
  const daysLeft = examDay === undefined ? null : examDay - model.today;
  const mockExams = scheduleMockExams(model);
  const tutorials = listNeededTutorials(model);
  return {
    today: formatDay(model.today),
    examDate: daysLeft === null ? null : examDate,
    daysLeft,
    minutes,
    experience: experience ?? null,
    mockExams,
    time: daysLeft === null ? null : computeTimeBudget(model, tutorials, daysLeft - mockExams.length, minutes),
  };
}

/** In the last two weeks, a user with experience who cannot finish the core path starts with tests. */
const isShortOfTime = ({ experience, daysLeft, time }: StudyCalendar): boolean =>
  (experience === 'some' || experience === 'exam-soon') &&
  daysLeft !== null &&
  daysLeft <= finalDays &&
  time?.enough === false;

/** The core path continues only once every skill has had a test. */
function planTestsFirst(list: DayList): void {
  list.addTestsForEstimate();
  list.addCopiedLabs();
  list.addUndoneTasks();
  list.addLabsForFailedSkills();
  list.addRetests();
  list.addUnmetTopics();
  list.addDrillRound(drillMinutesBesideTests);

  const hasUntested = list.addFirstTests();
  list.addLabsForFailedSkills(1);
  if (hasUntested) return;

  list.addNewGroups();
  list.addDueTests();
  list.addLabs();
}

function planCorePath(model: StudyModel, list: DayList, { time, minutes }: StudyCalendar): void {
  list.addCopiedLabs();
  list.addUndoneTasks();
  list.addRetests();
  if (!isTakingCourse(model)) list.addTutorial();
  list.addUnmetTopics();
  list.addDrillRound();
  list.addNewGroups(time?.enough ? time.available / minutes : undefined);
  list.addDueTests();
  list.addLabs();
}

function planDay(model: StudyModel, list: DayList, calendar: StudyCalendar): void {
  const { mockExams, today, daysLeft } = calendar;
  if (daysLeft === 0) {
    list.addWarmUp();
    list.addSlipHabits(({ kind }) => kind === 'drill');
    return;
  }
  if (daysLeft === 1) list.addSlipHabits();
  if (calendar.experience === 'new') planCourseDay(model, list);
  list.addCarelessLosses();
  const needsPlacement = !mockExams.some(({ date }) => date === today) && needsPlacementTest(model);
  const mockExam = needsPlacement ? undefined : findDueMockExam(model);
  const isInFinalDays = daysLeft !== null && daysLeft <= finalDays;
  const isBeforeMockExam = mockExams.some(({ date }) => date === formatDay(model.today + 1));

  if (mockExam || (isBeforeMockExam && !isInFinalDays)) list.addExamTechnique(daysLeft);
  const isInCourse = isTakingCourse(model);
  // The placement test comes before any other test, and its result changes the list.
  if (needsPlacement) list.addPlacementTest();
  else if (!isInCourse) {
    list.addLackingTests();
    list.reserveShare((daysLeft ?? assumedDays) - mockExams.length);
  }
  if (!isInCourse) list.addMissedDrills();
  if (isShortOfTime(calendar)) planTestsFirst(list);
  else planCorePath(model, list, calendar);
  // In the final days, the page must not take the place of practice.
  if (isInFinalDays) list.addExamTechnique(daysLeft);
  if (daysLeft !== 1) list.addOffer();

  list.moveRetestFirst();
  if (mockExam) list.addMockExam(mockExam, mockExam.date < today);
}

const outlastsDay = ({ kind }: PlanItem): boolean => kind === 'exam' || kind === 'page';

/** Once the daily time is spent, only exams and pages are still required. */
function applyDailyTime(planned: readonly PlanItem[], unspent: number): Pick<StudyPlan, 'items' | 'minutesLeft'> {
  const items = planned.map(
    (item): PlanItem => (unspent <= 0 && isPending(item) && !outlastsDay(item) ? { ...item, optional: true } : item),
  );
  const open = items.filter((item) => isRequired(item) || item.cause.kind === 'in-progress');
  const fixed = sumOf(open.filter(outlastsDay), targetOf);

  return { items, minutesLeft: Math.max(fixed, Math.min(sumOf(open, targetOf), unspent)) };
}

/** A user who stops with at most these minutes left has in effect finished the day. */
const shortRowMinutes = 5;

/** Whether so little is left of the day that its gains are shown. */
export const isDayEnding = ({ minutesLeft }: StudyPlan): boolean => minutesLeft <= shortRowMinutes;

/** The list is fixed for the day. New items follow only a planned exam, and a requirement that was left out again. */
export function buildStudyPlan(model: StudyModel): StudyPlan {
  const calendar = buildStudyCalendar(model);
  const earlierModel = buildEarlierModel(model);
  const earlier = earlierModel ? buildStudyPlan(earlierModel).items : [];
  const pending = earlier.filter(isPending);
  const rounds = pending.filter(
    ({ kind, cause }) => kind === 'drill' && !['slip-habit', 'omitted-items'].includes(cause.kind),
  );
  const list = new DayList(model, calendar.minutes, rounds);
  const hasNewExam = earlierModel?.progress.exams.length !== model.progress.exams.length;
  const isKept = earlierModel !== undefined && !(hasNewExam && pending.some(({ kind }) => kind === 'exam'));
  const hasOmittedToday = model.tasks.some((task) => task.loss?.slips.includes('omitted') && model.wasDoneToday(task));
  if (isKept && hasOmittedToday) list.addSlipHabits(({ cause }) => cause.kind === 'omitted-items');
  if (isKept) list.keep(earlier);
  else planDay(model, list, calendar);

  const items = mergeDoneItems(list.done, list.items.filter(isPending), earlier);
  const day = applyDailyTime(items, calendar.minutes - sumSpentMinutes(model, list.done));
  const skills = { tried: listTriedSkills(model).size, total: model.skills.size };
  return { ...calendar, skills, ...day, next: list.findNextLab(items, isKept) };
}

/** The plan as it would be tomorrow without further practice today. Its reasons are worded for today. */
export function buildTomorrowsPlan(sources: StudySources): StudyPlan {
  const now = sources.now();
  // A day can have 23 or 25 hours.
  const tomorrow = [1, 0.75, 1.25]
    .map((days) => now + days * dayLength)
    .find((at) => sources.day(at) === sources.day(now) + 1);
  const plan = buildStudyPlan(new StudyModel({ ...sources, now: () => tomorrow ?? now + dayLength }));
  return { ...plan, items: viewFromToday(new StudyModel(sources), plan.items) };
}
