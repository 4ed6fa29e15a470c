// Formats dates in the user's language. Intl.DateTimeFormat is avoided, because loading it delays the first frame.
import type { Translations } from '#practice/i18n/index.ts';

/** `date` is YYYY-MM-DD. For example, `Dec 19`. */
export function formatMonthDay(date: string, translations: Translations): string {
  const [, month = 1, day = 1] = date.split('-').map(Number);
  const name = translations.format('dates.months').split(' ')[month - 1] ?? month;
  return translations.format('dates.monthDay', { month: name, day });
}

/** From 0 for Monday to 6. Day 0, January 1, 1970, was a Thursday. */
const weekdayOf = (day: number): number => (day + 3) % 7;

export const formatWeekday = (day: number, translations: Translations): string =>
  translations.format('dates.weekdays').split(' ')[weekdayOf(day)] ?? '';
