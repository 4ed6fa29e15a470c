// TOML encoding and decoding for templates, with the output format of BurntSushi/toml.

import { parseToml, TomlError } from '#lib/formats/toml.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { goText } from '#lib/go/goPrintf.ts';
import { isList, isMap, isNil } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';

const escapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};
const quoteString = (text: string): string =>
  `"${text.replace(/["\\\0-\x1f\x7f]/g, (char) => escapes[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)}"`;

const formatKey = (key: string): string => (/^[A-Za-z0-9_-]+$/.test(key) ? key : quoteString(key));
const formatKeyPath = (path: readonly string[]): string => path.map(formatKey).join('.');

const isTableList = (value: Json): boolean =>
  isList(value) && value.length > 0 && Array.from(value as Json[]).every(isMap);
const isTable = (value: Json): boolean => isMap(value) || isTableList(value);

function formatValue(value: Json): string {
  if (typeof value === 'string') return quoteString(value);
  if (typeof value === 'number')
    return Number.isFinite(value) ? goText(value).replace(/^-?\d+$/, '$&.0') : goText(value).toLowerCase();
  if (isList(value)) {
    if (Array.from(value as Json[]).some(isNil)) throw new Error('toml: cannot encode array with nil element');
    return `[${Array.from(value as Json[], formatValue).join(', ')}]`;
  }
  if (!isMap(value)) return goText(value);
  const parts = entriesOf(value).map(([key, each]) => `${formatKey(key)} = ${formatValue(each)}`);
  return `{${parts.join(', ')}}`;
}

/** Returns the non-nil entries sorted by key, with plain values before tables. */
function entriesOf(table: Record<string, Json>): [key: string, value: Json][] {
  const entries = Object.entries(table)
    .filter(([, value]) => !isNil(value))
    .sort(([a], [b]) => byCodePoint(a, b));
  return [...entries.filter(([, value]) => !isTable(value)), ...entries.filter(([, value]) => isTable(value))];
}

function formatTable(table: Record<string, Json>, path: readonly string[], before: string): string {
  const pad = (depth: number): string => '  '.repeat(Math.max(depth - 1, 0));
  let out = before;
  for (const [key, value] of entriesOf(table)) {
    const inner = [...path, key];
    const isFirst = out === '';
    if (isTableList(value))
      for (const each of value)
        out = formatTable(
          each,
          inner,
          `${out}${out === '' ? '' : '\n'}${pad(inner.length)}[[${formatKeyPath(inner)}]]\n`,
        );
    else if (isMap(value))
      out = formatTable(
        value,
        inner,
        `${out}${inner.length === 1 && !isFirst ? '\n' : ''}${pad(inner.length)}[${formatKeyPath(inner)}]\n`,
      );
    else out += `${pad(inner.length)}${formatKey(key)} = ${formatValue(value)}\n`;
  }
  return out;
}

export function toToml(value: Json): string {
  if (!isMap(value)) throw new Error('toml: top-level values must be Go maps or structs');
  return formatTable(value, [], '');
}

/** Parses a TOML document into a map. Throws if it is invalid. */
export function fromToml(text: string): Record<string, Json> {
  try {
    return parseToml(text, BigInt);
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    throw new Error(`toml: line ${error.row}: ${error.message}`, { cause: error });
  }
}
