// Time zone conversion. kubectl prints times in the user's time zone.

import { tryOr } from '../errors.ts';
import { padTwoDigits } from '../formats/calendar.ts';

export interface WallTime {
  /** `2026-11-21T02:31:40.123`, without a zone. */
  iso: string;
  /** `+01:00` */
  offset: string;
}

const inZone = (at: number, zone: string): Temporal.ZonedDateTime | undefined =>
  tryOr(() => Temporal.Instant.fromEpochMilliseconds(Math.floor(at)).toZonedDateTimeISO(zone), undefined);

/** Returns the UTC offset in minutes. An unknown zone counts as UTC, as in Go. */
export const utcOffsetMinutes = (at: number, zone: string): number =>
  Math.trunc((inZone(at, zone)?.offsetNanoseconds ?? 0) / 60e9);

/** Whether the zone database has this name. Unlike Temporal, Go is case-sensitive, takes no offset, and has `Factory`. */
export const isTimeZone = (name: string): boolean =>
  name === 'Factory' || (/^[A-Z]/.test(name) && inZone(0, name)?.timeZoneId === name);

export function wallTime(at: number, zone = 'UTC'): WallTime {
  const ahead = zone === 'UTC' || zone === '' ? 0 : utcOffsetMinutes(at, zone);
  const size = Math.abs(ahead);
  return {
    iso: new Date(at + ahead * 60_000).toISOString().slice(0, -1),
    offset: `${ahead < 0 ? '-' : '+'}${padTwoDigits(Math.floor(size / 60))}:${padTwoDigits(size % 60)}`,
  };
}

/** Formats a time in RFC 3339 as Go does: `2026-11-21T02:31:40+01:00`, or with `Z` in UTC. */
export function formatRfc3339InZone(at: number, zone?: string): string {
  const { iso, offset } = wallTime(at, zone);
  return `${iso.slice(0, 19)}${offset === '+00:00' ? 'Z' : offset}`;
}

/** Zone abbreviations that JavaScript's Intl data lacks. */
const european: Readonly<Record<string, string>> = Object.fromEntries(
  [
    'Berlin',
    'Paris',
    'Madrid',
    'Rome',
    'Vienna',
    'Zurich',
    'Amsterdam',
    'Brussels',
    'Prague',
    'Warsaw',
    'Budapest',
    'Stockholm',
    'Oslo',
    'Copenhagen',
  ].flatMap((city) => [
    [`Europe/${city} +01:00`, 'CET'],
    [`Europe/${city} +02:00`, 'CEST'],
  ]),
);

/**
 * Returns the zone abbreviation, such as `CET`, or an offset such as `+03` if there is none. Throws for an unknown
 * zone.
 */
export function timeZoneAbbreviation(at: number, zone = 'UTC'): string {
  const short =
    new Intl.DateTimeFormat('en-US', { timeZone: zone || 'UTC', timeZoneName: 'short' })
      .formatToParts(at)
      .find(({ type }) => type === 'timeZoneName')?.value ?? '';
  if (!/^GMT[-+]/.test(short)) return short;
  const { offset } = wallTime(at, zone);
  return european[`${zone} ${offset}`] ?? offset.replace(':', '').replace(/00$/, '');
}
