// Time zone conversion. kubectl prints times in the user's time zone.

import { tryOr } from '../errors.ts';
import { padTwoDigits } from '../formats/calendar.ts';
import { memoizeByText } from '../memoize.ts';

export interface WallTime {
  /** `2026-11-21T02:31:40.123`, without a zone. */
  iso: string;
  /** `+01:00` */
  offset: string;
}

/** The zone of the user's computer. Its offset is cheap to get, but its name loads Intl's formatter, which is slow. */
export interface LocalTimeZone {
  getOffsetMinutes(at: number): number;
  getName(): string;
}

/** A name, such as `Europe/Berlin`, or the user's own zone. */
export type TimeZone = string | LocalTimeZone;

/** Creating a formatter is slow, and a cron schedule needs many offsets. Undefined for an unknown zone. */
const getOffsetFormat = memoizeByText((timeZone: string) =>
  tryOr(() => new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }), undefined),
);

/** Returns the UTC offset in minutes. An unknown zone counts as UTC, as in Go. */
export function utcOffsetMinutes(at: number, zone: TimeZone): number {
  if (typeof zone !== 'string') return zone.getOffsetMinutes(at);
  if (zone === 'UTC' || zone === '') return 0;

  const text = tryOr(() => getOffsetFormat(zone)?.format(at), undefined) ?? '';
  const [, sign, hours = 0, minutes = 0] = /GMT([+-])(\d\d):(\d\d)/.exec(text) ?? [];
  return (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -1 : 1);
}

export function wallTime(at: number, zone: TimeZone = 'UTC'): WallTime {
  const ahead = utcOffsetMinutes(at, zone);
  const size = Math.abs(ahead);
  return {
    iso: new Date(at + ahead * 60_000).toISOString().slice(0, -1),
    offset: `${ahead < 0 ? '-' : '+'}${padTwoDigits(Math.floor(size / 60))}:${padTwoDigits(size % 60)}`,
  };
}

/** Formats a time in RFC 3339 as Go does: `2026-11-21T02:31:40+01:00`, or with `Z` in UTC. */
export function formatRfc3339InZone(at: number, zone?: TimeZone): string {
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
export function timeZoneAbbreviation(at: number, zone: TimeZone = 'UTC'): string {
  const name = typeof zone === 'string' ? zone : zone.getName();
  const short =
    new Intl.DateTimeFormat('en-US', { timeZone: name || 'UTC', timeZoneName: 'short' })
      .formatToParts(at)
      .find(({ type }) => type === 'timeZoneName')?.value ?? '';
  if (!/^GMT[-+]/.test(short)) return short;
  const { offset } = wallTime(at, zone);
  return european[`${name} ${offset}`] ?? offset.replace(':', '').replace(/00$/, '');
}
