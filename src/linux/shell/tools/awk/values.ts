// Values in awk: numbers, strings, and numeric strings (input that looks like a number and acts as both).
import { formatPrintfFloat, formatPrintfInteger, padToFieldWidth } from '../../numberFormat.ts';
import { AwkError } from './lexer.ts';

class AwkNumericString {
  constructor(
    readonly text: string,
    readonly number: number,
  ) {}
}

/** Undefined is the uninitialized value, which equals both 0 and the empty string. */
export type AwkValue = number | string | AwkNumericString | undefined;

const numeral = /^[ \t\n\r]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?[ \t\n\r]*$/;
const leading = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/;

/** Converts input text to a value, which is a numeric string if it looks like a number. */
export const fromInput = (text: string): AwkValue =>
  numeral.test(text) ? new AwkNumericString(text, Number(text)) : text;

export const toAwkNumber = (value: AwkValue): number => {
  if (typeof value === 'number') return value;
  if (value === undefined) return 0;
  if (value instanceof AwkNumericString) return value.number;
  return Number(leading.exec(value)?.[0] ?? 0);
};

/** `format` is CONVFMT or OFMT. */
export function toAwkString(value: AwkValue, format: string): string {
  if (typeof value === 'string') return value;
  if (value === undefined) return '';
  if (value instanceof AwkNumericString) return value.text;
  // Integers outside the 32-bit range are formatted like any other number.
  if (Number.isInteger(value) && Math.abs(value) <= 2_147_483_647) return String(value);
  return formatAwkPrintf(format, [value], format);
}

export const isTrue = (value: AwkValue): boolean =>
  value instanceof AwkNumericString
    ? value.number !== 0
    : typeof value === 'string'
      ? value !== ''
      : value !== undefined && value !== 0;

export function compare(a: AwkValue, b: AwkValue, format: string): number {
  if (typeof a !== 'string' && typeof b !== 'string') return toAwkNumber(a) - toAwkNumber(b);
  const left = toAwkString(a, format);
  const right = toAwkString(b, format);
  return left < right ? -1 : left > right ? 1 : 0;
}

const conversion = /%([-+ #0]*)(\*|\d+)?(?:\.(\*|\d*))?(?:hh|h|ll|l|L|q|j|z|t)?([a-zA-Z%])/g;

/** Implements printf. Throws AwkError if there are too few values. */
export function formatAwkPrintf(format: string, values: readonly AwkValue[], convfmt: string): string {
  let used = 0;
  const take = (): AwkValue => {
    if (used >= values.length) throw new AwkError(`run time error: not enough arguments passed to printf("${format}")`);
    return values[used++];
  };
  return format.replace(
    conversion,
    (whole, flags: string, width: string | undefined, precision: string | undefined, kind: string) => {
      if (kind === '%') return '%';
      const shape = {
        flags,
        width: width === '*' ? toAwkNumber(take()) : Number(width ?? 0),
        precision:
          precision === undefined ? undefined : precision === '*' ? toAwkNumber(take()) : Number(precision || 0),
        kind,
      };
      if (kind === 's') return padToFieldWidth(toAwkString(take(), convfmt).slice(0, shape.precision), shape);
      if (kind === 'c') {
        const value = take();
        return padToFieldWidth(
          typeof value === 'number' ? String.fromCodePoint(value) : toAwkString(value, convfmt).slice(0, 1),
          shape,
        );
      }

      if ('eEfFgG'.includes(kind)) return formatPrintfFloat(toAwkNumber(take()), shape);
      if (!'diouxX'.includes(kind)) return whole;

      const value = Math.trunc(toAwkNumber(take()));
      return Number.isFinite(value)
        ? formatPrintfInteger(BigInt(value), shape)
        : padToFieldWidth(String(value).toLowerCase().slice(0, 3), shape);
    },
  );
}
