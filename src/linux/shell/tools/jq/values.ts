// Values in jq: JSON with ordered object keys, and numbers that keep their literal form until they are modified.

export class JqNumberLiteral {
  constructor(
    readonly text: string,
    readonly number: number,
  ) {}
}

export type JqValue =
  null | boolean | number | JqNumberLiteral | string | readonly JqValue[] | ReadonlyMap<string, JqValue>;
export type JqObjectMembers = Map<string, JqValue>;

/** A runtime error, raised by the `error` builtin or by jq itself. */
export class JqError extends Error {
  constructor(readonly value: JqValue) {
    super(typeof value === 'string' ? value : 'not a string');
  }
}

export const isObject = (value: JqValue): value is ReadonlyMap<string, JqValue> => value instanceof Map;
export const isArray = (value: JqValue): value is readonly JqValue[] => Array.isArray(value);
export const isNumber = (value: JqValue): value is number | JqNumberLiteral =>
  typeof value === 'number' || value instanceof JqNumberLiteral;
export const numberOf = (value: number | JqNumberLiteral): number => (typeof value === 'number' ? value : value.number);
export const isTrue = (value: JqValue): boolean => value !== null && value !== false;

export const typeOf = (value: JqValue): string => {
  if (value === null) return 'null';
  if (isNumber(value)) return 'number';
  if (isArray(value)) return 'array';
  return isObject(value) ? 'object' : typeof value;
};

/** Parses a number, preserving its literal form if JavaScript would format it differently: `1.10`, `1E+30`. */
export function parseNumberLiteral(text: string): number | JqNumberLiteral {
  const number = Number(text);
  if (Number.isFinite(number) && formatJqNumber(number) === text) return number;

  const [, sign = '', whole = '', fraction = '', power = '0'] =
    /^([-+]?)(\d*)\.?(\d*)(?:[eE]([-+]?\d+))?$/.exec(text) ?? [];
  const digits = (whole + fraction).replace(/^0+(?=\d)/, '');
  const exponent = Number(power) - fraction.length;
  const adjusted = exponent + digits.length - 1;
  const minus = sign === '-' ? '-' : '';
  if (exponent <= 0 && adjusted >= -6) {
    const padded = digits.padStart(1 - exponent, '0');
    return new JqNumberLiteral(
      minus + (exponent === 0 ? padded : `${padded.slice(0, exponent)}.${padded.slice(exponent)}`),
      number,
    );
  }

  return new JqNumberLiteral(
    `${minus}${digits[0]}${digits.length > 1 ? `.${digits.slice(1)}` : ''}E${adjusted < 0 ? '' : '+'}${adjusted}`,
    number,
  );
}

/** Formats a number with up to 17 significant digits, using exponent notation for very large and very small values. */
export function formatJqNumber(value: number | JqNumberLiteral): string {
  if (value instanceof JqNumberLiteral) return value.text;
  if (Number.isNaN(value)) return 'null';
  if (!Number.isFinite(value)) return value < 0 ? '-1.7976931348623157e+308' : '1.7976931348623157e+308';
  if (Object.is(value, -0)) return '-0';

  const [mantissa = '', power = '0'] = value.toExponential().split('e');
  const digits = mantissa.replace(/[-.]/g, '');
  const point = Number(power) + 1;
  if (point > -4 && point <= digits.length + 15)
    return Math.abs(value) < 1e21 ? String(value) : BigInt(value).toString();

  return `${mantissa}e${power.startsWith('-') ? '-' : '+'}${power.replace(/^[-+]/, '').padStart(2, '0')}`;
}

const ranks = ['null', 'false', 'true', 'number', 'string', 'array', 'object'];
const rank = (value: JqValue): number => ranks.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value));
/** Compares strings by code point, which matches UTF-8 byte order. */
export const compareStrings = (a: string, b: string): number => {
  if (a === b) return 0;
  let i = 0;
  while (i < a.length && a[i] === b[i]) i += 1;
  return (a.codePointAt(i) ?? -1) - (b.codePointAt(i) ?? -1);
};

export const sortedKeys = (value: ReadonlyMap<string, JqValue>): string[] => [...value.keys()].sort(compareStrings);

/** NaN sorts before every number, including itself. */
function compareNumbers(a: number, b: number): number {
  if (a < b || Number.isNaN(a)) return -1;
  return a === b ? 0 : 1;
}

function compareArrays(a: readonly JqValue[], b: readonly JqValue[]): number {
  for (let i = 0; i < Math.min(a.length, b.length); i += 1) {
    const order = compare(a[i] as JqValue, b[i] as JqValue);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

/** The total order of jq values: null, false, true, numbers, strings, arrays, objects. */
export function compare(a: JqValue, b: JqValue): number {
  const order = rank(a) - rank(b);
  if (order !== 0) return order;
  if (isNumber(a) && isNumber(b)) return compareNumbers(numberOf(a), numberOf(b));
  if (typeof a === 'string' && typeof b === 'string') return compareStrings(a, b);
  if (isArray(a) && isArray(b)) return compareArrays(a, b);
  if (!isObject(a) || !isObject(b)) return 0;

  const keys = sortedKeys(a);
  const valuesOf = (object: typeof a): JqValue[] => keys.map((key) => object.get(key) as JqValue);
  return compareArrays(keys, sortedKeys(b)) || compareArrays(valuesOf(a), valuesOf(b));
}

/** The character that each letter after a backslash stands for in a string. */
export const jsonEscapes: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
};
