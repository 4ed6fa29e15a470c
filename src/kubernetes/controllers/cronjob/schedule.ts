// Computes the times at which a cron schedule fires in its time zone.

import { formatRfc3339InZone, utcOffsetMinutes } from '#lib/go/timeZone.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type CronFields, parseSchedule } from '../../apis/batch/cronjob/schedule.ts';

export interface CronJobSchedule {
  /** Returns the first scheduled time after `from`, or undefined if there is none within five years. */
  next(from: Instant): Instant | undefined;
  /** Formats an instant in the schedule's time zone: `2026-03-01T10:00:00+01:00`. */
  text(at: Instant): string;
}

const minute = 60_000;
const hour = 60 * minute;

/** Converts an instant to the zone's wall-clock time, expressed as a UTC timestamp. */
type WallClock = (at: Instant) => number;

const createWallClock = (zone: string): WallClock =>
  zone === 'UTC' ? (at) => at : (at) => at + utcOffsetMinutes(at, zone) * minute;

/** Returns the first instant with the given wall-clock time, or a later one if a DST change skips that time. */
function wallTimeToInstant(time: number, wallClock: WallClock): Instant {
  let at = 2 * time - wallClock(time);
  at += time - wallClock(at);
  return at + Math.max(0, time - wallClock(at));
}

function matchesDay({ days, weekdays }: CronFields, date: Date): boolean {
  const day = days.numbers.has(date.getUTCDate());
  const weekday = weekdays.numbers.has(date.getUTCDay());
  return days.isStar || weekdays.isStar ? day && weekday : day || weekday;
}

/**
 * Finds the next match, advancing by the largest step that cannot skip one. Some wall-clock times occur twice when
 * clocks are set back.
 */
function findNextTime(times: CronFields, from: Instant, wallClock: WallClock): Instant | undefined {
  const lastYear = new Date(wallClock(from)).getUTCFullYear() + 5;
  for (let at = Math.floor(from / minute) * minute + minute; ;) {
    const date = new Date(wallClock(at));
    const year = date.getUTCFullYear();
    const month = date.getUTCMonth();
    const day = date.getUTCDate();
    if (year > lastYear) return undefined;
    if (!times.months.numbers.has(month + 1)) at = wallTimeToInstant(Date.UTC(year, month + 1), wallClock);
    else if (!matchesDay(times, date)) at = wallTimeToInstant(Date.UTC(year, month, day + 1), wallClock);
    else if (!times.hours.numbers.has(date.getUTCHours())) at += hour - (date.getTime() % hour);
    else if (!times.minutes.numbers.has(date.getUTCMinutes())) at += minute;
    else return at;
  }
}

/** Parses a schedule. The zone is `timeZone`, else the one in the schedule, else UTC, which the control plane uses. */
export function createCronJobSchedule(text: string, timeZone: string | undefined): CronJobSchedule {
  const schedule = parseSchedule(text);
  const zone = timeZone ?? schedule.zone ?? 'UTC';
  const wallClock = createWallClock(zone);
  return {
    next: (from) =>
      'every' in schedule
        ? Math.floor(from / 1000) * 1000 + schedule.every
        : findNextTime(schedule.times, from, wallClock),
    text: (at) => formatRfc3339InZone(at, zone),
  };
}

export interface MissedSchedules {
  /** The most recent missed start time. */
  at: Instant | undefined;
  count: number;
}

/**
 * Returns the start times missed since `earliest`. Like upstream, estimates the count from the interval between the
 * first two. Throws if the schedule does not yield two times.
 */
export function getMissedSchedules(schedule: CronJobSchedule, earliest: Instant, now: Instant): MissedSchedules {
  const first = schedule.next(earliest);
  const second = first === undefined ? undefined : schedule.next(first);
  if (first === undefined || second === undefined)
    throw new Error('time difference between two schedules is less than 1 second');
  if (now < first) return { at: undefined, count: 0 };
  if (now < second) return { at: first, count: 0 };

  const distance = second - first;
  const count = Math.floor((now - first) / distance) + 1;
  let at: Instant | undefined;
  for (
    let next = schedule.next(first + (count - 2) * distance);
    next !== undefined && next <= now;
    next = schedule.next(next)
  )
    at = next;

  return { at, count };
}
