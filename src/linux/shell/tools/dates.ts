// Date formatting (strftime) and time zone conversion. Hosts run on UTC; other zones are selected by name.
import { dayNames, monthNames, padTwoDigits } from '#lib/formats/calendar.ts';
import { timeZoneAbbreviation, utcOffsetMinutes } from '#lib/go/timeZone.ts';

const minute = 60_000;
const day = 24 * 60 * minute;

/** An instant in a time zone. `date` is shifted so that its UTC fields give the local time. */
interface ZonedTime {
  date: Date;
  /** Minutes east of UTC. */
  offset: number;
  zone: string;
  instant: number;
}

const formatOffset = (offset: number, colon = ''): string =>
  `${offset < 0 ? '-' : '+'}${padTwoDigits(Math.floor(Math.abs(offset) / 60))}${colon}${padTwoDigits(Math.abs(offset) % 60)}`;

/** Converts an instant to a zone such as `Europe/Berlin`, `UTC` or `CET-1`. Unknown zones have the offset of UTC. */
function toZonedTime(instant: number, zone: string): ZonedTime {
  const plain: ZonedTime = { date: new Date(instant), offset: 0, zone: 'UTC', instant };
  if (zone === '' || /^(?:Etc\/)?(?:UTC|GMT|Universal|Zulu)0?$/.test(zone))
    return zone.includes('GMT') ? { ...plain, zone: 'GMT' } : plain;
  const posix = /^([A-Za-z]{3,})([-+]?\d+)/.exec(zone);
  try {
    if (posix)
      return {
        date: new Date(instant - Number(posix[2]) * 60 * minute),
        offset: -Number(posix[2]) * 60,
        zone: posix[1] as string,
        instant,
      };
    const name = timeZoneAbbreviation(instant, zone);
    const offset = utcOffsetMinutes(instant, zone);
    return { date: new Date(instant + offset * minute), offset, zone: name, instant };
  } catch {
    return { ...plain, zone: posix?.[1] ?? (/^[A-Za-z]+/.exec(zone)?.[0] || 'UTC') };
  }
}

const dayOfYear = (date: Date): number =>
  Math.floor((date.getTime() - Date.UTC(date.getUTCFullYear(), 0, 1)) / day) + 1;
const weekFrom = (date: Date, first: number): number =>
  Math.floor((dayOfYear(date) + 6 - ((date.getUTCDay() - first + 7) % 7)) / 7);

/** Returns the ISO 8601 year and week. A week belongs to the year of its Thursday. */
function isoWeek(date: Date): { year: number; week: number } {
  const thursday = new Date(date.getTime() + (4 - (date.getUTCDay() || 7)) * day);
  return { year: thursday.getUTCFullYear(), week: Math.ceil(dayOfYear(thursday) / 7) };
}

