// The project's only cron schedule parser. Its error messages match those of the API server's parser.

import { parseGoDuration } from '#lib/go/duration.ts';
import { getOwn } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';

/** The values that a cron field matches. If day of month or day of week is `*`, the other one decides. */
interface CronField {
  numbers: ReadonlySet<number>;
  isStar: boolean;
}

export interface CronFields {
  minutes: CronField;
  hours: CronField;
  days: CronField;
  months: CronField;
  weekdays: CronField;
}

/** Calendar times or an interval in milliseconds, with the time zone from a legacy TZ prefix, if any. */
export type CronSchedule = ({ times: CronFields } | { every: number }) & { zone?: string };

interface Bounds {
  low: number;
  high: number;
  names?: Readonly<Record<string, number>>;
}

const months = Object.fromEntries(
  ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'].map((name, i) => [name, i + 1]),
);
const days = Object.fromEntries(['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'].map((name, i) => [name, i]));

const fields: readonly Bounds[] = [
  { low: 0, high: 59 },
  { low: 0, high: 23 },
  { low: 1, high: 31 },
  { low: 1, high: 12, names: months },
  { low: 0, high: 6, names: days },
];

const descriptors: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

class ScheduleError extends Error {}

function number(text: string): number {
  if (!/^[+-]?\d+$/.test(text))
    throw new ScheduleError(
      `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`,
    );
  if (Number(text) < 0) throw new ScheduleError(`negative number (${Number(text)}) not allowed: ${text}`);
  return Number(text);
}

const numberOrName = (text: string, bounds: Bounds): number => getOwn(bounds.names, text.toLowerCase()) ?? number(text);

/** Parses `*`, `5` or `1-5`, each with an optional step such as `/2`. */
function parseRange(text: string, bounds: Bounds): CronField {
  const [range = '', ...steps] = text.split('/');
  const [first = '', ...rest] = range.split('-');
  const single = rest.length === 0;
  let low = bounds.low;
  let high = bounds.high;
  const isStar = first === '*' || first === '?';
  if (!isStar) {
    low = numberOrName(first, bounds);
    if (rest.length > 1) throw new ScheduleError(`too many hyphens: ${text}`);
    high = single ? low : numberOrName(rest[0] as string, bounds);
  }

  let step = 1;
  if (steps.length > 1) throw new ScheduleError(`too many slashes: ${text}`);

  if (hasLength(steps, 1)) {
    step = number(steps[0]);
    // `3/5` means from 3 to the maximum, in steps of 5.
    if (single) high = bounds.high;
  }

  if (low < bounds.low) throw new ScheduleError(`beginning of range (${low}) below minimum (${bounds.low}): ${text}`);
  if (high > bounds.high) throw new ScheduleError(`end of range (${high}) above maximum (${bounds.high}): ${text}`);
  if (low > high) throw new ScheduleError(`beginning of range (${low}) beyond end of range (${high}): ${text}`);
  if (step === 0) throw new ScheduleError(`step of range should be a positive number: ${text}`);

  const numbers = new Set<number>();
  for (let value = low; value <= high; value += step) numbers.add(value);
  return { numbers, isStar: isStar && step === 1 };
}

function parseField(text: string, bounds: Bounds): CronField {
  const ranges = text
    .split(',')
    .filter(Boolean)
    .map((range) => parseRange(range, bounds));
  return {
    numbers: new Set(ranges.flatMap(({ numbers }) => [...numbers])),
    isStar: ranges.some(({ isStar }) => isStar),
  };
}

const durationPattern =
  /^[+-]?(\d+(\.\d*)?|\.\d+)(ns|us|\u00b5s|ms|s|m|h)((\d+(\.\d*)?|\.\d+)(ns|us|\u00b5s|ms|s|m|h))*$/;

function parseInterval(text: string): number {
  if (!text.startsWith('@every ')) throw new ScheduleError(`unrecognized descriptor: ${text}`);
  const every = text.slice('@every '.length);
  if (!durationPattern.test(every))
    throw new ScheduleError(`failed to parse duration ${text}: time: invalid duration ${JSON.stringify(every)}`);
  return Math.max(1000, Math.floor(parseGoDuration(every) / 1000) * 1000);
}

function parseFields(text: string): CronFields {
  const parts = text.split(/\s+/).filter(Boolean);
  if (parts.length !== fields.length)
    throw new ScheduleError(`expected exactly 5 fields, found ${parts.length}: [${parts.join(' ')}]`);
  const [minutes, hours, days, months, weekdays] = parts.map((part, i) => parseField(part, fields[i] as Bounds)) as [
    CronField,
    CronField,
    CronField,
    CronField,
    CronField,
  ];
  return { minutes, hours, days, months, weekdays };
}

/** Parses a cron schedule. Throws ScheduleError if it is invalid. */
export function parseSchedule(schedule: string): CronSchedule {
  if (schedule === '') throw new ScheduleError('empty spec string');
  const [, prefix = '', zone] = /^((?:CRON_)?TZ=(\S*)\s*)?/.exec(schedule) ?? [];
  const text = schedule.slice(prefix.length).trim();
  const own = zone === undefined ? {} : { zone };
  const named = getOwn(descriptors, text);
  if (text.startsWith('@') && named === undefined) return { every: parseInterval(text), ...own };
  return { times: parseFields(named ?? text), ...own };
}

/** Returns the error message for an invalid schedule, or undefined for a valid one. */
export function scheduleError(schedule: string): string | undefined {
  try {
    parseSchedule(schedule);
    return undefined;
  } catch (error) {
    if (error instanceof ScheduleError) return error.message;
    throw error;
  }
}
