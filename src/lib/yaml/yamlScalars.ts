// Resolves plain scalars as go-yaml does for YAML 1.1. The same rules govern parsing and quoting.
import { normalizeInteger } from '../go/int64.ts';

const keywordValues = new Map<string, boolean | null | number>();
for (const text of ['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'])
  keywordValues.set(text, true);
for (const text of ['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'])
  keywordValues.set(text, false);
for (const text of ['', '~', 'null', 'Null', 'NULL']) keywordValues.set(text, null);
for (const text of ['.nan', '.NaN', '.NAN']) keywordValues.set(text, Number.NaN);
for (const text of ['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'])
  keywordValues.set(text, Number.POSITIVE_INFINITY);
for (const text of ['-.inf', '-.Inf', '-.INF']) keywordValues.set(text, Number.NEGATIVE_INFINITY);

const float = /^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/;
const integer = /^[-+]?(0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+|0[0-7]*|[1-9]\d*)$/;
const sexagesimal = /^[-+]?\d[\d_]*(?::[0-5]?\d)+(?:\.[\d_]*)?$/;
const timestamp = /^\d{4}-\d{1,2}-\d{1,2}([Tt ]\d{1,2}:\d{1,2}:\d{1,2}(\.\d+)?)?(Z|[+-]\d\d:\d\d)?$/;

/** Parses an integer in any base that Go accepts. Returns undefined if it is invalid or does not fit in 64 bits. */
function integerOf(text: string): number | bigint | undefined {
  if (!integer.test(text)) return undefined;
  const negative = text.startsWith('-');
  const digits = text.replace(/^[-+]/, '');
  const value = BigInt(/^0[0-7]+$/.test(digits) ? `0o${digits}` : digits.toLowerCase());
  return value > (negative ? 2n ** 63n : 2n ** 64n - 1n) ? undefined : normalizeInteger(negative ? -value : value);
}

/** Whether go-yaml recognizes the string as a timestamp. It remains a string, but is quoted on output. */
function isTimestamp(text: string): boolean {
  const match = timestamp.exec(text);
  // A time zone requires a T before the time, and a date alone has no zone.
  if (!match || (match[3] && !/[Tt]/.test(match[1] ?? '')) || (/[Tt]/.test(match[1] ?? '') && !match[3])) return false;
  const [year, month, day] = text.split(/[-Tt ]/).map(Number) as [number, number, number];
  const [hour = 0, minute = 0, second = 0] = (match[1] ?? '').slice(1).split(':').map(Number);
  const last = new Date(Date.UTC(year, month, 0)).getUTCDate();
  return month >= 1 && month <= 12 && day >= 1 && day <= last && hour < 24 && minute < 60 && second < 60;
}

/** Returns the value of an unquoted scalar. */
export function resolvePlain(text: string): string | number | bigint | boolean | null {
  const word = keywordValues.get(text);
  if (word !== undefined) return word;

  const first = text.charAt(0);
  if (first === '.') return float.test(text) ? Number(text) : text;
  if (!/[-+0-9]/.test(first) || isTimestamp(text)) return text;

  const plain = text.replace(/_/g, '');
  const whole = integerOf(plain);
  if (whole !== undefined) return whole;

  return float.test(plain) && Number.isFinite(Number(plain)) ? Number(plain) : text;
}

/** Like `resolvePlain`, for the newer go-yaml that kustomize uses, in which only true and false are booleans. */
export const resolveStrictly = (text: string): ReturnType<typeof resolvePlain> => {
  const value = resolvePlain(text);
  return typeof value === 'boolean' && !/^(true|false)$/i.test(text) ? text : value;
};

/** Whether a string would be parsed as a different value if left unquoted. */
export const needsQuotes = (text: string): boolean =>
  typeof resolvePlain(text) !== 'string' || isTimestamp(text) || sexagesimal.test(text);

/** The short escape sequences of a double-quoted scalar. */
export const doubleQuotedEscapes: Record<string, string> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\u0085': '\\N',
  '\u00a0': '\\_',
  '\u2028': '\\L',
  '\u2029': '\\P',
};
