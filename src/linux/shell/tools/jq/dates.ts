// The date functions of jq. A broken-down time is an array of numbers with a zero-based month.
import { monthNames } from '#lib/formats/calendar.ts';
import { dateText } from '../dates.ts';
import { defineValueFunction, type JqNativeFunction } from './native.ts';
import { isArray, isNumber, JqError, type JqValue, numberOf } from './values.ts';

function toBrokenDownTime(seconds: number): JqValue {
  const date = new Date(seconds * 1000);
  const year = date.getUTCFullYear();
  const day = Math.floor((date.getTime() - Date.UTC(year, 0, 1)) / 86_400_000);
  return [
    year,
    date.getUTCMonth(),
    date.getUTCDate(),
    date.getUTCHours(),
    date.getUTCMinutes(),
    date.getUTCSeconds() + (seconds - Math.floor(seconds)),
    date.getUTCDay(),
    day,
  ];
}

function toEpochSeconds(value: JqValue, what: string): number {
  if (isNumber(value)) return numberOf(value);
  if (!isArray(value) || value.length < 6 || !value.every(isNumber))
    throw new JqError(`${what} requires parsed datetime inputs`);
  const [year, month, day, hour, minute, second] = value.map((part) => numberOf(part)) as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  return Date.UTC(year, month, day, hour, minute, Math.floor(second)) / 1000;
}

const directivePatterns: Readonly<Record<string, string>> = {
  Y: '(\\d{4})',
  m: '(\\d{1,2})',
  d: '(\\d{1,2})',
  e: '\\s*(\\d{1,2})',
  H: '(\\d{1,2})',
  M: '(\\d{1,2})',
  S: '(\\d{1,2})',
  Z: '([A-Za-z]+)',
  z: '([-+]\\d{2}:?\\d{2}|Z)',
  b: '([A-Za-z]{3,})',
  B: '([A-Za-z]{3,})',
  a: '([A-Za-z]{3,})',
  A: '([A-Za-z]{3,})',
  j: '(\\d{1,3})',
  s: '(\\d+)',
};
const compositeFormats: Readonly<Record<string, string>> = {
  T: '%H:%M:%S',
  F: '%Y-%m-%d',
  R: '%H:%M',
  D: '%m/%d/%y',
  c: '%a %b %e %H:%M:%S %Y',
};

function parse(text: JqValue, format: string): JqValue {
  if (typeof text !== 'string') throw new JqError(`strptime/1 requires string inputs and arguments`);
  const expanded = format.replace(/%([TFRDc])/g, (_, letter: string) => compositeFormats[letter] as string);
  const letters: string[] = [];
  const source = expanded.replace(/%([a-zA-Z])|[.*+?^${}()|[\]\\]/g, (char, letter: string | undefined) => {
    if (letter === undefined) return `\\${char}`;
    letters.push(letter);
    return directivePatterns[letter] ?? '';
  });
  const found = new RegExp(`^${source}$`).exec(text);
  if (!found) throw new JqError(`date "${text}" does not match format "${format}"`);

  const part = (letter: string): string | undefined => found[letters.indexOf(letter) + 1 || Number.POSITIVE_INFINITY];
  if (part('s') !== undefined) return toBrokenDownTime(Number(part('s')));

  const named = part('b') ?? part('B');
  const month =
    named === undefined
      ? Number(part('m') ?? 1) - 1
      : monthNames.findIndex((name) => name.slice(0, 3).toLowerCase() === named.slice(0, 3).toLowerCase());
  const number = (letter: string, otherwise = 0): number => Number(part(letter) ?? otherwise);
  return toBrokenDownTime(
    Date.UTC(number('Y', 1900), month, Number(part('d') ?? part('e') ?? 1), number('H'), number('M'), number('S')) /
      1000,
  );
}

const strftimeBuiltin = (name: string): JqNativeFunction =>
  defineValueFunction((value, format) => {
    const seconds = toEpochSeconds(value, name);
    if (typeof format !== 'string') throw new JqError(`${name} requires a string format`);
    return dateText(format, seconds * 1000);
  });

const gmtimeBuiltin = (name: string): JqNativeFunction =>
  defineValueFunction((value) => {
    if (!isNumber(value)) throw new JqError(`${name} requires numeric inputs`);
    return toBrokenDownTime(numberOf(value));
  });

export const dateFunctions: Readonly<Record<string, JqNativeFunction>> = {
  'gmtime/0': gmtimeBuiltin('gmtime()'),
  'localtime/0': gmtimeBuiltin('localtime()'),
  'mktime/0': defineValueFunction((value) => {
    if (!isArray(value)) throw new JqError('mktime requires array inputs');
    return toEpochSeconds(value, 'mktime');
  }),
  'strftime/1': strftimeBuiltin('strftime/1'),
  'strflocaltime/1': strftimeBuiltin('strflocaltime/1'),
  'strptime/1': defineValueFunction((value, format) => parse(value, format as string)),
};
