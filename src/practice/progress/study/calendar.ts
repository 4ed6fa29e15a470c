// Days as numbers and dates, the day of the exam, and the daily time.
import { dayLength } from './memory.ts';
import type { TaskTimeline } from './timeline.ts';

export const formatDay = (day: number): string => new Date(day * dayLength).toISOString().slice(0, 10);

/** Returns the day number of a YYYY-MM-DD date, or undefined if there is no such date. */
export function parseDay(date: string): number | undefined {
  const day = /^\d{4}-\d{2}-\d{2}$/.test(date) ? Date.parse(date) / dayLength : Number.NaN;
  return Number.isNaN(day) || formatDay(day) !== date ? undefined : day;
}

/** The day of the exam, unless none is set or it has passed. */
export function findExamDay({ progress, today }: TaskTimeline): number | undefined {
  const day = parseDay(progress.goal?.examDate ?? '');
  return day !== undefined && day >= today ? day : undefined;
}

const defaultDailyMinutes = 45;

export const dailyMinutesOf = ({ progress }: TaskTimeline): number => progress.goal?.minutes ?? defaultDailyMinutes;

/** The plan changes in this many days before the exam. */
export const finalDays = 14;
