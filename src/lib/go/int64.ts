// Preserves 64-bit integers, which Go keeps exact and JavaScript numbers do not. API objects store integers beyond 2^53
// as bigints.
import type { Json } from '../json.ts';

let sawBigInt = false;

// Makes a plain JSON.stringify emit the nearest number for a bigint instead of throwing a TypeError.
Object.defineProperty(BigInt.prototype, 'toJSON', {
  configurable: true,
  value(this: bigint) {
    sawBigInt = true;
    return Number(this);
  },
});

/**
 * Converts an integer to its stored form. A value outside the int64 range becomes a float, as in Go's JSON decoders.
 */
export const normalizeInteger = (value: bigint): number | bigint =>
  Number.isSafeInteger(Number(value)) || BigInt.asIntN(64, value) !== value ? Number(value) : value;

export const isIntegerValue = (value: Json): value is number | bigint =>
  typeof value === 'bigint' || Number.isInteger(value);

/** Like JSON.parse, but keeps large integers exact. */
export function parseJson(text: string): Json {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_, value, { source = '' }: { source?: string } = {}) =>
    /^-?\d{16,}$/.test(source) ? normalizeInteger(BigInt(source)) : value,
  );
}

/** Like JSON.stringify, but keeps large integers exact. */
export function stringifyJson(value: Json, indent?: number): string {
  sawBigInt = false;
  const text = JSON.stringify(value, undefined, indent);
  if (!sawBigInt) return text;
  const keepExact = function (this: Json, key: string, each: Json): Json {
    return typeof this[key] === 'bigint' ? JSON.rawJSON(String(this[key])) : each;
  };
  return JSON.stringify(value, keepExact, indent);
}
