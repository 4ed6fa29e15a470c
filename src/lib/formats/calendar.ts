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
