// Implements Go's fmt.Sprintf, Sprint and Sprintln.

import type { Json } from '../json.ts';
import { byCodePoint, goFloat, goQuote } from './goFormat.ts';
import { GoInt, goIntegerOf, goTypeOf, isList, isMap, isNil, taggedGoTypeOf } from './goValues.ts';

/** Formats a value as `%v`. */
export function goText(value: Json): string {
  if (typeof value === 'string') return value;
  if (isNil(value)) return '<nil>';
  if (typeof value === 'number') return goFloat(value);
  if (typeof value !== 'object') return String(value);
  return value instanceof GoInt ? String(value.value) : composite(value, goText);
}

/** Formats a slice, map or struct, using `part` for its elements. */
function composite(value: Json, part: (value: Json) => string): string {
  const type = taggedGoTypeOf(value);
  if (type?.text) return type.text(value);
  if (isList(value)) return `[${Array.from(value, part).join(' ')}]`;
  if (!isMap(value)) return `${type?.kind === 'ptr' ? '&' : ''}{${Object.values(value).map(part).join(' ')}}`;
  const keys = Object.keys(value).sort(byCodePoint);
  return `map[${keys.map((key) => `${part(key)}:${part(value[key])}`).join(' ')}]`;
}

interface Flags {
  text: string;
  width: number;
  precision: number | undefined;
}

const exponent = (text: string): string => text.replace(/e([+-])(\d)$/, 'e$10$2');

const bases: Readonly<Record<string, number>> = { d: 10, x: 16, X: 16, o: 8, O: 8, b: 2 };

function formatBasePrefix(verb: string, base: number, flags: { text: string }): string {
  if (verb === 'O') return '0o';
  if (!flags.text.includes('#')) return '';
  if (base === 16) return `0${verb}`;
  return base === 8 ? '0' : '';
}

function integerText(value: bigint, verb: string, flags: Flags): string | undefined {
  const base = bases[verb];
  if (verb === 'c') return String.fromCodePoint(Number(value));
  if (verb === 'q') return `'${String.fromCodePoint(Number(value))}'`;
  if (verb === 'U') return `U+${value.toString(16).toUpperCase().padStart(4, '0')}`;
  if (base === undefined) return undefined;

  const size = (value < 0n ? -value : value).toString(base).padStart(flags.precision ?? 0, '0');
  const digits = verb === 'X' ? size.toUpperCase() : size;
  const prefix = formatBasePrefix(verb, base, flags);
  return `${value < 0n ? '-' : signFor(flags)}${prefix}${digits}`;
}

const signFor = ({ text }: Flags): string => (text.includes('+') ? '+' : text.includes(' ') ? ' ' : '');

/** Formats a float as `%.3g` does: `digits` significant digits, without trailing zeros. */
function formatSignificantDigits(value: number, digits: number): string {
  const [mantissa = '', power = '0'] = value.toExponential(Math.max(digits, 1) - 1).split('e');
  const trimmed = (text: string): string => (text.includes('.') ? text.replace(/\.?0+$/, '') : text);
  if (Number(power) < -4 || Number(power) >= Math.max(digits, 1)) return exponent(`${trimmed(mantissa)}e${power}`);
  return trimmed(value.toFixed(Math.max(digits - 1 - Number(power), 0)));
}

function floatText(value: number, verb: string, flags: Flags): string | undefined {
  const { precision } = flags;
  const sign = value >= 0 ? signFor(flags) : '';
  if (!Number.isFinite(value)) return 'eEfFgG'.includes(verb) ? goFloat(value) : undefined;
  if (verb === 'f' || verb === 'F') return sign + fixed(value, precision ?? 6);
  if (verb === 'e' || verb === 'E') {
    const text = exponent(value.toExponential(precision ?? 6));
    return sign + (verb === 'E' ? text.toUpperCase() : text);
  }
  if (verb !== 'g' && verb !== 'G') return undefined;
  return sign + (precision === undefined ? goFloat(value) : formatSignificantDigits(value, precision));
}

/** Like toFixed, which on its own would use an exponent for large numbers. */
const fixed = (value: number, digits: number): string =>
  Math.abs(value) < 1e21 ? value.toFixed(digits) : `${BigInt(value)}${digits > 0 ? `.${'0'.repeat(digits)}` : ''}`;

function stringText(value: string, verb: string, flags: Flags): string | undefined {
  const displayed = flags.precision === undefined ? value : [...value].slice(0, flags.precision).join('');
  if (verb === 's') return displayed;
  if (verb === 'q') return goQuote(displayed);
  if (verb === 'x' || verb === 'X') {
    const hex = Buffer.from(value).toString('hex');
    return verb === 'X' ? hex.toUpperCase() : hex;
  }
  return undefined;
}

