// Serializes JSON as Go does: keys are sorted, and <, > and & are escaped to be safe in HTML.

import type { Json } from '../json.ts';
import { byCodePoint } from './goFormat.ts';

/** Escapes the characters of JSON text that are special in HTML, as encoding/json does. */
export const escapeJsonForHtml = (json: string): string =>
  json.replace(/[<>&\u2028\u2029]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);

const jsonString = (text: string): string => escapeJsonForHtml(JSON.stringify(text));

/** Encodes a number as encoding/json does. */
function jsonNumber(value: number): string {
  if (!Number.isFinite(value)) return 'null';
  const size = Math.abs(value);
  if (Number.isInteger(value) && size < 1e21) return String(value);
  return String(value)
    .replace(/e([+-])(\d)$/, (_, sign, digit) => (sign === '-' ? `e-0${digit}` : `e+0${digit}`))
    .replace(/e-0(\d)$/, 'e-$1');
}

function scalar(value: Json): string {
  if (typeof value === 'string') return jsonString(value);
  if (typeof value === 'number') return jsonNumber(value);
  return value === undefined ? 'null' : String(value);
}

const keysOf = (value: Json, sorted: boolean): string[] => {
  const keys = Object.keys(value).filter((key) => value[key] !== undefined);
  return sorted ? keys.sort(byCodePoint) : keys;
};

/** Serializes on one line. Pass `sorted = false` to keep the field order of a Go struct. */
export function toCompactJson(value: Json, sorted = true): string {
  if (value === null || typeof value !== 'object') return scalar(value);
  if (Array.isArray(value)) return `[${value.map((item) => toCompactJson(item, sorted)).join(',')}]`;
  return `{${keysOf(value, sorted)
    .map((key) => `${jsonString(key)}:${toCompactJson(value[key], sorted)}`)
    .join(',')}}`;
}

/** Serializes with a four-space indent, like `-o json`, without a trailing newline. */
export function toJson(value: Json, sorted = true, indent = '    ', before = ''): string {
  if (value === null || typeof value !== 'object') return scalar(value);
  const inner = before + indent;
  if (Array.isArray(value)) {
    if (value.length === 0) return '[]';
    return `[\n${value.map((item) => inner + toJson(item, sorted, indent, inner)).join(',\n')}\n${before}]`;
  }
  const keys = keysOf(value, sorted);
  if (keys.length === 0) return '{}';
  return `{\n${keys.map((key) => `${inner}${jsonString(key)}: ${toJson(value[key], sorted, indent, inner)}`).join(',\n')}\n${before}}`;
}
