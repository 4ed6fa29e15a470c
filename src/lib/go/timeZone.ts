// Time zone conversion. kubectl prints times in the user's time zone.

import { padTwoDigits } from '../formats/calendar.ts';
import { memoizeByText } from '../memoize.ts';

export interface WallTime {
  /** `2026-11-21T02:31:40.123`, without a zone. */
  iso: string;
  /** `+01:00` */
  offset: string;
}

/** Creating a formatter is slow, and a cron schedule needs many offsets. */
const getOffsetFormat = memoizeByText(
  (timeZone: string) => new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }),
);

/** Returns the UTC offset in minutes. An unknown zone counts as UTC, as in Go. */
export function utcOffsetMinutes(at: number, zone: string): number {
  try {
    const parts = getOffsetFormat(zone).formatToParts(at);
    const [, sign, hours = 0, minutes = 0] =
      /([+-])(\d\d):(\d\d)/.exec(parts.find(({ type }) => type === 'timeZoneName')?.value ?? '') ?? [];
    return (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -1 : 1);
  } catch {
    return 0;
  }
}

const zonePart = /^[A-Za-z._0-9+][A-Za-z.\-_0-9+]{0,13}$/;

/** Whether the name is a valid time zone. */
export function isTimeZone(name: string): boolean {
  if (/^[a-z]/.test(name) || name.split('/').some((part) => part === '.' || part === '..' || !zonePart.test(part)))
    return false;
  try {
    const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions();
    // The API server loads zones from files, so names are case-sensitive.
    return timeZone === name || timeZone.toLowerCase() !== name.toLowerCase();
  } catch {
    return false;
  }
}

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
