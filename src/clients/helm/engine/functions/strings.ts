// Sprig's string functions.

import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { goText } from '#lib/go/goPrintf.ts';
import { checkTemplateOutput } from '#lib/go/goTemplateErrors.ts';
import { type GoFunction, goStringMap, goStringSlice, isList, isNil } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { kebabCase, pascalCase, snakeCase, swapCase } from './cases.ts';

/** Converts a value to a string. Byte slices are decoded as UTF-8; other values are formatted as Go prints them. */
export const toGoString = (value: Json): string =>
  value instanceof Uint8Array ? Buffer.from(value).toString() : goText(value);

const toGoStrings = (value: Json): string[] =>
  isNil(value)
    ? []
    : isList(value)
      ? Array.from(value as Json[]).flatMap((each) => (isNil(each) ? [] : toGoString(each)))
      : [toGoString(value)];

/** Slices a string by byte offsets, as Go does. */
function sliceBytes(text: string, from: number, to?: number): string {
  return /^[\0-\x7f]*$/.test(text) ? text.slice(from, to) : Buffer.from(text).subarray(from, to).toString();
}

const sizeOf = (text: string): number => Buffer.byteLength(text);

function truncate(length: number, text: string): string {
  const size = sizeOf(text);
  if (length < 0 && size + length > 0) return sliceBytes(text, size + length);
  return length >= 0 && size > length ? sliceBytes(text, 0, length) : text;
}

function abbreviate(text: string, offset: number, width: number): string {
  const size = sizeOf(text);
  if (size <= width) return text;
  const from = Math.min(offset, size - (width - 3));
  if (from <= 4) return `${sliceBytes(text, 0, width - 3)}...`;
  return from + width - 3 < size
    ? `...${abbreviate(sliceBytes(text, from), 0, width - 3)}`
    : `...${sliceBytes(text, size - (width - 3))}`;
}

function wrapText(text: string, width: number, separator: string, cutsWords: boolean): string {
  const limit = Math.max(width, 1);
  let out = '';
  let rest = text;
  while (rest.length > limit) {
    if (rest.startsWith(' ')) {
      rest = rest.slice(1);
      continue;
    }
    const before = rest.lastIndexOf(' ', limit);
    const next = before >= 0 ? before : cutsWords ? -1 : rest.indexOf(' ', limit);
    if (next < 0 && !cutsWords) break;
    out += rest.slice(0, next < 0 ? limit : next) + separator;
    rest = rest.slice(next < 0 ? limit : next + 1);
  }
  return out + rest;
}

function substring(from: number, to: number, text: string): string {
  const size = sizeOf(text);
  const [start, end] = from < 0 ? [0, to] : [from, to < 0 || to > size ? size : to];
  if (end < 0 || end > size)
    throw new Error(`runtime error: slice bounds out of range [:${end}]${end < 0 ? '' : ` with length ${size}`}`);
  if (start > end) throw new Error(`runtime error: slice bounds out of range [${start}:${end}]`);
  return sliceBytes(text, start, end);
}

function split(separator: string, text: string, limit = -1): string[] {
  if (limit === 0) return [];
  const parts = separator === '' ? [...text] : text.split(separator);
  return limit < 0 || parts.length <= limit
    ? parts
    : [...parts.slice(0, limit - 1), parts.slice(limit - 1).join(separator)];
}

const toIndexedMap = (parts: readonly string[]): Record<string, string> =>
  goStringMap(Object.fromEntries(parts.map((part, i) => [`_${i}`, part])));

function repeatString(count: number, text: string): string {
  if (count < 0) throw new Error('strings: negative Repeat count');
  checkTemplateOutput(count * text.length);
  return text.repeat(count);
}

const escapeCharacterClass = (characters: string): string => characters.replace(/[\\\]^-]/g, '\\$&');
const trimCharacters = (characters: string, text: string): string =>
  characters === ''
    ? text
    : text.replace(
        new RegExp(`^[${escapeCharacterClass(characters)}]+|[${escapeCharacterClass(characters)}]+$`, 'gu'),
        '',
      );

