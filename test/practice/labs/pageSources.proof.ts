// Compares the official pages below the passages with those that their tasks cite with a search term.
// @module-tag nightly
import { expect, it } from 'vitest';
import { readLabs, readPages } from '#app/content/labs.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import type { DocsLink } from '#practice/labs/index.ts';
import { maxPassageLinks } from '#practice/labs/pages/page.ts';
import { listSections, listSources } from '#practice/labs/pages/passages.ts';
import { tasksOfShapes } from '../families/seeds.ts';

/** These passages teach the cause of a fault, whereas some of their tasks cite only a page about something else. */
const unrelatedTitles: Readonly<Record<string, readonly string[]>> = {
  'control-plane-settings#find-the-flag': ['Admission Control in Kubernetes'],
  'nodes#repair-a-service': ['Adding Linux worker nodes'],
  'prepare-machines#disable-swap-and-configure-the-kernel': ['Adding Linux worker nodes'],
  'resources#overview': ['Assign Pods to Nodes', 'Taints and Tolerations'],
};

const tasks = [...readLabs(), ...listTaskFamilies().flatMap(({ id }) => tasksOfShapes(id).map(generateTask))].map(
  ({ id, passages = {}, docs = [] }) => ({
    id,
    passages: Object.values<string | undefined>(passages),
    cited: docs.filter(({ search }) => search !== undefined),
  }),
);

const passages = readPages().flatMap((page) =>
  listSections(page).map(({ id }) => ({ id: `${page.id}#${id}`, sources: listSources(page, id) })),
);

const describeLink = ({ title, url, search }: DocsLink): string => `${title} (${url}), found with "${search}"`;

it('a passage has at most two links, and only those that its tasks cite, with their term', () => {
  const uncited = passages.flatMap(({ id, sources }) => {
    const cited = tasks.filter((task) => task.passages.includes(id)).flatMap((task) => task.cited.map(describeLink));
    return sources.map(describeLink).flatMap((link) => (cited.includes(link) ? [] : `${id}: ${link}`));
  });

  expect(uncited).toEqual([]);
  expect(passages.filter(({ sources }) => sources.length > maxPassageLinks)).toEqual([]);
});

it('the passages of a task lead to a page that it cites', () => {
  const lost = tasks.filter((task) => {
    const unrelated = task.passages.flatMap((id = '') => unrelatedTitles[id] ?? []);
    const cited = task.cited.filter(({ title }) => !unrelated.includes(title));
    const shown = passages.flatMap(({ id, sources }) => (task.passages.includes(id) ? sources : []));
    return cited.length > 0 && !cited.some(({ url }) => shown.some((link) => link.url === url));
  });

  expect(lost.map(({ id, cited }) => `${id}: ${cited.map(({ title }) => title)}`)).toEqual([]);
});
