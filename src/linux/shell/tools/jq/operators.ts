// The arithmetic and comparison operators of jq, for all value types.
import { formatTruncatedJson } from './json.ts';
import {
  compare,
  isArray,
  isNumber,
  isObject,
  JqError,
  type JqObjectMembers,
  type JqValue,
  numberOf,
  typeOf,
} from './values.ts';

const describeValue = (value: JqValue): string =>
  value === null ? 'null (null)' : `${typeOf(value)} (${formatTruncatedJson(value)})`;
const operandError = (a: JqValue, b: JqValue, what: string): JqError =>
  new JqError(`${describeValue(a)} and ${describeValue(b)} cannot be ${what}`);
/** The maximum length of a repeated string, far above anything that a lab needs. */
const maxStringLength = 1 << 28;

function add(a: JqValue, b: JqValue): JqValue {
  if (a === null) return b;
  if (b === null) return a;
  if (isNumber(a) && isNumber(b)) return numberOf(a) + numberOf(b);
  if (typeof a === 'string' && typeof b === 'string') return a + b;
  if (isArray(a) && isArray(b)) return [...a, ...b];
  if (isObject(a) && isObject(b)) return new Map([...a, ...b]);
  throw operandError(a, b, 'added');
}

function subtract(a: JqValue, b: JqValue): JqValue {
  if (isNumber(a) && isNumber(b)) return numberOf(a) - numberOf(b);
  if (isArray(a) && isArray(b)) return a.filter((one) => !b.some((other) => compare(one, other) === 0));
  throw operandError(a, b, 'subtracted');
}

function deepMerge(a: ReadonlyMap<string, JqValue>, b: ReadonlyMap<string, JqValue>): JqValue {
  const out: JqObjectMembers = new Map(a);
  for (const [key, value] of b) {
    const before = out.get(key);
    out.set(key, before !== undefined && isObject(before) && isObject(value) ? deepMerge(before, value) : value);
  }
  return out;
}

function multiply(a: JqValue, b: JqValue): JqValue {
  if (isNumber(a) && isNumber(b)) return numberOf(a) * numberOf(b);
  if (isObject(a) && isObject(b)) return deepMerge(a, b);
  const [text, count] = typeof a === 'string' ? [a, b] : [b, a];
  if (typeof text === 'string' && isNumber(count)) {
    const times = numberOf(count);
    if (times * text.length > maxStringLength) throw new JqError('Repeat string result too long');
    return times <= 0 ? null : text.repeat(times < 1 ? 1 : Math.floor(times));
  }
  throw operandError(a, b, 'multiplied');
}

/** Splits a string as jq does: an empty string yields an empty array. */
export const splitJqString = (text: string, separator: string): string[] =>
  text === '' ? [] : separator === '' ? [...text] : text.split(separator);

function divide(a: JqValue, b: JqValue): JqValue {
  if (isNumber(a) && isNumber(b)) {
    if (numberOf(b) === 0) throw operandError(a, b, 'divided because the divisor is zero');
    return numberOf(a) / numberOf(b);
  }
  if (typeof a === 'string' && typeof b === 'string') return splitJqString(a, b);
  throw operandError(a, b, 'divided');
}

function modulo(a: JqValue, b: JqValue): JqValue {
  if (!isNumber(a) || !isNumber(b)) throw operandError(a, b, 'divided');
  const divisor = Math.trunc(numberOf(b));
  if (divisor === 0) throw operandError(a, b, 'divided (remainder) because the divisor is zero');
  return Math.trunc(numberOf(a)) % Math.abs(divisor) || 0;
}

const operations: Readonly<Record<string, (a: JqValue, b: JqValue) => JqValue>> = {
  '+': add,
  '-': subtract,
  '*': multiply,
  '/': divide,
  '%': modulo,
  '==': (a, b) => compare(a, b) === 0,
  '!=': (a, b) => compare(a, b) !== 0,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
};

export const applyJqOperator = (operator: string, a: JqValue, b: JqValue): JqValue =>
  (operations[operator] as (typeof operations)[string])(a, b);
