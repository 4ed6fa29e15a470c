// Formats durations in clock style.
import { formatClockDuration } from '#lib/formats/calendar.ts';
import type { Translations } from '#practice/i18n/index.ts';

export { formatClockDuration };

/** For example, `7.4 s` or `1:02`. */
export function formatShortDuration(milliseconds: number, translations?: Translations): string {
  if (milliseconds >= 60_000) return formatClockDuration(milliseconds);
  const seconds = (Math.floor(milliseconds / 100) / 10).toFixed(1);
  return translations?.format('drill.seconds', { seconds }) ?? `${seconds} s`;
}
