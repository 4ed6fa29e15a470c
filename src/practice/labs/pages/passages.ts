// Finds a passage of the documentation by its ID, or by a field that it has. A passage is the text under one heading.
import { escapeRegExp } from '#lib/strings.ts';
import type { DocsLink } from '../lab.ts';
import { type DocsPage, splitPageParts } from './page.ts';
import type { PassageId } from './references.ts';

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

export const isMemorized = ({ memorize = [] }: DocsPage, sectionId: string): boolean => memorize.includes(sectionId);

export const listSources = ({ sources = [] }: DocsPage, sectionId: string): DocsLink[] =>
  sources.filter(({ passages }) => passages.includes(sectionId));

const hasTerm = ({ text }: PageSection, term: string): boolean =>
  new RegExp(`(?<!\\w)${escapeRegExp(term)}(?!\\w)`).test(text);

const toPassage = (page: DocsPage, section: PageSection, terms: readonly string[]): DocsPassage => ({
  page: { id: page.id, title: page.title },
  section: { id: section.id, heading: section.heading },
  term: terms.find((term) => hasTerm(section, term)),
});

/** Returns undefined if these pages lack the passage. Its term is the first of `terms` that it has. */
export function findPassage(
  pages: readonly DocsPage[],
  id: PassageId | undefined,
  terms: readonly string[] = [],
): DocsPassage | undefined {
  const [pageId, sectionId] = id?.split('#') ?? [];
  const page = pages.find((each) => each.id === pageId);
  const section = page && listSections(page).find((each) => each.id === sectionId);
  return page && section && toPassage(page, section, terms);
}

/** Returns the first passage of these pages that shows a field or a flag. The same word in a sentence does not count. */
export function findPassageWith(pages: readonly DocsPage[], term: string): DocsPassage | undefined {
  const pattern = new RegExp(`(?<!\\w)${escapeRegExp(term)}${term.startsWith('--') ? '(?![\\w-])' : '[:`]'}`);
  return pages.flatMap((page) =>
    listSections(page).flatMap((section) => (pattern.test(section.text) ? toPassage(page, section, [term]) : [])),
  )[0];
}
