// Formats the strings, numbers and other values that appear in schema validation messages.
import { goQuote, goValue } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';

export const quoteSchemaString = (text: string): string =>
  `'${goQuote(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;

export const formatSchemaValue = (value: Json): string =>
  typeof value === 'string'
    ? quoteSchemaString(value)
    : typeof value === 'object' && value !== null
      ? 'value'
      : goValue(value);

const superscripts: Readonly<Record<string, string>> = {
  '-': '⁻',
  0: '⁰',
  1: '¹',
  2: '²',
  3: '³',
  4: '⁴',
  5: '⁵',
  6: '⁶',
  7: '⁷',
  8: '⁸',
  9: '⁹',
};

/** Formats a number for the English locale: `70,000`, `1.5×10⁰⁶`. */
export function formatSchemaNumber(value: number): string {
  const size = Math.abs(value);
  if (value !== 0 && (size >= 1e6 || size < 1e-4)) {
    const [mantissa, power = ''] = value.toExponential().split('e');
    const exponent = `${power.startsWith('-') ? '-' : ''}${power.slice(1).padStart(2, '0')}`;
    return `${mantissa}×10${exponent.replace(/./g, (char) => superscripts[char] ?? char)}`;
  }
  const [whole = '', ...fraction] = String(value).split('.');
  return [whole.replace(/\B(?=(\d{3})+$)/g, ','), ...fraction].join('.');
}
