// Python's time module, and the current time from its datetime module.
import { dateText } from '../../tools/dates.ts';
import type { PythonProcess } from '../process.ts';
import { createModule, createObject, PyFunction, type PyModule, type PyValue, textOf, toNumber } from '../values.ts';

/** `%f` (microseconds) is specific to Python. */
const strftime = (at: number, format: string): string => dateText(format.replace(/%f/g, '%6N'), at);

const fieldFormats = { year: '%Y', month: '%m', day: '%d', hour: '%H', minute: '%M', second: '%S' };

function createDatetime(at: number): PyValue {
  const text = strftime(at, '%Y-%m-%d %H:%M:%S.%f');
  const fields = Object.entries(fieldFormats).map(([name, format]) => [name, BigInt(strftime(at, format))] as const);
  return createObject(
    'datetime',
    {
      ...Object.fromEntries(fields),
      isoformat: () => text.replace(' ', 'T'),
      strftime: ([format]) => strftime(at, textOf(format)),
      timestamp: () => at / 1000,
    },
    text,
  );
}

export const createTimeModule = (process: PythonProcess): PyModule =>
  createModule('time', {
    sleep: new PyFunction('sleep', function* ([seconds = null]) {
      process.installation.beforeSleep?.(process);
      yield { for: 'instant', at: process.now() + toNumber(seconds) * 1000 };
      return null;
    }),
    time: () => process.now() / 1000,
    monotonic: () => process.now() / 1000,
    strftime: ([format]) => strftime(process.now(), textOf(format)),
    ctime: () => strftime(process.now(), '%a %b %d %H:%M:%S %Y'),
  });

export function createDatetimeModule(process: PythonProcess): PyModule {
  const now = (): PyValue => createDatetime(process.now());
  return createModule('datetime', {
    datetime: createModule('datetime.datetime', { now, utcnow: now, today: now }),
    timezone: createModule('datetime.timezone', { utc: null }),
    UTC: null,
  });
}
