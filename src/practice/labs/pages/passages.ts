// Finds the passage of the documentation that explains a field or a flag. A passage is the text under one heading.
import { escapeRegExp } from '#lib/strings.ts';
import { type DocsPage, splitPageParts } from './page.ts';

export interface PageSection {
  id: string;
  /** Undefined for the text before the first heading. */
  heading: string | undefined;
  /** Markdown, with the heading. */
  text: string;
}

/** Plain JSON. */
export interface DocsPassage {
  page: Pick<DocsPage, 'id' | 'title'>;
  section: Omit<PageSection, 'text'>;
  /** The field or flag to look for, if the passage has it. */
  term: string | undefined;
}

export interface PassageQuery {
  /** The fields and flags that the passage is to explain, the most specific first. */
  names: readonly string[];
  /** Their values, and the commands that set them. These select a passage, but are never displayed. */
  values: readonly string[];
  /** Prose about the requirement. */
  context: string;
}

const toSectionId = (heading: string): string => (heading.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-');

const sectionsOfPages = new WeakMap<DocsPage, PageSection[]>();

export function listSections(page: DocsPage): PageSection[] {
  const known = sectionsOfPages.get(page);
  if (known) return known;

  const pieces = splitPageParts(page).flatMap(({ fence, text }) =>
    fence === undefined ? text.split(/^(?=## )/m) : `\`\`\`${fence}\n${text}\`\`\``,
  );
  const sections: PageSection[] = [];
  for (const piece of pieces) {
    const heading = /^## (.+)/.exec(piece)?.[1]?.replaceAll('`', '');
    const last = sections.at(-1);
    if (last && heading === undefined) last.text += `\n\n${piece.trim()}`;
    else sections.push({ id: toSectionId(heading ?? 'overview'), heading, text: piece.trim() });
  }

  sectionsOfPages.set(page, sections);
  return sections;
}

const toPattern = (term: string): RegExp => new RegExp(`(?<!\\w)${escapeRegExp(term)}(?!\\w)`);

interface Candidate {
  page: DocsPage;
  section: PageSection;
  score: number;
}

const weights = { name: 4, value: 2, context: 0.35, relatedPage: 3, mainPage: 3.5 };

const maxTermLength = 80;

/** A term that few passages have says more about them. */
function addScores(candidates: readonly Candidate[], pattern: RegExp, weight: number): void {
  const matches = candidates.filter(({ section }) => pattern.test(section.text));
  for (const match of matches) match.score += weight * Math.log(candidates.length / matches.length);
}

function scoreSections(candidates: readonly Candidate[], { names, values, context }: PassageQuery): void {
  const select = (terms: readonly string[]): string[] =>
    [...new Set(terms)].filter((term) => /[a-z]/i.test(term) && term.length < maxTermLength);
  const stems = context.toLowerCase().match(/\b[a-z]{4,7}/g) ?? [];

  for (const [i, name] of select(names).entries()) addScores(candidates, toPattern(name), weights.name / (i + 1));
  const distinct = select(values);
  for (const value of distinct) addScores(candidates, toPattern(value), weights.value / Math.sqrt(distinct.length));
  for (const stem of new Set(stems)) addScores(candidates, new RegExp(`\\b${stem}`, 'i'), weights.context);
}

/** `related` are the pages of the task, its main one first. A passage of another page must have the field or the flag. */
export function findPassage(
  pages: readonly DocsPage[],
  related: readonly DocsPage[],
  query: PassageQuery,
): DocsPassage | undefined {
  const candidates = pages.flatMap((page) => listSections(page).map((section) => ({ page, section, score: 0 })));
  scoreSections(candidates, query);

  const rankOf = ({ page, score }: Candidate): number => {
    if (page === related[0]) return score * weights.mainPage;
    return related.includes(page) ? score * weights.relatedPage : score;
  };
  const findTerm = ({ text }: PageSection): string | undefined =>
    query.names.slice(0, 2).find((name) => toPattern(name).test(text));
  const isRelevant = ({ page, section }: Candidate): boolean =>
    related.includes(page) || findTerm(section) !== undefined;

  const [best] = candidates.filter(isRelevant).sort((a, b) => rankOf(b) - rankOf(a));
  if (!best?.score) return undefined;

  const { page, section } = best;
  return {
    page: { id: page.id, title: page.title },
    section: { id: section.id, heading: section.heading },
    term: findTerm(section),
  };
}
