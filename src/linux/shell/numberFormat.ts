// Formats numbers as C's printf does, with exact digits and round-half-to-even. Used by printf, awk, seq and others.

/**
 * Formats with a fixed number of decimals. JavaScript's toFixed rounds halves up and switches to exponent notation at
 * 1e21.
 */
function formatFixed(value: number, digits: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : value < 0 ? '-inf' : 'inf';
  const quick = value.toFixed(Math.min(digits, 100));

  // toFixed can differ from C only if the value is exactly halfway at this precision.
  if (Math.abs(value) < 1e21 && digits < 20 && !isHalf(value, digits)) return quick;
  const [whole, shift] = toBinaryFraction(Math.abs(value));
  const scaled = whole * 10n ** BigInt(digits);
  const unit = 1n << BigInt(shift);
  let rounded = scaled / unit;
  const rest = (scaled % unit) * 2n;
  if (rest > unit || (rest === unit && rounded % 2n === 1n)) rounded += 1n;

  const text = rounded.toString().padStart(digits + 1, '0');
  const cut = text.length - digits;
  return `${value < 0 || Object.is(value, -0) ? '-' : ''}${text.slice(0, cut)}${digits > 0 ? `.${text.slice(cut)}` : ''}`;
}

const isHalf = (value: number, digits: number): boolean => Number.isInteger(value * 2 ** (digits + 1));

/** Decomposes the value into an integer and the exponent of the power of two that divides it. */
function toBinaryFraction(value: number): [bigint, number] {
  let whole = value;
  let shift = 0;
  while (!Number.isInteger(whole)) {
    whole *= 2;
    shift += 1;
  }
  return [BigInt(whole), shift];
}

const exponential = (value: number, digits: number): string =>
  value.toExponential(Math.min(digits, 100)).replace(/e([-+])(\d)$/, 'e$10$2');

/** `%g`: formats with the given number of significant digits and strips trailing zeros. */
function formatGeneral(value: number, digits: number, keepsZeros: boolean): string {
  if (!Number.isFinite(value)) return formatFixed(value, 0);
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';

  const count = digits === 0 ? 1 : digits;
  const power = Number(value.toExponential(Math.min(count - 1, 100)).split('e')[1]);
  const text =
    power < -4 || power >= count ? exponential(value, count - 1) : formatFixed(value, Math.max(0, count - 1 - power));
  if (keepsZeros || !text.includes('.')) return text;

  const [mantissa = '', exponent] = text.split('e');
  return mantissa.replace(/\.?0+$/, '') + (exponent === undefined ? '' : `e${exponent}`);
}

export interface PrintfSpec {
  flags: string;
  width: number;
  precision: number | undefined;
  kind: string;
}

/** Pads text to the field width: left-aligned, right-aligned, or with zeros after the sign. */
export function padToFieldWidth(
  text: string,
  { flags, width }: Pick<PrintfSpec, 'flags' | 'width'>,
  zeros = false,
): string {
  if (flags.includes('-') || width < 0) return text.padEnd(Math.abs(width));
  if (!zeros || !flags.includes('0')) return text.padStart(width);
  const sign = /^[-+ ]?(?:0[xX])?/.exec(text)?.[0] ?? '';
  return sign + text.slice(sign.length).padStart(width - sign.length, '0');
}

const signOf = (isNegative: boolean, flags: string): string => {
  if (isNegative) return '-';
  if (flags.includes('+')) return '+';
  return flags.includes(' ') ? ' ' : '';
};

/** Formats `%f`, `%e`, `%g` and their uppercase forms. */
export function formatPrintfFloat(value: number, spec: PrintfSpec): string {
  // The remaining decimals of a double are zeros, and computing millions of them would block the shell.
  const digits = Math.min(spec.precision ?? 6, 1074);
  const kind = spec.kind.toLowerCase();
  const magnitude = Math.abs(value);
  const text =
    kind === 'f'
      ? formatFixed(magnitude, digits)
      : kind === 'e'
        ? exponential(magnitude, digits)
        : formatGeneral(magnitude, digits, spec.flags.includes('#'));
  const whole = signOf(value < 0 || Object.is(value, -0), spec.flags) + text;
  return padToFieldWidth(spec.kind === kind ? whole : whole.toUpperCase(), spec, Number.isFinite(value));
}

const radixes: Readonly<Record<string, number>> = { x: 16, X: 16, o: 8 };

/** Formats `%d`, `%u`, `%x` and `%o`. In unsigned conversions, negative numbers wrap around at 64 bits. */
export function formatPrintfInteger(value: bigint, spec: PrintfSpec): string {
  const { flags, kind, precision } = spec;
  const radix = radixes[kind] ?? 10;
  const signed = kind === 'd' || kind === 'i';
  const bare = signed ? value : BigInt.asUintN(64, value);
  const digits = (bare < 0n ? -bare : bare).toString(radix).padStart(precision ?? 0, '0');
  const octalPrefix = radix === 8 ? '0' : '';
  const prefix = !flags.includes('#') || value === 0n ? '' : radix === 16 ? `0${kind}` : octalPrefix;
  const text = (signed ? signOf(bare < 0n, flags) : '') + prefix + (kind === 'X' ? digits.toUpperCase() : digits);
  return padToFieldWidth(text, spec, precision === undefined);
}
