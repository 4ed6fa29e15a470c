// Keeps the glossary complete for the first ten tutorials, and tests that a search finds its definitions.
import { expect, it } from 'vitest';
import { readPages, readTutorials } from '#app/content/labs.ts';
import { builtInResources } from '#kubernetes/apis/resources.ts';
import { searchPages, type Tutorial } from '#practice/labs/index.ts';
import { listSections } from '#practice/labs/pages/passages.ts';

const pages = readPages();
const tutorials = readTutorials();
const firstTen = tutorials.slice(0, 10);
const terms = tutorials.flatMap((tutorial) => tutorial.terms ?? []);

const readText = ({ steps }: Tutorial): string =>
  steps
    .map(({ text, explanation }) => `${text} ${explanation}`)
    .join(' ')
    .replace(/\s+/g, ' ');

it('has one section for each term that a tutorial declares, in alphabetical order', () => {
  const sections = listSections(pages.find(({ id }) => id === 'glossary')!);
  const headings = sections.flatMap(({ heading }) => heading?.replace(/ \(.*/, '') ?? []);
  expect(headings).toEqual(terms.toSorted((a, b) => a.localeCompare(b, 'en')));
});

it.each(firstTen)('$id uses the terms that it declares, and names no API kind that lacks one', (tutorial) => {
  const text = readText(tutorial);
  const kinds = builtInResources.map(({ kind }) => kind).filter((kind) => new RegExp(`\\b${kind}(e?s)?\\b`).test(text));

  expect(tutorial.terms?.filter((term) => !text.toLowerCase().includes(term.toLowerCase()))).toEqual([]);
  expect(kinds.filter((kind) => !terms.includes(kind.replace(/^Endpoints$/, 'Endpoint')))).toEqual([]);
});

const findFirst = (query: string): string => {
  const [first] = searchPages(pages, query);
  return [first?.page.id, first?.passage?.section.id].filter(Boolean).join('#');
};

it.each([
  ['namespace', 'glossary#namespace'],
  ['Namespaces', 'glossary#namespace'],
  ['what is a namespace', 'glossary#namespace'],
  ['What is a namespace?', 'glossary#namespace'],
  ['네임스페이스', 'glossary#namespace'],
  ['네임스페이스란 무엇인가요', 'glossary#namespace'],
  ['glossary', 'glossary'],
  ['용어집', 'glossary'],
  ['taint', 'taints'],
  ['what is a taint', 'glossary#taint'],
  ['what is a pvc', 'glossary#persistentvolumeclaim-pvc'],
  ['what are storage classes', 'glossary#storageclass'],
])('a search for "%s" finds %s first', (query, found) => {
  expect(findFirst(query)).toBe(found);
});

it('answers the question for every term', () => {
  expect(terms.filter((term) => !findFirst(`what is ${term}`).startsWith('glossary#'))).toEqual([]);
});
