// Translates the sentences and locations of a chain.
import { printable } from '#lib/formats/printable.ts';
import type { Translations } from '../i18n/index.ts';
import { namespaceFlag, resourceArgument } from './steps.ts';
import type { Cause, Location, Sentence } from './types.ts';

/** If a parameter such as `ports` is `<none>`, the message `KEYWithoutPorts` replaces `KEY` where it exists. */
export function formatSentence({ key, params }: Sentence, words: Translations): string {
  const values = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'object' ? formatSentence(value, words) : value,
  ]);
  const variant = Object.keys(params)
    .filter((name) => params[name] === '<none>')
    .map((name) => `why.${key}Without${name.charAt(0).toUpperCase()}${name.slice(1)}`)
    .find((name) => words.has(name));
  return words.format(variant ?? `why.${key}`, Object.fromEntries(values));
}

function formatSubject(location: Location, words: Translations): string {
  if ('text' in location) return formatSentence(location.text, words);
  return 'host' in location
    ? `${location.host}:${location.path}`
    : `${resourceArgument(location.kind)}/${location.name}${namespaceFlag(location.namespace)}`;
}

/** Names each object once, with all of its fields. */
export function formatWhere(where: readonly Location[], words: Translations): string {
  const or = words.format('why.output.or');
  const subjects = Map.groupBy(where, (location) => formatSubject(location, words));
  const parts = [...subjects].map(([subject, locations]) => {
    const fields = new Set(locations.flatMap((location) => ('field' in location && location.field) || []));
    return fields.size > 0 ? `${subject}, ${[...fields].join(` ${or} `)}` : subject;
  });
  return parts.join(`; ${or} `);
}

/** A sentence can end with a quoted message, which needs a period if another sentence follows. */
export const formatFullSentence = (text: Sentence, words: Translations): string =>
  formatSentence(text, words).replace(/(?<![.?!]["']?)$/, '.');

/** Returns a cause and its place as prose. The place of a corrected command or of a missing `-n` is obvious. */
export function formatCause({ text, where, fix, namespaces }: Cause, words: Translations): string {
  const params = { text: formatFullSentence(text, words), where: formatWhere(where, words) };
  return printable(fix || namespaces ? params.text : words.format('why.hints.cause', params));
}
