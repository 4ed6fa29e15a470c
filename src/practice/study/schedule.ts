// The calendar up to the exam: dates, the days of the mock exams, and whether the time is enough.
import { examMinutes, type Tutorial } from '../labs/index.ts';
import { dayLength } from './memory.ts';
import type { StudyModel } from './model.ts';
import { countDifferentTasks, requiredTasks } from './readiness.ts';
import { isFailure } from './results.ts';
import { sumOf } from './strength.ts';

export const formatDay = (day: number): string => new Date(day * dayLength).toISOString().slice(0, 10);

/** Returns the day number of a YYYY-MM-DD date, or undefined if there is no such date. */
export function parseDay(date: string): number | undefined {
  const day = /^\d{4}-\d{2}-\d{2}$/.test(date) ? Date.parse(date) / dayLength : Number.NaN;
  return Number.isNaN(day) || formatDay(day) !== date ? undefined : day;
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

/** Day 0 was a Thursday. */
const nextSaturday = (day: number): number => day + ((9 - (day % 7)) % 7);

function listMockExamDays(model: StudyModel, examDay: number | undefined): number[] {
  const { today, progress } = model;
  const tasks = countDifferentTasks(model.tasks);
  const lastExam = model.pastExams.findLast(({ part }) => !part);
  const needsBaseline = progress.goal?.experience === 'exam-soon' && tasks === 0 && !lastExam && examDay !== today;
  const earliest = Math.max(
    needsBaseline ? today + minDaysBetweenExams : today,
    lastExam ? model.sources.day(lastExam.at) + minDaysBetweenExams : today,
  );
  const weekly = tasks >= tasksBeforeWeeklyExams ? [nextSaturday(earliest)] : [];
  // A user with few results would learn little from an early mock exam.
  const leads = mockExamLeadDays.filter(
    (lead, i) => i === mockExamLeadDays.length - 1 || tasks >= requiredTasks.total || (examDay ?? 0) - lead > today + 2,
  );
  const days = examDay === undefined ? weekly : leads.map((lead) => examDay - lead);
  return [...(needsBaseline ? [today] : []), ...days.filter((day) => day >= earliest)];
}

/**
 * Each bundled exam is taken once, and random exams after that. A reserved exam is kept for the last mock exam before
 * the exam date. Without a date, it follows the other bundled exams.
 */
export function scheduleMockExams(model: StudyModel, examDay: number | undefined): MockExam[] {
  const untaken = model.sources.exams().filter(({ id }) => !model.progress.exams.some(({ exam }) => exam === id));
  const [ordinary, reserved] = [untaken.filter((exam) => !exam.reserved), untaken.filter((exam) => exam.reserved)];
  const lastDay = examDay === undefined ? undefined : examDay - Math.min(...mockExamLeadDays);
  const queue = examDay === undefined ? [...ordinary, ...reserved] : ordinary;
  return listMockExamDays(model, examDay).map((day, i) => {
    const planned = (day === lastDay ? reserved[0] : undefined) ?? queue[i];
    const { id, title, minutes } = planned ?? { id: 'random', title: 'Random exam', minutes: examMinutes };
    return { id, title, date: formatDay(day), minutes };
  });
}

export interface TimeBudget {
  enough: boolean;
  /** The number of labs that are not solved yet. */
  labs: number;
  /** The minutes for those labs, the remaining tutorials and repetition. Mock exams have days of their own. */
  needed: number;
  available: number;
  /** The minutes per day that would be enough. */
  minutesPerDay: number;
}

/** Repetition and drills take a third of the time. */
const repetitionFactor = 1.5;

export function computeTimeBudget(
  model: StudyModel,
  tutorials: readonly Tutorial[],
  practiceDays: number,
  minutes: number,
): TimeBudget {
  const solved = new Set(model.tasks.filter((task) => !isFailure(task)).map(({ id }) => id));
  const labs = model.sources.labs().filter(({ id }) => !solved.has(id));
  const labMinutes = model.minutesFor(sumOf(labs, (lab) => lab.minutes));
  const needed = Math.round(labMinutes * repetitionFactor + sumOf(tutorials, (tutorial) => tutorial.minutes));
  const days = Math.max(1, practiceDays);
  const available = days * minutes;
  return { enough: needed <= available, labs: labs.length, needed, available, minutesPerDay: Math.ceil(needed / days) };
}
