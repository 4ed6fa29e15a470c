// Go's time.Time for templates, formatted and parsed with layouts based on the reference time (Mon Jan 2 15:04:05 MST
// 2006).
import { dayNames, monthNames, padTwoDigits } from '#lib/formats/calendar.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { GoInt, type GoType, taggedGoTypeOf, withGoType } from '#lib/go/goValues.ts';
import { type TimeZone, timeZoneAbbreviation, utcOffsetMinutes, wallTime } from '#lib/go/timeZone.ts';
import { escapeRegExp } from '#lib/strings.ts';

export interface GoTime {
  /** Milliseconds since the Unix epoch. */
  at: number;
  zone: TimeZone;
}

const hour12 = (hour: number): number => hour % 12 || 12;

/** Matches the tokens of a layout. Longer tokens come before their prefixes. */
const layoutTokens =
  /January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|Z07:00|Z0700|Z07|-07:00|-0700|-07|002|01|02|03|04|05|06|__2|_2(?!006)|15|PM|pm|[.,]0+(?!\d)|[.,]9+(?!\d)|1|2|3|4|5/g;

const clock = ({ at, zone }: GoTime): { wall: Date; offset: string } => {
  const { iso, offset } = wallTime(at, zone);
  return { wall: new Date(`${iso}Z`), offset };
};

const dayOfYear = (wall: Date): number =>
  Math.floor((wall.getTime() - Date.UTC(wall.getUTCFullYear(), 0, 1)) / 86_400_000) + 1;

function fraction(wall: Date, part: string): string {
  const digits = String(wall.getUTCMilliseconds())
    .padStart(3, '0')
    .padEnd(part.length - 1, '0')
    .slice(0, part.length - 1);
  if (part.includes('0')) return part.charAt(0) + digits;
  const trimmed = digits.replace(/0+$/, '');
  return trimmed && part.charAt(0) + trimmed;
}

function zoneText({ at, zone }: GoTime, offset: string, part: string): string {
  if (part === 'MST') return timeZoneAbbreviation(at, zone);
  if (part.startsWith('Z') && offset === '+00:00') return 'Z';
  return part.includes(':') ? offset : part.length === 3 ? offset.slice(0, 3) : offset.replace(':', '');
}

export function formatGoTimeLayout(time: GoTime, layout: string): string {
  const { wall, offset } = clock(time);
  const year = wall.getUTCFullYear();
  const month = wall.getUTCMonth();
  const day = wall.getUTCDate();
  const hour = wall.getUTCHours();
  const written: Readonly<Record<string, () => string>> = {
    January: () => monthNames[month] as string,
    Jan: () => (monthNames[month] as string).slice(0, 3),
    Monday: () => dayNames[wall.getUTCDay()] as string,
    Mon: () => (dayNames[wall.getUTCDay()] as string).slice(0, 3),
    2006: () => String(year).padStart(4, '0'),
    '06': () => padTwoDigits(year % 100),
    '01': () => padTwoDigits(month + 1),
    1: () => String(month + 1),
    '02': () => padTwoDigits(day),
    _2: () => String(day).padStart(2),
    2: () => String(day),
    '002': () => String(dayOfYear(wall)).padStart(3, '0'),
    __2: () => String(dayOfYear(wall)).padStart(3),
    15: () => padTwoDigits(hour),
    '03': () => padTwoDigits(hour12(hour)),
    3: () => String(hour12(hour)),
    '04': () => padTwoDigits(wall.getUTCMinutes()),
    4: () => String(wall.getUTCMinutes()),
    '05': () => padTwoDigits(wall.getUTCSeconds()),
    5: () => String(wall.getUTCSeconds()),
    PM: () => (hour < 12 ? 'AM' : 'PM'),
    pm: () => (hour < 12 ? 'am' : 'pm'),
  };
  return layout.replace(
    layoutTokens,
    (part) => written[part]?.() ?? (/^[.,]/.test(part) ? fraction(wall, part) : zoneText(time, offset, part)),
  );
}

const tokenPatterns: Readonly<Record<string, string>> = {
  January: monthNames.join('|'),
  Jan: monthNames.map((name) => name.slice(0, 3)).join('|'),
  Monday: dayNames.join('|'),
  Mon: dayNames.map((name) => name.slice(0, 3)).join('|'),
  2006: '\\d{4}',
  _2: ' ?\\d{1,2}',
  '002': '\\d{3}',
  __2: ' *\\d{1,3}',
  PM: 'AM|PM',
  pm: 'am|pm',
  MST: '[A-Z]{3,5}|[+-]\\d+',
};

const getTokenPattern = (part: string): string => {
  if (tokenPatterns[part]) return tokenPatterns[part];
  if (part.startsWith('Z')) return 'Z|[+-]\\d\\d(?::?\\d\\d)?';
  if (part.startsWith('-')) return '[+-]\\d\\d(?::?\\d\\d)?';
  if (/^[.,]/.test(part)) return '(?:[.,]\\d+)?';
  return part.startsWith('0') ? '\\d{2}' : '\\d{1,2}';
};

