// Serializes KYAML, the flow style of `-o kyaml`: strings are always quoted, keys only when necessary, and the brackets
// of lists of objects are cuddled.
import { byCodePoint } from '../go/goFormat.ts';
import type { Json } from '../json.ts';
import { doubleQuotedEscapes, needsQuotes } from './yamlScalars.ts';

const fold = '\\\n';
const pad = (level: number): string => '  '.repeat(level);

function escaped(char: string): string {
  const known = doubleQuotedEscapes[char];
  if (known) return known;
  if (/[ \p{L}\p{M}\p{N}\p{P}\p{S}]/u.test(char)) return char;
  const code = char.codePointAt(0) as number;
  if (code < 0x20 || code === 0x7f) return `\\x${code.toString(16).padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${code.toString(16).padStart(4, '0')}` : `\\U${code.toString(16).padStart(8, '0')}`;
}

const escapedText = (text: string): string => [...text].map(escaped).join('');

/** Quotes a string. A multiline string is folded, with one output line per line. */
function quoteString(text: string, level: number): string {
  if (!text.includes('\n')) return `"${escapedText(text)}"`;
  const lines = text.split('\n');
  const last = lines.length - 1;
  const displayed = lines.map((line, i) => {
    const end = i < last ? `\\n${fold}` : fold;
    if (i === last && line === '') return '';
    // Leading whitespace would be lost, so it is escaped. Other lines are indented by one space to stay aligned.
    return `${pad(level)}${/^\s/.test(line) ? '\\' : ' '}${escapedText(line)}${end}`;
  });
  return `"${fold}${displayed.join('')}${pad(level)}"`;
}

const yamlWords = new Set([
  'null',
  '~',
  '',
  'true',
  'y',
  'yes',
  'on',
  'false',
  'n',
  'no',
  'off',
  't',
  'f',
  '.inf',
  '-.inf',
  '+.inf',
  '.nan',
  'inf',
  '-inf',
  '+inf',
  'nan',
  'infinity',
]);

function keyText(key: string): string {
  const isPlain =
    /^[\p{L}\p{N}_]([\p{L}\p{N}_./-]*[\p{L}\p{N}_])?$/u.test(key) &&
    !yamlWords.has(key.toLowerCase()) &&
    !needsQuotes(key);
  return isPlain ? key : `"${escapedText(key)}"`;
}

const isCollection = (value: Json): boolean => value !== null && typeof value === 'object';

function listText(items: Json[], level: number, sorted: boolean): string {
  if (items.length === 0) return '[]';
  if (items.every(isCollection)) return `[${items.map((item) => nodeText(item, level, sorted)).join(', ')}]`;
  return `[\n${items.map((item) => `${pad(level + 1)}${nodeText(item, level + 1, sorted)},\n`).join('')}${pad(level)}]`;
}

function mapText(map: Record<string, Json>, level: number, sorted: boolean): string {
  const keys = Object.keys(map).filter((key) => map[key] !== undefined);
  if (sorted) keys.sort(byCodePoint);
  if (keys.length === 0) return '{}';
  return `{\n${keys.map((key) => `${pad(level + 1)}${keyText(key)}: ${nodeText(map[key], level + 1, sorted)},\n`).join('')}${pad(level)}}`;
}

function nodeText(value: Json, level: number, sorted: boolean): string {
  if (Array.isArray(value)) return listText(value, level, sorted);
  if (isCollection(value)) return mapText(value, level, sorted);
  return typeof value === 'string' ? quoteString(value, level + 1) : String(value ?? null);
}

/** Serializes a KYAML document. Pass `sorted = false` to keep the field order of a Go struct. */
export const toKyaml = (value: Json, sorted = true): string => `---\n${nodeText(value, 0, sorted)}\n`;
