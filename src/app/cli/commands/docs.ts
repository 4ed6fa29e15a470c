// cka-lab docs: lists, searches or prints the same documentation pages as the app.
import { defaultLanguage } from '#practice/i18n/index.ts';
import type { DocsPage, FoundPage } from '#practice/labs/index.ts';
import { maxPassageLinks } from '#practice/labs/pages/page.ts';
import { isMemorized } from '#practice/labs/pages/passages.ts';
import { pickUnambiguousPage } from '#practice/labs/pages/search.ts';
import { SessionError } from '#practice/session/index.ts';
import { loadTranslations } from '../../content/translations.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage, substituteInvocation } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { formatPageText, listFurtherLinks, listShownSections } from '../../ui/text/docsPage.ts';
import { toTutorialPage } from '../../ui/text/tutorialPage.ts';
import { formatDocsPage, formatOtherMatches, formatPageList, formatSearchResults } from '../text/docsText.ts';
import { toJson } from '../text/json.ts';
import { detectOutputStyle, detectTextStyle, type OutputStyle } from '../text/outputStyle.ts';
import { formatRereadOffer } from '../text/topicText.ts';
import type { AddCommand } from './types.ts';

/** The keywords are called `words` in `--json`, which is a stable interface. */
function toPageFields(page: DocsPage, isClosed: boolean) {
  const { keywords, memorize: _, sources: __, ...fields } = page;
  return { ...fields, text: formatPageText(page, isClosed, loadTranslations(defaultLanguage)), words: keywords };
}

function formatPage(page: DocsPage, name: string | undefined, isClosed: boolean, style: OutputStyle): string {
  const sections = listShownSections(page, isClosed, loadTranslations(defaultLanguage));
  if (name === undefined) return formatDocsPage(page.title, sections, listFurtherLinks(page, sections), style);

  const section = sections.find(({ id }) => id === name);
  if (!section) {
    const names = sections.map(({ id }) => id).join(', ');
    throw new SessionError(`The page ${page.id} has no section ${JSON.stringify(name)}. Its sections are: ${names}.`);
  }

  // The official pages lack the sections to memorize.
  const needsLinks = section.sources.length === 0 && !isMemorized(page, name);
  return formatDocsPage(page.title, [section], needsLinks ? page.docs?.slice(0, maxPassageLinks) : undefined, style);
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
      const session = openSession();
      const { pages, exam, progress, reviews } = session;
      const reader = process.env.CKA_LAB_SHELL ? 'atLab' : 'otherTerminal';
      const isClosed = session.areDocsSectionsClosed(reader);
      const query = words.join(' ');
      const { translations } = detectTextStyle(program.opts().lang);
      const listTutorialPages = (skills?: readonly string[]): DocsPage[] =>
        session.listReadableTutorials(reader, skills).map((tutorial) => toTutorialPage(tutorial, translations));
      const lesson = query.startsWith('tutorial-') ? listTutorialPages().find(({ id }) => id === query) : undefined;
      const found = lesson ? [{ page: lesson, words: [] }] : pages.search(query, isClosed);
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
      if (named && !lesson && section === undefined && !exam.isRunning) progress.recordPageRead(named.page.id);
      if (json) writeOut(toJson(shown.map(({ page }) => toPageFields(page, isClosed))));
      else if (query === '') writeOut(formatPageList([...pages.all(), ...listTutorialPages()], style));
      else if (!selected) printMatches(query, found, style);
      else {
        const others = named || section !== undefined ? '' : formatOtherMatches(found.slice(1));
        writeOut(formatPage(selected.page, section, isClosed, style) + others);
      }

      const topic = json || section !== undefined || named ? undefined : session.findTopic(query);
      const [related] = topic ? listTutorialPages(topic.skills.map(({ id }) => id)) : [];
      if (related) writeOut(formatRereadOffer(related.id));
    });
};
