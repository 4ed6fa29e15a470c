// The format strings of jq, such as `@csv` and `@base64`.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { getOwn } from '#lib/json.ts';
import { fromBytes, toBytes } from '../../bytes.ts';
import { formatJqJson, formatTruncatedJson } from './json.ts';
import { formatJqNumber, isArray, isNumber, isObject, JqError, type JqValue, typeOf } from './values.ts';

export const toJqString = (value: JqValue): string => (typeof value === 'string' ? value : formatJqJson(value));

function formatRow(value: JqValue, name: 'csv' | 'tsv', quote: (text: string) => string, separator: string): string {
  if (!isArray(value))
    throw new JqError(`${typeOf(value)} (${formatTruncatedJson(value)}) cannot be ${name}-formatted, only array`);
  return value
    .map((cell) => {
      if (isArray(cell) || isObject(cell))
        throw new JqError(`${typeOf(cell)} (${formatTruncatedJson(cell)}) is not valid in a csv row`);
      if (cell === null) return '';
      if (typeof cell === 'string') return quote(cell);
      return isNumber(cell) ? formatJqNumber(cell) : String(cell);
    })
    .join(separator);
}

const controls: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' };
const entities: Readonly<Record<string, string>> = {
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&#39;',
  '"': '&quot;',
};

function quoteForShell(value: JqValue): string {
  const one = (cell: JqValue): string => {
    if (isArray(cell) || isObject(cell))
      throw new JqError(`${typeOf(cell)} (${formatTruncatedJson(cell)}) can not be escaped for shell`);
    return typeof cell === 'string' ? singleQuoted(cell) : formatJqJson(cell);
  };
  return isArray(value) ? value.map(one).join(' ') : one(value);
}

function decodeBase64(text: string): string {
  const bare = text.replace(/=+$/, '');
  if (/[^A-Za-z0-9+/]/.test(bare)) throw new JqError(`string (${formatTruncatedJson(text)}) is not valid base64 data`);
  if (bare.length % 4 === 1) throw new JqError(`string (${formatTruncatedJson(text)}) trailing base64 byte found`);
  return fromBytes(Buffer.from(bare, 'base64'));
}

const formats: Readonly<Record<string, (value: JqValue) => string>> = {
  text: toJqString,
  json: (value) => formatJqJson(value),
  csv: (value) => formatRow(value, 'csv', (text) => `"${text.replaceAll('"', '""')}"`, ','),
  tsv: (value) =>
    formatRow(value, 'tsv', (text) => text.replace(/[\t\n\r\\]/g, (char) => controls[char] as string), '\t'),
  html: (value) => toJqString(value).replace(/[<>&'"]/g, (char) => entities[char] as string),
  uri: (value) =>
    [...toBytes(toJqString(value))]
      .map((byte) =>
        /[A-Za-z0-9_.~-]/.test(String.fromCharCode(byte))
          ? String.fromCharCode(byte)
          : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`,
      )
      .join(''),
  urid: (value) => decodeURIComponent(toJqString(value)),
  sh: quoteForShell,
  base64: (value) => Buffer.from(toBytes(toJqString(value))).toString('base64'),
  base64d: (value) => decodeBase64(toJqString(value)),
};

export function applyJqFormat(name: string, value: JqValue): string {
  const format = getOwn(formats, name);
  if (!format) throw new JqError(`${name} is not a valid format`);
  return format(value);
}
