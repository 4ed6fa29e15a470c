// Sprig's math functions. Integers are int64 and wrap on overflow; floats use decimal arithmetic.

import { goFunction } from '#lib/go/goFunctions.ts';
import { goText } from '#lib/go/goPrintf.ts';
import { checkTemplateIterations } from '#lib/go/goTemplateErrors.ts';
import { type GoFunction, GoInt, type GoType, goIntegerOf, withGoType } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { add, type Decimal, divide, fromFloat, multiply, subtract, toFloat } from './decimal.ts';

const int64 = (value: bigint): bigint => BigInt.asIntN(64, value);
const minInt64 = -(2n ** 63n);

/** Parses a Go integer literal in any base, with optional underscores. Returns 0 if it is invalid or out of range. */
function parseGoInteger(text: string): bigint {
  const match = /^([+-]?)(0[xX][\da-fA-F_]+|0[bB][01_]+|0[oO]?[0-7_]*|[1-9][\d_]*)$/.exec(text);
  if (!match?.[2]) return 0n;
  const digits = match[2].replaceAll('_', '');
  const size = BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits.slice(1)}` : digits.toLowerCase());
  const value = match[1] === '-' ? -size : size;
  return int64(value) === value ? value : 0n;
}

/** Converts a value to an int64. Returns 0 if the value is not numeric. */
export function toInt64(value: Json): bigint {
  if (typeof value === 'boolean') return value ? 1n : 0n;
  if (typeof value === 'string') return parseGoInteger(value.replace(/\.0+$/, ''));
  if (typeof value !== 'number') return goIntegerOf(value) ?? 0n;
  return Number.isFinite(value) && Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : minInt64;
}

const floatPattern = /^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/;

function toFloat64(value: Json): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'string') return floatPattern.test(value) ? Number(value) : 0;
  return Number(toInt64(value));
}

const intsType: GoType = { name: '[]int', kind: 'slice', zero: 0 };

function* steps(from: number, to: number, step: number): Generator<number> {
  if (step === 0 || to < from !== step < 0) return;
  checkTemplateIterations((to - from) / step);
  for (let i = from; step < 0 ? i > to : i < to; i += step) yield i;
}

const ints = (from: number, to: number, step: number): GoInt[] =>
  withGoType(
    [...steps(from, to, step)].map((value) => new GoInt(value)),
    intsType,
  );

function sequence(...numbers: number[]): string {
  const [from, step, to] =
    numbers.length === 1
      ? [1, undefined, numbers[0]]
      : numbers.length === 2
        ? [numbers[0], undefined, numbers[1]]
        : numbers;
  if (numbers.length === 0 || numbers.length > 3 || from === undefined || to === undefined) return '';
  const direction = to < from ? -1 : 1;
  return [...steps(from, to + direction, step ?? direction)].join(' ');
}

function round(value: Json, places: number, up = 0.5): number {
  const power = 10 ** places;
  const digit = power * toFloat64(value);
  return (digit - Math.trunc(digit) >= up ? Math.ceil(digit) : Math.floor(digit)) / power;
}

function checkDivisor(value: bigint): bigint {
  if (value === 0n) throw new Error('runtime error: integer divide by zero');
  return value;
}

const decimalReducer = (operation: (a: Decimal, b: Decimal) => Decimal) => (first: Json, others: readonly Json[]) =>
  toFloat(others.map((value) => fromFloat(toFloat64(value))).reduce(operation, fromFloat(toFloat64(first))));

/** Creates a min or max function that converts its arguments with `from` and compares them with `isFurther`. */
const createExtremumFunction =
  <Value>(from: (value: Json) => Value, isFurther: (a: Value, b: Value) => boolean) =>
  (...values: Json[]): Value =>
    values.map(from).reduce((best, each) => (isFurther(each, best) ? each : best));

const sum = decimalReducer(add);
const largest = goFunction(
  'any ...any',
  createExtremumFunction(toInt64, (a, b) => a > b),
);

export const numberFunctions: Readonly<Record<string, GoFunction>> = {
  int: goFunction('any', (value) => new GoInt(toInt64(value))),
  int64: goFunction('any', toInt64),
  float64: goFunction('any', toFloat64),
  atoi: goFunction('string', (text) => new GoInt(/^[+-]?\d+$/.test(text) ? int64(BigInt(text.replace('+', ''))) : 0)),
  toDecimal: goFunction('any', (value) =>
    /^[+-]?[0-7]+$/.test(goText(value)) ? BigInt(Number.parseInt(goText(value), 8)) : 0n,
  ),
  seq: goFunction('...int', sequence),
  until: goFunction('int', (count) => ints(0, count, count < 0 ? -1 : 1)),
  untilStep: goFunction('int int int', ints),
  add1: goFunction('any', (value) => int64(toInt64(value) + 1n)),
  add: goFunction('...any', (...values) => int64(values.reduce((total, value) => total + toInt64(value), 0n))),
  sub: goFunction('any any', (a, b) => int64(toInt64(a) - toInt64(b))),
  div: goFunction('any any', (a, b) => int64(toInt64(a) / checkDivisor(toInt64(b)))),
  mod: goFunction('any any', (a, b) => toInt64(a) % checkDivisor(toInt64(b))),
  mul: goFunction('any ...any', (...values) => int64(values.reduce((total, value) => total * toInt64(value), 1n))),
  add1f: goFunction('any', (value) => sum(value, [1])),
  addf: goFunction('...any', (...values) => sum(0, values)),
  subf: goFunction('any ...any', (first, ...others) => decimalReducer(subtract)(first, others)),
  mulf: goFunction('any ...any', (first, ...others) => decimalReducer(multiply)(first, others)),
  divf: goFunction('any ...any', (first, ...others) => decimalReducer(divide)(first, others)),
  max: largest,
  biggest: largest,
  min: goFunction(
    'any ...any',
    createExtremumFunction(toInt64, (a, b) => a < b),
  ),
  maxf: goFunction(
    'any ...any',
    createExtremumFunction(toFloat64, (a, b) => a > b),
  ),
  minf: goFunction(
    'any ...any',
    createExtremumFunction(toFloat64, (a, b) => a < b),
  ),
  ceil: goFunction('any', (value) => Math.ceil(toFloat64(value))),
  floor: goFunction('any', (value) => Math.floor(toFloat64(value))),
  round: goFunction('any int ...float64', round),
};
