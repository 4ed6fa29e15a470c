// cka-lab docs: lists, searches or prints the same documentation pages as the app.
import type { DocsPage, FoundPage } from '#practice/labs/index.ts';
import { listSections } from '#practice/labs/pages/passages.ts';
import { pickUnambiguousPage } from '#practice/labs/pages/search.ts';
import { SessionError } from '#practice/session/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage, substituteInvocation } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { formatDocsPage, formatOtherMatches, formatPageList, formatSearchResults } from '../text/docsText.ts';
import { toJson } from '../text/json.ts';
import { detectOutputStyle, type OutputStyle } from '../text/outputStyle.ts';
import type { AddCommand } from './types.ts';

/** The keywords are called `words` in `--json`, which is a stable interface. */
const pageFields = ({ page: { keywords, ...fields } }: FoundPage) => ({ ...fields, words: keywords });

function selectSection(page: DocsPage, name: string): DocsPage {
  const sections = listSections(page);
  const section = sections.find(({ id }) => id === name);
  if (section) return { ...page, text: section.text };

  const names = sections.map(({ id }) => id).join(', ');
  throw new SessionError(`The page ${page.id} has no section ${JSON.stringify(name)}. Its sections are: ${names}.`);
}

function printMatches(query: string, found: readonly FoundPage[], style: OutputStyle): void {
  if (found.length > 0) {
    writeOut(
      `${formatSearchResults(found, style)}\n${substituteInvocation('Run `cka-lab docs PAGE` to read a page.')}\n`,
    );
    return;
  }
  writeOut(formatUserMessage(`No page matches "${query}". Run \`cka-lab docs\` to list all pages.\n`));
  process.exitCode = 1;
}

export const docs: AddCommand = (program) => {
  program
    .command('docs')
    .description('list, search, or read the documentation')
    .argument('[words...]', 'a page ID or search terms')
    .option('--json', 'print the matching pages as JSON, best match first')
    .option('--section <name>', 'print only this section of the page')
    .action((words: string[], { json, section }: { json?: boolean; section?: string }) => {
      const { pages, exam, progress, reviews } = openSession();
      const query = words.join(' ');
      const found = pages.search(query);
      const style = detectOutputStyle();
      const named = found.find(({ page }) => page.id === query);
      const selected = named ?? pickUnambiguousPage(found);
      if (section !== undefined && (json || query === '' || !selected))
        throw new SessionError('--section needs the ID of one page, and cannot be used with --json.');

      const listed = named ? [named] : found;
      const chosen = query !== '' && selected ? [selected] : [];
      const shown = json ? listed : chosen;
      exam.recordPages(shown.map(({ page }) => page.id));
      reviews.recordDocsVisit();
      if (named && section === undefined && !exam.isRunning) progress.recordPageRead(named.page.id);
      if (json) writeOut(toJson(shown.map(pageFields)));
      else if (query === '') writeOut(formatPageList(pages.all(), style));
      else if (!selected) printMatches(query, found, style);
      else if (section !== undefined) writeOut(formatDocsPage(selectSection(selected.page, section), style));
      else writeOut(formatDocsPage(selected.page, style) + (named ? '' : formatOtherMatches(found.slice(1))));
    });
};