const indentLines = (spaces: number, text: string): string => {
  const space = repeatString(spaces, ' ');
  return space + text.replaceAll('\n', `\n${space}`);
};

const omitNil = (values: readonly Json[]): Json[] => values.filter((value) => !isNil(value));
/** Capitalizes the first letter of each word. */
const title = (text: string): string => text.replace(/(?<![\p{L}\p{N}_])\p{L}/gu, (letter) => letter.toUpperCase());

export const stringFunctions: Readonly<Record<string, GoFunction>> = {
  abbrev: goFunction('int string', (width, text) => (width < 4 ? text : abbreviate(text, 0, width))),
  abbrevboth: goFunction('int int string', (left, right, text) =>
    right < 4 || (left > 0 && right < 7) ? text : abbreviate(text, left, right),
  ),
  camelcase: goFunction('string', pascalCase),
  cat: goFunction('...any', (...values) => omitNil(values).map(goText).join(' ')),
  contains: goFunction('string string', (part, text) => text.includes(part)),
  hasPrefix: goFunction('string string', (part, text) => text.startsWith(part)),
  hasSuffix: goFunction('string string', (part, text) => text.endsWith(part)),
  hello: goFunction('', () => 'Hello!'),
  indent: goFunction('int string', indentLines),
  initials: goFunction('string', (text) => (text.match(/(?<!\S)\S/gu) ?? []).join('')),
  join: goFunction('string any', (separator, values) => toGoStrings(values).join(separator)),
  kebabcase: goFunction('string', kebabCase),
  lower: goFunction('string', (text) => text.toLowerCase()),
  nindent: goFunction('int string', (spaces, text) => `\n${indentLines(spaces, text)}`),
  nospace: goFunction('string', (text) => text.replace(/\s/gu, '')),
  plural: goFunction('string string int', (one, many, count) => (count === 1 ? one : many)),
  quote: goFunction('...any', (...values) =>
    omitNil(values)
      .map((value) => goQuote(toGoString(value)))
      .join(' '),
  ),
  repeat: goFunction('int string', repeatString),
  replace: goFunction('string string string', (from, to, text) => text.replaceAll(from, () => to)),
  snakecase: goFunction('string', snakeCase),
  sortAlpha: goFunction('any', (values) => goStringSlice(toGoStrings(values).sort(byCodePoint))),
  split: goFunction('string string', (separator, text) => toIndexedMap(split(separator, text))),
  splitList: goFunction('string string', (separator, text) => goStringSlice(split(separator, text))),
  splitn: goFunction('string int string', (separator, limit, text) => toIndexedMap(split(separator, text, limit))),
  squote: goFunction('...any', (...values) =>
    omitNil(values)
      .map((value) => `'${goText(value)}'`)
      .join(' '),
  ),
  substr: goFunction('int int string', substring),
  swapcase: goFunction('string', swapCase),
  title: goFunction('string', title),
  toString: goFunction('any', toGoString),
  toStrings: goFunction('any', (values) => goStringSlice(toGoStrings(values))),
  trim: goFunction('string', (text) => text.trim()),
  trimAll: goFunction('string string', trimCharacters),
  trimall: goFunction('string string', trimCharacters),
  trimPrefix: goFunction('string string', (part, text) => (text.startsWith(part) ? text.slice(part.length) : text)),
  trimSuffix: goFunction('string string', (part, text) =>
    part !== '' && text.endsWith(part) ? text.slice(0, -part.length) : text,
  ),
  trunc: goFunction('int string', truncate),
  untitle: goFunction('string', (text) => text.replace(/(?<!\S)\S/gu, (first: string) => first.toLowerCase())),
  upper: goFunction('string', (text) => text.toUpperCase()),
  wrap: goFunction('int string', (width, text) => wrapText(text, width, '\n', false)),
  wrapWith: goFunction('int string string', (width, separator, text) => wrapText(text, width, separator || '\n', true)),
};
