// Sprig's functions for dates and durations.
import { tryOr } from '#lib/errors.ts';
import { formatGoDuration, parseGoDuration } from '#lib/go/duration.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { type GoFunction, goIntegerOf } from '#lib/go/goValues.ts';
import { isTimeZone } from '#lib/go/timeZoneNames.ts';
import type { Json } from '#lib/json.ts';
import type { TemplateFunctionDeps } from '../templateFunctionDeps.ts';
import { formatGoTimeLayout, type GoTime, goTime, isTime, parseGoTimeLayout } from './goTime.ts';

const units: readonly [milliseconds: number, name: string][] = [
  [365 * 86_400_000, 'y'],
  [30 * 86_400_000, 'mo'],
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'm'],
  [1000, 's'],
];

function formatRoundedDuration(span: number): string {
  const size = Math.abs(span);
  const [unit, name] = units.find(([least]) => size > least) ?? [1, undefined];
  return name ? `${Math.floor(size / unit)}${name}` : '0s';
}

/** Go's zero time: January 1 of year 1, UTC. */
const zeroTime: GoTime = goTime(-62_135_596_800_000, 'UTC');

/** Returns a function that calls `other` with the same arguments if `work` throws. */
const orElse =
  <Args extends readonly unknown[]>(action: (...args: Args) => GoTime, other: (...args: Args) => GoTime) =>
  (...args: Args): GoTime => {
    try {
      return action(...args);
    } catch {
      return other(...args);
    }
  };

export function createDateFunctions({ now, zone }: TemplateFunctionDeps): Readonly<Record<string, GoFunction>> {
  /** Converts a time value or Unix seconds to a time. Any other value yields the current time. */
  const timeFrom = (value: Json): GoTime => {
    const seconds = goIntegerOf(value);
    return isTime(value) ? value : goTime(seconds === undefined ? now() : Number(seconds) * 1000, zone);
  };
  const dateIn = (layout: string, value: Json, zoneName: string): string =>
    formatGoTimeLayout(
      { at: timeFrom(value).at, zone: zoneName === 'Local' ? zone : isTimeZone(zoneName) ? zoneName : 'UTC' },
      layout,
    );
  const moved = (span: string, time: GoTime): GoTime => goTime(time.at + parseGoDuration(span), time.zone);
  const read = (layout: string, text: string): GoTime => parseGoTimeLayout(layout, text, zone);
  const modify = goFunction(
    'string time.Time',
    orElse(moved, (_, time) => time),
  );
  const mustModify = goFunction('string time.Time', moved);
  return {
    ago: goFunction('any', (value) => formatGoDuration(Math.round((now() - timeFrom(value).at) / 1000) * 1000)),
    date: goFunction('string any', (layout, value) => dateIn(layout, value, 'Local')),
    date_in_zone: goFunction('string any string', dateIn),
    dateInZone: goFunction('string any string', dateIn),
    date_modify: modify,
    dateModify: modify,
    must_date_modify: mustModify,
    mustDateModify: mustModify,
    duration: goFunction('any', (value) =>
      formatGoDuration(
        (typeof value === 'bigint' ? Number(value) : /^[+-]?\d+$/.test(value) ? Number(value) : 0) * 1000,
      ),
    ),
    durationRound: goFunction('any', (value) => {
      const toMilliseconds = (): number => {
        if (isTime(value)) return now() - value.at;
        if (typeof value === 'bigint') return Number(value / 1_000_000n);
        return typeof value === 'string' ? tryOr(() => parseGoDuration(value), 0) : 0;
      };
      return formatRoundedDuration(toMilliseconds());
    }),
    htmlDate: goFunction('any', (value) => dateIn('2006-01-02', value, 'Local')),
    htmlDateInZone: goFunction('any string', (value, zoneName) => dateIn('2006-01-02', value, zoneName)),
    now: goFunction('', () => goTime(now(), zone)),
    toDate: goFunction(
      'string string',
      orElse(read, () => zeroTime),
    ),
    mustToDate: goFunction('string string', read),
    unixEpoch: goFunction('time.Time', (time) => String(Math.floor(time.at / 1000))),
  };
}
