// Tests how a passage of the documentation is found by its ID or by a field.
import { expect, it } from 'vitest';
import type { DocsPage } from '#practice/labs/index.ts';
import { findPassage, findPassageWith, listSections } from '#practice/labs/pages/passages.ts';

const createPage = (id: string, text: string): DocsPage => ({
  id,
  title: id,
  group: 'storage',
  profile: 'plain',
  keywords: [],
  text,
});

const volumes = createPage(
  'volumes',
  'Intro.\n\n## Mount a `subPath`\n\n```bash\n## no heading\n```\n\nUse `subPath`.\n',
);
const claims = createPage('claims', 'A claim has no `subPath`.\n\n## Sizes\n\nIn Gi.\n');

it('splits a page at its headings, but not within a code block', () => {
  expect(listSections(volumes)).toEqual([
    { id: 'overview', heading: undefined, text: 'Intro.' },
    {
      id: 'mount-a-subpath',
      heading: 'Mount a subPath',
      text: '## Mount a `subPath`\n\n```bash\n## no heading\n```\n\nUse `subPath`.',
    },
  ]);
});

it('finds a passage by its ID, with the first term that it has', () => {
  expect(findPassage([claims, volumes], 'volumes#mount-a-subpath', ['sub', 'subPath'])).toEqual({
    page: { id: 'volumes', title: 'volumes' },
    section: { id: 'mount-a-subpath', heading: 'Mount a subPath' },
    term: 'subPath',
  });
  expect(findPassage([claims, volumes], 'volumes#sizes')).toBeUndefined();
  expect(findPassage([claims], 'volumes#overview')).toBeUndefined();
});

it('finds the first passage with a field, in the order of the pages', () => {
  expect(findPassageWith([volumes, claims], 'subPath')?.section.id).toBe('mount-a-subpath');
  expect(findPassageWith([claims, volumes], 'subPath')?.section.id).toBe('overview');
  expect(findPassageWith([claims, volumes], 'claim')).toBeUndefined();
});
