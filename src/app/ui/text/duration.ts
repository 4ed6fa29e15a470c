// Formats durations in clock style.
import { padTwoDigits } from '#lib/formats/calendar.ts';
import type { Translations } from '#practice/i18n/index.ts';

/** For example, `4:05` or `1:02:03`. */
export function formatClockDuration(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  const minutes = Math.floor(seconds / 60);
  return minutes < 60
    ? `${minutes}:${padTwoDigits(seconds % 60)}`
    : `${Math.floor(minutes / 60)}:${padTwoDigits(minutes % 60)}:${padTwoDigits(seconds % 60)}`;
}

/** For example, `7.4 s` or `1:02`. */
export function formatShortDuration(milliseconds: number, translations?: Translations): string {
  if (milliseconds >= 60_000) return formatClockDuration(milliseconds);
  const seconds = (Math.floor(milliseconds / 100) / 10).toFixed(1);
  return translations?.format('drill.seconds', { seconds }) ?? `${seconds} s`;
}
