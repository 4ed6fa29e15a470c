// The explanation that follows a lab's solution.
import type { DocsLink, Lab } from './lab.ts';

/** Returns one sentence for each page. */
function describeLookups(docs: readonly DocsLink[]): string[] {
  const links = docs.filter(({ search, section }) => search !== undefined && section !== undefined);
  return links.flatMap(({ title, url, search }, i) => {
    const onPage = links.filter((link) => link.url === url);
    if (links.findIndex((link) => link.url === url) < i) return [];
    const site = /^https?:\/\/([^/]+)/.exec(url)?.[1] ?? 'kubernetes.io';
    const sections = onPage.map(({ section }) => `"${section}"`).join(' or ');
    return [`To find an example on ${site}, search for "${search}", open "${title}", and go to ${sections}.`];
  });
}

const splitSentences = (text: string): string[] => text.trim().split(/(?<=[.?]) (?=[A-Z`])/);

/** If the hints had every sentence, the reasons of the checks take their place. */
function omitHints({ explanation, checks }: Lab, hints: readonly string[]): string {
  const known = new Set(hints.flatMap(splitSentences));
  const omitKnown = (paragraphs: readonly string[]): string[] =>
    paragraphs
      .map((text) =>
        splitSentences(text)
          .filter((sentence) => !known.has(sentence))
          .join(' '),
      )
      .filter(Boolean);
  const paragraphs = explanation.split('\n\n');
  if (!paragraphs.flatMap(splitSentences).some((sentence) => known.has(sentence))) return explanation;
  const rest = omitKnown(paragraphs);
  const reasons = omitKnown([...new Set(checks.flatMap(({ why }) => why ?? []))]);
  return `${rest.length > 0 ? rest.join('\n\n') : reasons.join(' ')}\n`;
}

/**
 * Returns the lab's explanation in Markdown, followed by where the official documentation has an example. It leaves out
 * what the user has already read in `shownHints`.
 */
export function explainLab(lab: Lab, shownHints: readonly string[] = []): string {
  const explanation = omitHints(lab, shownHints);
  const lookups = describeLookups(lab.docs ?? []);
  return lookups.length === 0 ? explanation : `${[explanation.trimEnd(), ...lookups].join('\n\n')}\n`;
}