/** Formats a scalar. Returns undefined if the verb does not apply to its type. */
function formatScalar(value: Json, verb: string, flags: Flags): string | undefined {
  const whole = goIntegerOf(value);
  if (whole !== undefined) return integerText(whole, verb === 'v' ? 'd' : verb, flags);
  if (typeof value === 'number') return floatText(value, verb === 'v' ? 'g' : verb, flags);
  if (typeof value === 'string') {
    const defaultVerb = flags.text.includes('#') ? 'q' : 's';
    return stringText(value, verb === 'v' ? defaultVerb : verb, flags);
  }
  return verb === 't' || verb === 'v' ? String(value) : undefined;
}

function verbText(value: Json, verb: string, given: Flags): string {
  // For %v, the plus flag requests field names rather than a sign.
  const flags = verb === 'v' ? { ...given, text: given.text.replace('+', '') } : given;
  if (verb === 'T') return padded(goTypeOf(value), flags);
  if (isNil(value)) return verb === 'v' ? padded('<nil>', flags) : `%!${verb}(<nil>)`;
  if (typeof value === 'object' && !(value instanceof GoInt)) {
    const text =
      taggedGoTypeOf(value)?.text?.(value) ??
      (value instanceof Uint8Array && verb !== 'v' && verb !== 'd' ? Buffer.from(value).toString() : undefined);
    return text === undefined ? composite(value, (part) => verbText(part, verb, flags)) : verbText(text, verb, flags);
  }

  const text = formatScalar(value, verb, flags);
  if (text !== undefined) return padded(text, flags);

  const rest = flags.precision === undefined ? flags.text : flags.text.replaceAll('0', '');
  return `%!${verb}(${goTypeOf(value)}=${padded(goText(value), { ...flags, text: rest })})`;
}

function padded(text: string, flags: Flags): string {
  const missing = flags.width - [...text].length;
  if (missing <= 0) return text;
  if (flags.text.includes('-')) return text + ' '.repeat(missing);
  if (!flags.text.includes('0')) return ' '.repeat(missing) + text;
  const sign = /^[+-]/.exec(text)?.[0] ?? '';
  return sign + '0'.repeat(missing) + text.slice(sign.length);
}

const directive = /%([-+# 0]*)(?:\[(\d+)\])?(\d+|\*)?(?:(\.)(?:\[(\d+)\])?(\d+|\*)?)?(?:\[(\d+)\])?(.|$)/gsu;

export function goSprintf(format: string, args: readonly Json[]): string {
  let next = 0;
  let isOrdered = true;
  const choose = (index: string | undefined): void => {
    if (index === undefined) return;
    next = Number(index) - 1;
    isOrdered = false;
  };
  const numberIn = (text: string | undefined): number | undefined =>
    text === '*' ? Number(goIntegerOf(args[next++])) : text === undefined ? undefined : Number(text);
  const out = format.replace(
    directive,
    (
      _,
      text: string,
      first?: string,
      width?: string,
      point?: string,
      second?: string,
      precision?: string,
      third?: string,
      verb = '',
    ) => {
      if (verb === '%') return '%';
      if (verb === '') return '%!(NOVERB)';

      choose(first);
      const wide = numberIn(width) ?? 0;
      choose(second);

      const flags: Flags = {
        text: wide < 0 ? `${text}-` : text,
        width: Math.abs(wide),
        precision: numberIn(precision) ?? (point ? 0 : undefined),
      };
      choose(third);
      if (next < 0 || next >= args.length) return isOrdered ? `%!${verb}(MISSING)` : `%!${verb}(BADINDEX)`;

      return verbText(args[next++], verb, flags);
    },
  );
  if (next >= args.length || !isOrdered) return out;

  const extra = args.slice(next).map((arg) => (isNil(arg) ? '<nil>' : `${goTypeOf(arg)}=${goText(arg)}`));
  return `${out}%!(EXTRA ${extra.join(', ')})`;
}

/** Adds a space between operands when neither is a string. */
export const goSprint = (args: readonly Json[]): string =>
  args
    .map((arg, i) => (i > 0 && typeof arg !== 'string' && typeof args[i - 1] !== 'string' ? ' ' : '') + goText(arg))
    .join('');
export const goSprintln = (args: readonly Json[]): string => `${args.map(goText).join(' ')}\n`;
