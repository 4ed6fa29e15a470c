// Tests how a passage of the documentation is chosen for a field.
import { expect, it } from 'vitest';
import type { DocsPage } from '#practice/labs/index.ts';
import { findPassage, listSections } from '#practice/labs/pages/passages.ts';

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

it("prefers the task's own pages, and finds nothing for an unknown field", () => {
  const find = (name: string) => findPassage([claims, volumes], [volumes], { names: [name], values: [], context: '' });

  expect(find('subPath')).toEqual({
    page: { id: 'volumes', title: 'volumes' },
    section: { id: 'mount-a-subpath', heading: 'Mount a subPath' },
    term: 'subPath',
  });
  expect(find('other')).toBeUndefined();
});
