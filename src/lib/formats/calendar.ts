// The English names and two-digit numbers that dates and times are formatted with.

/** Indexed by `Date.getUTCDay()`. */
export const dayNames = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
export const shortDayNames = dayNames.map((name) => name.slice(0, 3));

/** Indexed by `Date.getUTCMonth()`. */
export const monthNames = 'January February March April May June July August September October November December'.split(
  ' ',
);
export const shortMonthNames = monthNames.map((name) => name.slice(0, 3));

export const padTwoDigits = (value: number): string => String(value).padStart(2, '0');

/** For example, `4:05` or `1:02:03`. */
export function formatClockDuration(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  const minutes = Math.floor(seconds / 60);
  return minutes < 60
    ? `${minutes}:${padTwoDigits(seconds % 60)}`
    : `${Math.floor(minutes / 60)}:${padTwoDigits(minutes % 60)}:${padTwoDigits(seconds % 60)}`;
}
