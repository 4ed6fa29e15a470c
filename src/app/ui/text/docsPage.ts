// The sections of a documentation page as the app, vim and the command line show them.
import type { Translations } from '#practice/i18n/index.ts';
import type { DocsLink, DocsPage } from '#practice/labs/index.ts';
import { isMemorized, listSections, listSources, type PageSection } from '#practice/labs/pages/passages.ts';
import { breakLink } from './task.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { describeLookup } from './walkthrough.ts';

export interface ShownSection extends PageSection {
  /** The official pages with the same example. */
  sources: readonly DocsLink[];
}

/** A section to memorize gets a note below its heading. If `isClosed`, it has only the note. */
export function listShownSections(page: DocsPage, isClosed: boolean, translations: Translations): ShownSection[] {
  return listSections(page).map((section) => {
    const sources = listSources(page, section.id);
    if (!isMemorized(page, section.id)) return { ...section, sources };

    const [heading, ...body] = section.text.split('\n');
    const text = `${heading}\n\n**${translations.format(isClosed ? 'docs.closedSection' : 'docs.memorize')}**`;
    return isClosed ? { ...section, text, sources: [] } : { ...section, text: [text, ...body].join('\n'), sources };
  });
}

/** Returns the page's own links that no section has shown, or undefined if there are none. */
export function listFurtherLinks({ docs = [] }: DocsPage, sections: readonly ShownSection[]): DocsLink[] | undefined {
  const further = docs.filter(({ url }) => !sections.some(({ sources }) => sources.some((link) => link.url === url)));
  return further.length > 0 ? further : undefined;
}

export const renderSources = ({ sources }: ShownSection, { width, theme, translations }: TextStyle): string[] =>
  sources
    .flatMap((link) => [
      ...wrapText(describeLookup(link, undefined, translations), width),
      ...breakLink(link.url, width),
    ])
    .map((line) => theme.quiet(line));

/** Returns the page as Markdown. */
export const formatPageText = (page: DocsPage, isClosed: boolean, translations: Translations): string =>
  listShownSections(page, isClosed, translations)
    .flatMap(({ text, sources }) => [
      text,
      ...sources.map((link) => `${describeLookup(link, undefined, translations)}\n${link.url}`),
    ])
    .join('\n\n');
