// Tests that the figures in the README agree with docs/measurements.md, and both with the data that they describe.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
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
import { loadSession } from './recorded/session.mjs';

const readText = (path: string): string => readFileSync(join(import.meta.dirname, '..', path), 'utf8');

/** Returns the numbers that replace each `N` of a phrase in a document. Fails if the phrase is missing. */
function findFigures(path: string, phrase: string): number[] {
  const pattern = new RegExp(phrase.replaceAll(/[|()]/g, '\\$&').replaceAll(/\bN\b/g, '([\\d,]+)'));
  const match = pattern.exec(readText(path).replaceAll(/\s+/g, ' '));
  if (!match) throw new Error(`${path} does not contain "${phrase}"`);
  return match.slice(1).map((digits) => Number(digits.replaceAll(',', '')));
}

const readme = 'README.md';
const measurements = 'docs/measurements.md';

it('the number of matching responses is that of the recordings', () => {
  const directory = join(import.meta.dirname, 'recorded');
  const compared = readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.session'))
    .flatMap((path) => loadSession(join(directory, path)).steps)
    .filter((step) => step.kind === 'run' && !step.unstable).length;
  const failing = Object.values(JSON.parse(readText('test/recorded/failing.json'))).flat().length;
  expect(findFigures(measurements, 'a real cluster | N of N |')).toEqual([compared - failing, compared]);
  expect(findFigures(readme, 'reproduces N of N responses')).toEqual([compared - failing, compared]);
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
  ['N timed mock exams', readExams()],
  ['N tutorials', readTutorials()],
  ['model of N skills', readSkills()],
  ['The N tasks of `mock-e`', readExams().flatMap(({ id, tasks }) => (id === 'mock-e' ? tasks : []))],
])('the README has the exact number in "%s"', (phrase, items) => {
  expect(findFigures(readme, phrase)).toEqual([items.length]);
});
