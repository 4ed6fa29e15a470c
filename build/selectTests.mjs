// Resolves the arguments after `npm test --` to test files, self-testing data (a lab, a drill or a recording), or
// individual tests.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const read = (path) => readFileSync(join(root, path), 'utf8');
const below = (path) =>
  readdirSync(join(root, path), { recursive: true }).map((name) => `${path}/${name.replaceAll('\\', '/')}`);
const exactly = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** Yields each item of self-testing data: its path, the file that tests it, and its test name. */
function* proving() {
  for (const path of below('labs')) {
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
  for (const path of below('test/recorded').filter((path) => path.endsWith('.session')))
    yield { path, file: `${dirname(path)}.test.ts`, test: path.replace('test/recorded/', '') };
}

/**
 * Returns the matching files among `files`, each with a test name pattern unless all its tests are selected, and the
 * arguments that match no test.
 */
export function named(words, files) {
  const data = [...proving()];
  const whole = new Set();
  const single = new Map();
  const add = (file, test) => single.set(file, [...(single.get(file) ?? []), exactly(test)]);
  const unknown = words.filter((typed) => {
    const word = typed.replace(/^\.\/|\/$/g, '');
    const called = files.filter((file) => file.includes(word));
    const proved = data.filter(({ path }) => path.includes(word));
    const saying = called.length + proved.length > 0 ? [] : files.filter((file) => read(file).includes(word));
    for (const file of called) whole.add(file);
    for (const { file, test } of proved) add(file, test);
    for (const file of saying) add(file, word);
    return called.length + proved.length + saying.length === 0;
  });
  const tests = [...whole]
    .map((file) => ({ file }))
    .concat(
      [...single]
        .filter(([file]) => !whole.has(file))
        .map(([file, names]) => ({ file, pattern: new RegExp(names.join('|')) })),
    );
  return { tests, unknown };
}