/** Parses a UTC offset such as `+01:00` into milliseconds. */
function parseOffsetMs(text: string): number {
  const [, sign, hours = '0', minutes = '0'] = /^([+-])(\d\d):?(\d\d)?$/.exec(text) ?? [];
  return (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -60_000 : 60_000);
}

/**
 * Parses a time with a Go layout. Omitted fields default to those of the zero time (January 1 of year 1). Throws if the
 * string does not match.
 */
export function parseGoTimeLayout(layout: string, text: string, zone: TimeZone): GoTime {
  const kinds: string[] = [];
  let form = '';
  let end = 0;
  for (const { 0: part, index } of layout.matchAll(layoutTokens)) {
    form += `${escapeRegExp(layout.slice(end, index))}(${getTokenPattern(part)})`;
    kinds.push(part);
    end = index + part.length;
  }

  const found = new RegExp(`^${form}${escapeRegExp(layout.slice(end))}$`).exec(text);
  if (!found)
    throw new Error(
      `parsing time ${JSON.stringify(text)} as ${JSON.stringify(layout)}: cannot parse ${JSON.stringify(text)} as ${JSON.stringify(layout.match(layoutTokens)?.[0] ?? layout)}`,
    );

  const valuesByToken = new Map(kinds.map((kind, i) => [kind, found[i + 1] as string]));
  const numberOf = (fallback: number, ...names: readonly string[]): number =>
    Number(names.map((name) => valuesByToken.get(name)).find((value) => value !== undefined) ?? fallback);
  const named = monthNames.findIndex(
    (name) => name === valuesByToken.get('January') || name.slice(0, 3) === valuesByToken.get('Jan'),
  );
  const half = valuesByToken.get('PM') ?? valuesByToken.get('pm')?.toUpperCase();
  const hour = numberOf(0, '15', '03', '3');
  const short = valuesByToken.get('06');
  const year = short === undefined ? numberOf(1, '2006') : Number(short) + (Number(short) >= 69 ? 1900 : 2000);
  const at = new Date(0);
  at.setUTCFullYear(year, named >= 0 ? named : numberOf(1, '01', '1') - 1, numberOf(1, '02', '2', '_2'));
  at.setUTCHours(half ? (hour % 12) + (half === 'PM' ? 12 : 0) : hour, numberOf(0, '04', '4'), numberOf(0, '05', '5'));

  const rest = kinds.findIndex((kind) => /^[.,]/.test(kind));
  const thousandths = rest < 0 ? 0 : Math.trunc(Number(`0.${found[rest + 1]?.slice(1) || 0}`) * 1000);
  const offset = kinds.findIndex((kind) => /^(Z|-)0/.test(kind));
  const ahead =
    offset >= 0 ? parseOffsetMs(found[offset + 1] as string) : utcOffsetMinutes(at.getTime(), zone) * 60_000;
  return goTime(at.getTime() + thousandths - ahead, zone);
}

const createIntGetter = (of: (wall: Date) => number) =>
  goFunction('', (time: GoTime) => new GoInt(of(clock(time).wall)));

const timeType: GoType = {
  name: 'time.Time',
  kind: 'struct',
  text: (time) => formatGoTimeLayout(time, '2006-01-02 15:04:05.999999999 -0700 MST'),
  methods: {
    Format: goFunction('string', formatGoTimeLayout),
    String: goFunction('', (time: GoTime) => timeType.text?.(time)),
    UTC: goFunction('', (time: GoTime) => goTime(time.at, 'UTC')),
    Unix: goFunction('', (time: GoTime) => BigInt(Math.floor(time.at / 1000))),
    UnixMilli: goFunction('', (time: GoTime) => BigInt(time.at)),
    UnixNano: goFunction('', (time: GoTime) => BigInt(time.at) * 1_000_000n),
    Year: createIntGetter((wall) => wall.getUTCFullYear()),
    YearDay: createIntGetter(dayOfYear),
    Month: goFunction('', (time: GoTime) => monthNames[clock(time).wall.getUTCMonth()]),
    Weekday: goFunction('', (time: GoTime) => dayNames[clock(time).wall.getUTCDay()]),
    Day: createIntGetter((wall) => wall.getUTCDate()),
    Hour: createIntGetter((wall) => wall.getUTCHours()),
    Minute: createIntGetter((wall) => wall.getUTCMinutes()),
    Second: createIntGetter((wall) => wall.getUTCSeconds()),
  },
};

export const goTime = (at: number, zone: TimeZone): GoTime => withGoType({ at, zone }, timeType);
export const isTime = (value: unknown): value is GoTime =>
  typeof value === 'object' && value !== null && taggedGoTypeOf(value) === timeType;
