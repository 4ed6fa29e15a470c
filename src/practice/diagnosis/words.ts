// Splits values and commands into words, and recognizes a misspelled one.
import { editDistance } from '#lib/formats/editDistance.ts';

const wordPattern = /\w[\w-]*/g;

/** Includes the keys of a map. */
export function splitWords(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(splitWords);
  if (typeof value === 'object' && value !== null) return splitWords(Object.entries(value));
  return String(value ?? '').match(wordPattern) ?? [];
}

export const replaceWord = (text: string, from: string, to: string): string =>
  text.replace(wordPattern, (word) => (word === from ? to : word));

export const escapePattern = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** A regular expression for a value that is not a part of a longer name, path or number. */
export const asWholeValue = (text: string): string => `(?<![\\w./-])${escapePattern(text)}(?![\\w/-]|\\.\\w)`;

export const hasValue = (text: string, value: string): boolean =>
  value !== '' && value.length < 500 && new RegExp(asWholeValue(value)).test(text);

const sortLetters = (word: string): string => [...word].sort().join('');

/** One wrong letter or two swapped ones, or two wrong letters in a long word. */
export function isNearSpelling(word: string, other: string): boolean {
  if (word === other || word.length < 3 || word.length > 80 || Math.abs(word.length - other.length) > 2) return false;
  const distance = editDistance(word.toLowerCase(), other.toLowerCase());
  return distance <= 1 || (distance === 2 && (word.length > 7 || sortLetters(word) === sortLetters(other)));
}
