// Dates and times in the user's time zone.
import type { LocalTimeZone } from '#lib/go/timeZone.ts';

/** Shifts an instant so that its UTC fields are those of the local time. */
const toLocal = (at: number): Date => new Date(at - new Date(at).getTimezoneOffset() * 60_000);

/** The number of the local calendar day, counted from 1970-01-01. */
export const localDayOf = (at: number): number => Math.floor(toLocal(at).getTime() / (24 * 3600_000));

/** `YYYY-MM-DD` */
export const formatLocalDate = (at: number): string => toLocal(at).toISOString().slice(0, 10);

/** `YYYY-MM-DD HH:MM` */
export const formatLocalTime = (at: number): string => toLocal(at).toISOString().slice(0, 16).replace('T', ' ');

export const localTimeZone: LocalTimeZone = {
  getOffsetMinutes: (at) => Math.trunc(-new Date(at).getTimezoneOffset()),
  getName: () => new Intl.DateTimeFormat().resolvedOptions().timeZone,
};
