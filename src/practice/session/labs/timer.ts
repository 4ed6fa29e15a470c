// Measures the active time in the open lab.
import { type ClockReading, steadyTime } from '#lib/steadyClock.ts';
import type { Opened } from '../../progress/index.ts';
import { listAbsences } from '../../review/absences.ts';
import type { SessionStore } from '../sessionStore.ts';

export interface TimerReading {
  clock: ClockReading;
  /** The milliseconds from showing the task until it was solved, or until now, without `away`. */
  used: number;
  /** The milliseconds in which the user was away. */
  away: number;
  /** The user is away now. */
  isPaused: boolean;
  /** The user has continued after being away. */
  isResumed: boolean;
}

/** Starts the timer, unless it is already running. */
export function startTimer(opened: Opened, { now, setBack }: ClockReading): void {
  if (opened.shownAt === undefined) Object.assign(opened, { shownAt: now }, setBack > 0 && { setBack });
}

export function stopTimer(opened: Opened, { clock, away }: TimerReading): void {
  if (opened.solvedAt === undefined)
    Object.assign(opened, { solvedAt: steadyTime(clock, opened.setBack) }, away > 0 && { away });
}

/** Only the record of the attempt shows when the user was away. Without one, all the time counts. `until` is in the past. */
export function readTimer(
  store: SessionStore,
  opened = store.readProgress().opened,
  until = Number.POSITIVE_INFINITY,
): TimerReading {
  const reading = store.readClock();
  const clock = { ...reading, now: Math.min(reading.now, until) };
  if (opened?.shownAt === undefined) return { clock, used: 0, away: 0, isPaused: false, isResumed: false };

  const { shownAt, solvedAt, setBack, attempt } = opened;
  const events = solvedAt === undefined && attempt !== undefined ? store.attempts?.readEvents(attempt) : undefined;
  const earlier = events?.filter(({ at }) => at <= until);
  const absences = earlier ? listAbsences(earlier, shownAt, clock.now) : [];
  const away = opened.away ?? absences.reduce((sum, { from, to }) => sum + to - from, 0);
  return {
    clock,
    used: Math.max(0, (solvedAt ?? steadyTime(clock, setBack)) - shownAt - away),
    away,
    isPaused: absences.some(({ isOver }) => !isOver),
    isResumed: absences.some(({ isOver }) => isOver),
  };
}
