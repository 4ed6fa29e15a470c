// Parses TOML for containerd's configuration, with the error messages of its TOML library.
import { isTomlTable, parseToml as parse, type TomlErrorMessages, type TomlTable } from '#lib/formats/toml.ts';
import { mapValues } from '#lib/json.ts';

export { TomlError, type TomlTable } from '#lib/formats/toml.ts';

/** Formats an unexpected character as Go does: `U+006F 'o'`. */
const formatCodePoint = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}${character < ' ' ? '' : ` '${character}'`}`;

const errorMessages: TomlErrorMessages = {
  line: (found) => `expected newline but got ${formatCodePoint(found)}`,
  end: (found, character) => `expected character ${character}${found ? '' : ' but the document ended here'}`,
  noKey: () => 'expected key but found none',
  key: (found) => `invalid character at start of key: ${found}`,
  noValue: () => 'expected value, not eof',
  value: (_, word) => (/^[tf]/.test(word) ? `expected '${word.startsWith('t')}'` : 'incomplete number'),
  lineInText: (_, quote) => `${quote === '"' ? 'basic' : 'literal'} strings cannot have new lines`,
  text: (_, quote) => (quote === '"' ? 'basic string not terminated by "' : 'unterminated literal string'),
  list: () => 'array is incomplete',
  comma: () => 'array elements must be separated by commas',
  twice: (_, key) => `key ${key} is already defined`,
  noTable: (_, key) => `key ${key} should be a table, not a value`,
};

const words = mapValues(
  errorMessages,
  (format) => (found: string, about: string) => `toml: ${format(found, about)}`,
) as TomlErrorMessages;

export const parseToml = (text: string): TomlTable => parse(text, { words, whole: Number });

export const getTomlValue = (table: unknown, ...path: readonly string[]): unknown =>
  path.reduce<unknown>((inner, name) => (isTomlTable(inner) ? inner[name] : undefined), table);
