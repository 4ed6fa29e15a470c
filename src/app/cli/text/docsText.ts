// Formats documentation pages for the terminal.
import {
  codeBlockLines,
  type DocsLink,
  type DocsPage,
  type FoundPage,
  firstSentence,
  type PagePart,
  pageGroups,
  splitPageParts,
} from '#practice/labs/index.ts';
import { detectInvocation } from '../../system/invocation.ts';
import { renderCodeLines } from '../../ui/text/code.ts';
import { renderSources, type ShownSection } from '../../ui/text/docsPage.ts';
import { renderMarkdown } from '../../ui/text/markdown.ts';
import { docsLinkLines } from '../../ui/text/task.ts';
import { truncateToWidth } from '../../ui/text/width.ts';
import { maxTextLength } from './labList.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';
import { formatTable } from './table.ts';

/** Formats one row per page: its ID, its title, and the matching line or first sentence. */
function formatPageRows(
  found: readonly Omit<FoundPage, 'words'>[],
  all: readonly DocsPage[],
  { theme, width }: OutputStyle,
): string {
  const id = maxTextLength(all.map((page) => page.id)) + 4;
  const title = maxTextLength(all.map((page) => page.title)) + 2;
  const rest = width - id - title - 2;
  const rows = found.map(({ page, line }) => {
    const about = rest < 20 ? [] : [truncateToWidth(line ?? firstSentence(page), rest)];
    return [`  ${theme.strong(page.id.padEnd(id - 3))}`, page.title.padEnd(title - 1), ...about];
  });
  return formatTable(rows);
}

export const formatPageList = (pages: readonly DocsPage[], style: OutputStyle): string =>
  Object.entries({ ...pageGroups, tutorials: 'Tutorials' })
    .flatMap(([group, title]) => {
      const own = pages.filter((page) => page.group === group).map((page) => ({ page }));
      const aligned = pages.filter((page) => (page.group === 'tutorials') === (group === 'tutorials'));
      return own.length === 0 ? [] : [`${style.theme.title(title)}\n${formatPageRows(own, aligned, style)}`];
    })
    .join('\n');

export const formatSearchResults = (found: readonly FoundPage[], style: OutputStyle): string =>
  formatPageRows(
    found,
    found.map(({ page }) => page),
    style,
  );

/** Formats the list of other matching pages, printed below a page. */
export const formatOtherMatches = (others: readonly FoundPage[]): string =>
  others.length === 0 ? '' : `\nOther matching pages: ${others.map(({ page }) => page.id).join(', ')}\n`;

/** Fenced code blocks are printed verbatim so that they can be copied. */
export function formatDocsPage(
  title: string,
  sections: readonly ShownSection[],
  links: readonly DocsLink[] | undefined,
  { theme, width }: OutputStyle,
): string {
  const style = inEnglish({ theme, width });
  const renderPart = (part: PagePart): readonly string[] =>
    part.fence === undefined
      ? renderMarkdown(part.text, width, theme)
      : renderCodeLines(codeBlockLines(part), width, theme, part.fence === 'diff' ? 'text' : 'shell');

  const blocks = sections
    .flatMap((section) => [...splitPageParts(section).map(renderPart), renderSources(section, style)])
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'));
  return `${[[theme.title(title), ...blocks].join('\n\n'), ...docsLinkLines(links, style)].join('\n')}\n`;
}

/** Formats the related documentation, printed after a score or a solution. */
export function formatRelatedPages(pages: readonly DocsPage[], { theme }: OutputStyle): string {
  if (pages.length === 0) return '';
  const id = maxTextLength(pages.map((page) => page.id));
  return `\nRelated documentation:\n${pages.map((page) => `  ${theme.strong(`${detectInvocation()} docs ${page.id}`)}${' '.repeat(id - page.id.length)}  ${page.title}\n`).join('')}`;
}
