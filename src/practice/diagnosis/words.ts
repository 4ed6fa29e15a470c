// Splits values and commands into words.
import { escapeRegExp } from '#lib/strings.ts';

const wordPattern = /\w[\w-]*/g;

/** Includes the keys of a map. */
export function splitWords(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(splitWords);
  if (typeof value === 'object' && value !== null) return splitWords(Object.entries(value));
  return String(value ?? '').match(wordPattern) ?? [];
}

export const replaceWord = (text: string, from: string, to: string): string =>
  text.replace(wordPattern, (word) => (word === from ? to : word));

/** A regular expression for a value that is not a part of a longer name, path or number. */
export const asWholeValue = (text: string): string => `(?<![\\w./-])${escapeRegExp(text)}(?![\\w/-]|\\.\\w)`;

export const hasValue = (text: string, value: string): boolean =>
  value !== '' && value.length < 500 && new RegExp(asWholeValue(value)).test(text);
