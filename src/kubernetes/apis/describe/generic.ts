// The fallback describer for kinds without a dedicated one. Prints every field, with its camelCase name split into
// words.
import { byCodePoint, goValue } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { Describer } from './contract.ts';
import type { DescribeWriter } from './describeWriter.ts';
import { writeLabelsAndAnnotations, writeName } from './metadata.ts';

/** Fields that are already printed in the header or are not useful. */
const skipped = new Set([
  'metadata.managedFields',
  'metadata.name',
  'metadata.namespace',
  'metadata.labels',
  'metadata.annotations',
]);
const acronyms = new Set(['API', 'URL', 'UID', 'GUID']);

const isUpper = (text: string): boolean => /^\p{Lu}+$/u.test(text);

/** Splits a camelCase name. The last capital of a run starts the next word, so `podIPs` becomes pod, I and Ps. */
const splitCamelCase = (field: string): string[] =>
  field.match(/\p{Lu}(?=\p{Ll})\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{Ll}+|[^\p{Lu}\p{Ll}]+/gu) ?? [];

function capitalizeWord(word: string): string {
  if (acronyms.has(word.toUpperCase())) return word.toUpperCase();
  return word === word.toLowerCase() ? word.charAt(0).toUpperCase() + word.slice(1) : word;
}

/** Joins an acronym with the word that follows it: `JSONSchema Props`. */
function joinAcronyms(words: readonly string[]): string[] {
  const out: string[] = [];
  for (let i = 0; i < words.length; i++) {
    const word = words[i] as string;
    const next = words[i + 1];
    const keepsCase = word.length >= 2 && isUpper(word) && next !== undefined && /^\p{Lu}/u.test(next);
    out.push(keepsCase ? word + next : word);
    if (keepsCase) i++;
  }
  return out;
}

/**
 * Converts `holderIdentity` to `Holder Identity`. Names that contain characters other than letters and dashes are
 * unchanged.
 */
export function formatFieldLabel(field: string): string {
  if (!/^[\p{L}-]*$/u.test(field)) return field;
  return joinAcronyms(splitCamelCase(field)).map(capitalizeWord).join(' ');
}

function writeItem(out: DescribeWriter, item: Json, path: string, level: number): void {
  if (item !== null && typeof item === 'object' && !Array.isArray(item)) writeContent(out, item, path, level);
  else out.row(level, goValue(item));
}

function writeContent(out: DescribeWriter, content: Json, path: string, level: number): void {
  for (const field of Object.keys(content).sort(byCodePoint)) {
    const value = content[field];
    const here = path ? `${path}.${field}` : field;
    if (skipped.has(here) || value === undefined) continue;
    if (value === null || typeof value !== 'object') {
      out.field(formatFieldLabel(field), goValue(value), level);
      continue;
    }
    out.heading(formatFieldLabel(field), level);
    if (Array.isArray(value)) for (const item of value) writeItem(out, item, here, level + 1);
    else writeContent(out, value, here, level + 1);
  }
}

export const genericDescriber: Omit<Describer, 'resource'> = {
  describe(object, out) {
    writeName(out, object);
    writeLabelsAndAnnotations(out, object);
    writeContent(out, object, '', 0);
  },
};
