// Formats durations in clock style.
import { padTwoDigits } from '#lib/formats/calendar.ts';

/** For example, `4:05` or `1:02:03`. */
export function formatClockDuration(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  const minutes = Math.floor(seconds / 60);
  return minutes < 60
    ? `${minutes}:${padTwoDigits(seconds % 60)}`
    : `${Math.floor(minutes / 60)}:${padTwoDigits(minutes % 60)}:${padTwoDigits(seconds % 60)}`;
}

/** For example, `7.4 s` or `1:02`. */
export const formatShortDuration = (milliseconds: number): string =>
  milliseconds < 60_000 ? `${(Math.floor(milliseconds / 100) / 10).toFixed(1)} s` : formatClockDuration(milliseconds);
