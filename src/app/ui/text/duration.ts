// Formats durations in clock style.
import { formatClockDuration } from '#lib/formats/calendar.ts';
import { defaultLanguage, type Translations } from '#practice/i18n/index.ts';

export { formatClockDuration };

/** For a sentence. English reads `2:33` as a duration, but other languages need the units. */
export function formatSpokenDuration(milliseconds: number, { language }: Translations): string {
  if (language === defaultLanguage) return formatClockDuration(milliseconds);
  const minutes = Math.floor(milliseconds / 60_000);
  const seconds = Math.floor(milliseconds / 1000) % 60;
  const format = (value: number, unit: string): string => value.toLocaleString(language, { style: 'unit', unit });
  if (minutes === 0) return format(seconds, 'second');
  return format(minutes, 'minute') + (seconds > 0 ? ` ${format(seconds, 'second')}` : '');
}

/** Subtracts durations as they are displayed, in whole seconds, so that the figures of a screen add up. */
export const subtractDurations = (a: number, b: number): number => (Math.floor(a / 1000) - Math.floor(b / 1000)) * 1000;

/** For example, `7.4 s` or `1:02`. */
export function formatShortDuration(milliseconds: number, translations?: Translations): string {
  if (milliseconds >= 60_000) return formatClockDuration(milliseconds);
  const seconds = (Math.floor(milliseconds / 100) / 10).toFixed(1);
  return translations?.format('drill.seconds', { seconds }) ?? `${seconds} s`;
}
