// Translates the sentences and locations of a chain.
import type { Translations } from '../i18n/index.ts';
import { namespaceFlag, resourceArgument } from './steps.ts';
import type { Location, Sentence } from './types.ts';

export function formatSentence({ key, params }: Sentence, words: Translations): string {
  const values = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'object' ? formatSentence(value, words) : value,
  ]);
  return words.format(`why.${key}`, Object.fromEntries(values));
}

function formatLocation(location: Location, words: Translations): string {
  if ('text' in location) return formatSentence(location.text, words);
  const subject =
    'host' in location
      ? `${location.host}:${location.path}`
      : `${resourceArgument(location.kind)}/${location.name}${namespaceFlag(location.namespace)}`;
  return location.field ? `${subject}, ${location.field}` : subject;
}

export const formatWhere = (where: readonly Location[], words: Translations): string =>
  where.map((location) => formatLocation(location, words)).join(`; ${words.format('why.output.or')} `);
