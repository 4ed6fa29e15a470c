// Formats and parses timestamps and durations as the systemd tools do. All host clocks are in UTC.
import { shortDayNames, shortMonthNames } from '#lib/formats/calendar.ts';
import { getOwn } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';

const iso = (at: Instant): string => new Date(at).toISOString();

/** `Mon 2026-03-02 10:00:00 UTC` */
export const formatSystemdTimestamp = (at: Instant): string =>
  `${shortDayNames[new Date(at).getUTCDay()]} ${iso(at).slice(0, 10)} ${iso(at).slice(11, 19)} UTC`;

/** The syslog format: `Mar 02 10:00:00`. */
export const formatSyslogTime = (at: Instant): string =>
  `${shortMonthNames[new Date(at).getUTCMonth()]} ${iso(at).slice(8, 10)} ${iso(at).slice(11, 19)}`;

/** `2026-03-02T10:00:00+00:00` */
export const formatIsoTime = (at: Instant): string => `${iso(at).slice(0, 19)}+00:00`;

const second = 1000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;

/** Formats milliseconds as, for example, `1h 16min 30.123s`. A zero duration is `0`. */
export function formatTimespan(span: number): string {
  const parts: string[] = [];
  let rest = span;
  for (const [length, name] of [
    [day, ''],
    [hour, 'h'],
    [minute, 'min'],
  ] as const) {
    const count = Math.floor(rest / length);
    rest -= count * length;
    if (count > 0) parts.push(name ? `${count}${name}` : `${count} day${count > 1 ? 's' : ''}`);
  }
  if (rest >= second) parts.push(`${(rest / second).toFixed(rest % second ? 3 : 0)}s`);
  else if (rest > 0 && parts.length === 0) parts.push(`${rest}ms`);
  return parts.join(' ') || '0';
}

/** `5s ago`, `1h 16min ago`, `2 days ago`: at most two parts. */
export function formatTimeAgo(span: number): string {
  const whole = (length: number): number => Math.floor(span / length);
  const named = (count: number, name: string): string => `${count} ${name}${count > 1 ? 's' : ''}`;
  if (span >= 2 * day) return `${named(whole(day), 'day')} ago`;
  if (span >= day) return `1 day ${Math.floor((span - day) / hour)}h ago`;
  if (span >= hour) return `${whole(hour)}h ${Math.floor((span % hour) / minute)}min ago`;
  if (span >= 5 * minute) return `${whole(minute)}min ago`;
  if (span >= minute) return `${whole(minute)}min ${Math.floor((span % minute) / second)}s ago`;
  if (span >= second) return `${whole(second)}s ago`;

  return span > 0 ? `${span}ms ago` : 'now';
}

const unitMillis: Readonly<Record<string, number>> = {
  s: second,
  sec: second,
  second,
  m: minute,
  min: minute,
  minute,
  h: hour,
  hr: hour,
  hour,
  d: day,
  day,
  w: 7 * day,
  week: 7 * day,
  month: 30.4375 * day,
  y: 365.25 * day,
  year: 365.25 * day,
};

/** Parses a duration such as `10min` or `1 hour 5 s` into milliseconds. Returns undefined if it is invalid. */
function parseTimespan(text: string): number | undefined {
  let sum = 0;
  const rest = text.replace(/(\d+)\s*([a-z]+)/g, (whole, count: string, name: string) => {
    const length = getOwn(unitMillis, name) ?? getOwn(unitMillis, name.replace(/s$/, ''));
    if (length === undefined) return whole;
    sum += Number(count) * length;
    return '';
  });
  return rest.trim() === '' && sum > 0 ? sum : undefined;
}

/**
 * Parses a --since or --until value: `2026-03-02 10:00`, `10:00`, `today`, `yesterday`, `-5min`, `1 hour ago`. Returns
 * undefined if it is invalid.
 */
export function parseSystemdTimestamp(text: string, now: Instant): Instant | undefined {
  const midnight = now - (now % day);
  const word = getOwn({ now, today: midnight, yesterday: midnight - day, tomorrow: midnight + day }, text.trim());
  if (word !== undefined) return word;

  const relative = /^(?:-\s*(.+)|(.+?)\s+ago)$/.exec(text.trim());
  if (relative) {
    const span = parseTimespan(relative.slice(1).join(''));
    return span === undefined ? undefined : now - span;
  }

  const [, date, time] = /^(?:(\d{4}-\d\d-\d\d)[ T]?)?(\d\d:\d\d(?::\d\d)?)?(?:Z| UTC)?$/.exec(text.trim()) ?? [];
  if (!date && !time) return undefined;

  const at = Date.parse(`${date ?? iso(now).slice(0, 10)}T${time ?? '00:00'}${time?.length === 8 ? '' : ':00'}Z`);
  return Number.isNaN(at) ? undefined : at;
}
