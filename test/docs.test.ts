// Tests that the figures in the manual agree with each other and with the data that they describe, and that its links work.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import {
  readDrills,
  readExams,
  readIncidentCatalog,
  readLabs,
  readPages,
  readSkills,
  readTutorials,
} from '#app/content/labs.ts';
import { loadSession } from './recorded/session.ts';

const root = join(import.meta.dirname, '..');
const readText = (path: string): string => readFileSync(join(root, path), 'utf8');

/** Returns the numbers that replace each `N` of a phrase in a document. Fails if the phrase is missing. */
function findFigures(path: string, phrase: string): number[] {
  const pattern = new RegExp(phrase.replaceAll(/[|()]/g, '\\$&').replaceAll(/\bN\b/g, '([\\d,]+)'));
  const match = pattern.exec(readText(path).replaceAll(/\s+/g, ' '));
  if (!match) throw new Error(`${path} does not contain "${phrase}"`);
  return match.slice(1).map((digits) => Number(digits.replaceAll(',', '')));
}

const readme = 'README.md';
const guide = 'docs/guide.md';
const measurements = 'docs/measurements.md';

it.each([
  ['kubectl and Helm', false],
  ['nodes and containers', true],
])('the number of matching commands for %s is that of the recordings', (subject, isNodeSet) => {
  const directory = join(import.meta.dirname, 'recorded');
  const isInSet = (path: string): boolean => path.startsWith('nodes') === isNodeSet;
  const compared = readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.session') && isInSet(path))
    .flatMap((path) => loadSession(join(directory, path)).steps)
    .filter((step) => step.kind === 'run' && !step.unstable).length;
  const known: Record<string, number[]> = JSON.parse(readText('test/recorded/failing.json'));
  const failing = Object.entries(known).flatMap(([path, numbers]) => (isInSet(path) ? numbers : [])).length;
  expect(findFigures(measurements, `${subject} | N of N |`)).toEqual([compared - failing, compared]);
});

it('the README has the number of labs that docs/measurements.md has', () => {
  expect(findFigures(readme, 'more than N graded labs')).toEqual(findFigures(measurements, 'All (more than N labs)'));
});

it.each([
  [readme, 'more than N graded labs', readLabs()],
  [readme, 'more than N command drills', readDrills()],
  [readme, 'more than N offline documentation pages', readPages()],
  [measurements, 'All (more than N faults)', readIncidentCatalog().faults],
])('%s has a true lower bound in "%s"', (path, phrase, items) => {
  expect(findFigures(path, phrase)[0]).toBeLessThan(items.length);
});

it.each([
  [readme, 'N timed mock exams', readExams()],
  [readme, 'N tutorials', readTutorials()],
  [readme, 'model of N skills', readSkills()],
  [guide, 'The N tasks of `mock-e`', readExams().flatMap(({ id, tasks }) => (id === 'mock-e' ? tasks : []))],
])('%s has the exact number in "%s"', (path, phrase, items) => {
  expect(findFigures(path, phrase)).toEqual([items.length]);
});

it('the README installs the tarball of this version', () => {
  const { version } = JSON.parse(readText('package.json'));
  expect(new Set(readText(readme).match(/cka-lab-[\d.]+tgz/g))).toEqual(new Set([`cka-lab-${version}.tgz`]));
});

it('every link between documents leads to a file and a heading', () => {
  const pages = readdirSync(join(root, 'docs')).flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : []));
  const listAnchors = (path: string): string[] =>
    [...readText(path).matchAll(/^#+ (.*)$/gm)].map(([, title = '']) =>
      title
        .toLowerCase()
        .replaceAll(/[^\w -]/g, '')
        .replaceAll(' ', '-'),
    );
  const broken = [
    readme,
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'labs/README.md',
    'labs/tutorials/README.md',
    'src/practice/families/README.md',
    ...pages,
  ].flatMap((page) =>
    [...readText(page).matchAll(/\]\((?!https:)([^)#\s]*)(?:#([^)]+))?\)/g)].flatMap(([link, file, anchor]) => {
      const target = file ? join(dirname(page), file) : page;
      const isFound = existsSync(join(root, target)) && (!anchor || listAnchors(target).includes(anchor));
      return isFound ? [] : `${page}: ${link}`;
    }),
  );
  expect(broken).toEqual([]);
});
