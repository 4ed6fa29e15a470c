// Timestamps as Go serializes and prints them: with nanoseconds, in the time zone of the writer.

import { fnv32a } from '#kubernetes/apimachinery/index.ts';
import { shortDayNames, shortMonthNames } from '#lib/formats/calendar.ts';
import { type TimeZone, timeZoneAbbreviation, wallTime } from '#lib/go/timeZone.ts';
import type { KubectlEnvironment } from './call.ts';

/**
 * Returns the current time, such as `2026-12-18T23:17:30.839275923Z`. The simulated clock has millisecond resolution,
 * so the finer digits are synthesized.
 */
export function currentTimestamp({ now, zone }: Pick<KubectlEnvironment, 'now' | 'zone'>): string {
  const at = now();
  const { iso, offset } = wallTime(at, zone);
  const finer = String(fnv32a(String(at)) % 1_000_000).padStart(6, '0');
  return `${iso}${finer}`.replace(/0+$/, '') + (offset === '+00:00' ? 'Z' : offset);
}

interface TimestampParts {
  date: string;
  time: string;
  fraction: string;
  offset: string;
}

function parseTimestampParts(text: string): TimestampParts {
  const [, date = '', time = '', fraction = '', offset = 'Z'] = /^([-\d]+)T([:\d]+)(\.\d+)?(.*)$/.exec(text) ?? [];
  return { date, time, fraction, offset: offset === 'Z' ? '+00:00' : offset };
}

/** Formats a timestamp in Go's ANSIC layout: `Fri Dec 18 23:17:30 2026`. */
export function formatAnsic(text: string): string {
  const { date, time } = parseTimestampParts(text);
  const day = new Date(`${date}T00:00:00Z`);
  return `${shortDayNames[day.getUTCDay()]} ${shortMonthNames[day.getUTCMonth()]} ${String(day.getUTCDate()).padStart(2)} ${time} ${day.getUTCFullYear()}`;
}

/** Formats a timestamp like Go's Time.String: `2026-12-18 23:17:30.839275923 +0000 UTC`. */
export function formatGoTime(text: string, zone?: TimeZone): string {
  const { date, time, fraction, offset } = parseTimestampParts(text);
  const plain = offset.replace(':', '');
  const isLocal = wallTime(Date.parse(text), zone).offset === offset;
  return `${date} ${time}${fraction} ${plain} ${offset === '+00:00' ? 'UTC' : isLocal ? timeZoneAbbreviation(Date.parse(text), zone) : plain}`;
}

/** Removes the fractional seconds from an RFC 3339 timestamp. */
export const truncateToSeconds = (text: string): string => text.replace(/\.\d+/, '');
