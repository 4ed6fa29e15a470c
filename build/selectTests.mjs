// Selects the test files of a run: by tier, by shard, and by the words after `npm test --`, which name test files,
// self-testing data (such as a lab, a drill or a recording) or individual tests.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const read = (path) => readFileSync(join(root, path), 'utf8');
const listPaths = (path) =>
  readdirSync(join(root, path), { recursive: true }).map((name) => `${path}/${name.replaceAll('\\', '/')}`);
const escapeRegExp = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** The files in test/practice/families that test each family and goal. */
const generatedTests = ['families', 'goals', 'proofs'];

/** Yields each item of self-testing data: its path, the file that tests it, and its test name. */
function* listSelfTestingData() {
  for (const path of listPaths('labs')) {
    const [, domain, id] = /^labs\/([^/]+)\/([^/]+)\/lab\.yaml$/.exec(path) ?? [];
    if (id) yield { path: dirname(path), file: `test/practice/labs/proofs/${domain}.test.ts`, test: id };
    const [, fault] = /^labs\/incidents\/faults\/[^/]+\/(.+)\.yaml$/.exec(path) ?? [];
    if (fault) yield { path, file: 'test/practice/labs/incidents/faults.test.ts', test: fault };
    if (path.startsWith('labs/drills/'))
      for (const [, drill] of read(path).matchAll(/^ *- id: (\S+)/gm))
        yield { path: `${path}/${drill}`, file: 'test/practice/labs/drills.test.ts', test: drill };
    const page = /^labs\/pages\/.*\/([^/]+)\.md$/.exec(path)?.[1];
    if (page) yield { path, file: 'test/practice/labs/pages.test.ts', test: `'${page}'` };
  }
  for (const path of listPaths('src/practice/families').filter((path) => path.endsWith('.ts')))
    for (const [, family] of read(path).matchAll(/\bid: '(gen-[a-z-]+)'/g))
      for (const name of generatedTests)
        yield { path: family, file: `test/practice/families/${name}.test.ts`, test: family };
  for (const path of listPaths('test/recorded').filter((path) => path.endsWith('.session')))
    yield { path, file: `${dirname(path)}.test.ts`, test: path.replace('test/recorded/', '') };
}

/** A goal, such as `gen-rbac/audit`, is found by the names of its tests, because its ID may be computed. */
const listGoalTests = (word) =>
  /^gen-[a-z-]+\/[a-z-]+$/.test(word)
    ? generatedTests.map((name) => ({ file: `test/practice/families/${name}.test.ts`, test: `${word} ` }))
    : [];

/** Maps each matching file to a test name pattern, or to undefined if all its tests match. */
function matchWords(words, files) {
  const data = [...listSelfTestingData()];
  const wholeFiles = new Set();
  const testNames = new Map();
  const addTest = (file, test) => testNames.set(file, [...(testNames.get(file) ?? []), escapeRegExp(test)]);
  const unknown = words.filter((typed) => {
    const word = typed.replace(/^\.\/|\/$/g, '');
    const byPath = files.filter((file) => file.includes(word));
    const byData = [...data.filter(({ path }) => path.includes(word)), ...listGoalTests(word)];
    const byContent = byPath.length + byData.length > 0 ? [] : files.filter((file) => read(file).includes(word));
    for (const file of byPath) wholeFiles.add(file);
    for (const { file, test } of byData) addTest(file, test);
    for (const file of byContent) addTest(file, word);
    return byPath.length + byData.length + byContent.length === 0;
  });
  if (unknown.length > 0) throw new Error(`No test matches ${unknown.join(' or ')}.`);
  return new Map([
    ...[...testNames].map(([file, names]) => [file, new RegExp(names.join('|'))]),
    ...[...wholeFiles].map((file) => [file, undefined]),
  ]);
}

/** A file that contains no quick tests declares this in its header. */
const isLongFile = (file) => /^\/\/ @module-tag long$/m.test(read(file));

/** Whether a file can have tests beyond the quick tier: it or a test helper that it imports sets tags. */
function mayHaveTags(file, seen = new Set()) {
  if (seen.has(file) || !file.startsWith('test/')) return false;
  seen.add(file);
  const text = read(file);
  if (/@module-tag|\btags:/.test(text)) return true;
  const imports = text.matchAll(/^(?:import .*|\}) from '(\.[^']+\.tsx?)';$/gm);
  return [...imports].some(([, path]) => mayHaveTags(posix.join(posix.dirname(file), path), seen));
}

/**
 * Maps each file to run to a test name pattern, or to undefined for all its tests. Files without a test in the selected
 * tiers are left out, because loading them takes time.
 */
export function selectTests(files, { words, selection: { quick, ci, shares }, shard }) {
  const matches = words.length > 0 ? matchWords(words, files) : new Map(files.map((file) => [file, undefined]));
  const hasSelectedTier = (file) => (quick && !isLongFile(file)) || ((ci || shares.length > 0) && mayHaveTags(file));
  const selected = [...matches.keys()].filter(hasSelectedTier).sort();
  // Neighboring files tend to be similarly slow, so each shard takes every nth file.
  const own = selected.filter((_, i) => i % shard.count === shard.index - 1);
  return new Map(own.map((file) => [file, matches.get(file)]));
}