const fields: Readonly<Record<string, (local: ZonedTime) => string | number>> = {
  a: ({ date }) => (dayNames[date.getUTCDay()] as string).slice(0, 3),
  A: ({ date }) => dayNames[date.getUTCDay()] as string,
  b: ({ date }) => (monthNames[date.getUTCMonth()] as string).slice(0, 3),
  B: ({ date }) => monthNames[date.getUTCMonth()] as string,
  C: ({ date }) => Math.floor(date.getUTCFullYear() / 100),
  d: ({ date }) => date.getUTCDate(),
  e: ({ date }) => String(date.getUTCDate()).padStart(2),
  g: ({ date }) => isoWeek(date).year % 100,
  G: ({ date }) => String(isoWeek(date).year),
  H: ({ date }) => date.getUTCHours(),
  I: ({ date }) => date.getUTCHours() % 12 || 12,
  j: ({ date }) => String(dayOfYear(date)).padStart(3, '0'),
  k: ({ date }) => String(date.getUTCHours()).padStart(2),
  l: ({ date }) => String(date.getUTCHours() % 12 || 12).padStart(2),
  m: ({ date }) => date.getUTCMonth() + 1,
  M: ({ date }) => date.getUTCMinutes(),
  n: () => '\n',
  N: ({ date }) => `${String(date.getUTCMilliseconds()).padStart(3, '0')}000000`,
  p: ({ date }) => (date.getUTCHours() < 12 ? 'AM' : 'PM'),
  P: ({ date }) => (date.getUTCHours() < 12 ? 'am' : 'pm'),
  q: ({ date }) => String(Math.floor(date.getUTCMonth() / 3) + 1),
  s: ({ instant }) => String(Math.floor(instant / 1000)),
  S: ({ date }) => date.getUTCSeconds(),
  t: () => '\t',
  u: ({ date }) => String(date.getUTCDay() || 7),
  U: ({ date }) => weekFrom(date, 0),
  V: ({ date }) => isoWeek(date).week,
  w: ({ date }) => String(date.getUTCDay()),
  W: ({ date }) => weekFrom(date, 1),
  y: ({ date }) => date.getUTCFullYear() % 100,
  Y: ({ date }) => String(date.getUTCFullYear()),
  z: ({ offset }) => formatOffset(offset),
  Z: ({ zone }) => zone,
  '%': () => '%',
};

const compositeFormats: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  h: '%b',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
};

function applyPadding(text: string, flags: string, width: string): string {
  let bare = text;
  if (flags.includes('-')) bare = text.replace(/^[0 ]+(?=.)/, '');
  else if (flags.includes('_')) bare = text.replace(/^0+(?=.)/, (zeros) => ' '.repeat(zeros.length));
  return bare.padStart(Number(width), /\d/.test(bare) && !flags.includes('_') ? '0' : ' ');
}

function applyCaseFlags(text: string, flags: string, letter: string): string {
  if (flags.includes('#') && letter === 'p') return text.toLowerCase();
  return flags.includes('^') || flags.includes('#') ? text.toUpperCase() : text;
}

/** Implements strftime with the GNU extensions `%-d`, `%_H`, `%^a`, `%3N` and `%:z`. */
export function dateText(format: string, instant: number, zone = ''): string {
  const local = toZonedTime(instant, zone);
  const once = (text: string): string =>
    text.replace(
      /%([-_0^#]*)(\d*)(:{0,3})([a-zA-Z%])/g,
      (all, flags: string, width: string, colons: string, letter: string) => {
        const composite = compositeFormats[letter];
        if (composite !== undefined) return once(composite);
        if (letter === 'z' && colons !== '') return formatOffset(local.offset, ':');

        const value = fields[letter]?.(local);
        if (value === undefined) return all;
        if (letter === 'N' && width !== '') return String(value).slice(0, Number(width));

        const shown = typeof value === 'number' ? padTwoDigits(value) : value;
        return applyCaseFlags(applyPadding(shown, flags, width), flags, letter);
      },
    );
  return once(format);
}

/** Converts a local year, month, day, hour, minute and second in a zone to epoch milliseconds. */
export function fromDateParts(
  [year = 1970, month = 1, date = 1, hour = 0, minutes = 0, second = 0]: readonly number[],
  zone = '',
): number {
  const asUtc = Date.UTC(year, month - 1, date, hour, minutes, second);
  if (zone === '') return asUtc;
  const guess = asUtc - toZonedTime(asUtc, zone).offset * minute;
  return asUtc - toZonedTime(guess, zone).offset * minute;
}

export type DateParts = [year: number, month: number, day: number, hour: number, minute: number, second: number];

export const toDateParts = (instant: number, zone = ''): DateParts => {
  const { date } = toZonedTime(instant, zone);
  return [
    date.getUTCFullYear(),
    date.getUTCMonth() + 1,
    date.getUTCDate(),
    date.getUTCHours(),
    date.getUTCMinutes(),
    date.getUTCSeconds() + date.getUTCMilliseconds() / 1000,
  ];
};
