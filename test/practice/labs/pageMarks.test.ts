// Compares the sections that pages mark for memorizing with their list, and tests the marks of a page's front matter.
import { expect, it } from 'vitest';
import { readPages } from '#app/content/labs.ts';
import { type DocsPage, loadPage, searchPages } from '#practice/labs/index.ts';
import { isMemorized, listSections, type PageSection } from '#practice/labs/pages/passages.ts';

const listSection = 'what-to-memorize';

const nameSections = (isNamed: (page: DocsPage, section: PageSection) => boolean): string[] =>
  readPages()
    .flatMap((page) =>
      listSections(page)
        .filter((section) => section.id !== listSection && isNamed(page, section))
        .map(({ heading = 'Overview' }) => `${page.title}: ${heading}`),
    )
    .sort();

const readTable = (table: string): string[] =>
  [...table.matchAll(/^\| (.+) \| (.+) \|$/gm)]
    .slice(1)
    .flatMap(([, title, headings = '']) => headings.split('; ').map((heading) => `${title}: ${heading}`))
    .sort();

it('"What to memorize" is closed, and names the other closed sections and those to memorize in part', () => {
  const page = readPages().find(({ id }) => id === 'exam-technique') ?? expect.unreachable();
  const { text } = listSections(page).find(({ id }) => id === listSection) ?? expect.unreachable();
  const tables = text.split('\n\n').filter((block) => block.startsWith('|'));

  expect(isMemorized(page, listSection)).toBe(true);
  expect(tables.map(readTable)).toEqual([
    nameSections((each, { id }) => isMemorized(each, id)),
    nameSections((_, section) => /\n\nMemorize .*$/.test(section.text)),
  ]);
});

const load = (front: string): DocsPage =>
  loadPage(
    'labs/pages/storage/disks.md',
    `---\ntitle: Disks\n${front}\n---\nIntro.\n\n## Repair\n\nRun \`fsck\` or \`wipefs\`.\n\n## Tips\n\nWait for \`fsck\`.\n`,
  );

it('rejects a mark that names no section', () => {
  expect(() => load('memorize: [repair, overview]')).toThrow(
    'labs/pages/storage/disks.md:3:20: the page has no heading with the ID "overview"',
  );
  expect(() => load('memorize: [repairs]')).toThrow('the page has no heading with the ID "repairs"');
  expect(() => load('sources: [{title: A, url: b, search: c, passages: [overview, tip]}]')).toThrow(
    /^[^\n]*: the page has no section "tip"$/,
  );
});

it('finds the text of a closed section, but takes no excerpt from it', () => {
  const search = (query: string, isClosed: boolean) =>
    searchPages([load('memorize: [repair]')], query, isClosed).map(({ line, passage }) => [line, passage?.section.id]);

  expect(search('wipefs', false)).toEqual([['Run fsck or wipefs.', undefined]]);
  expect(search('wipefs', true)).toEqual([['', 'repair']]);
  expect(search('fsck', true)).toEqual([['Wait for fsck.', undefined]]);
});
