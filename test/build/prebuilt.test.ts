// Tests which prebuilt data a build generates again, with a stand-in for the generator.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Reuse, readBuildRecord, writePrebuiltData } from '../../build/prebuilt.mjs';

const outputs = { profiles: 'profiles/plain.br', applications: 'profiles/application-a.br', content: 'labs.json' };
const allParts = Object.keys(outputs);
const program = 'src/simulator.ts';
const lab = 'labs/storage/a/lab.yaml';
const application = 'labs/incidents/applications/a.yaml';
const otherInputs = [
  'src/releases/a.ts',
  'src/cluster/profiles/names.ts',
  'src/practice/labs/a.ts',
  'src/practice/families/a.ts',
  'src/app/content/a.ts',
  'locales/en.yaml',
];

let root: string;
let counter = 0;

function change(path: string, text = String(counter++)): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

/** Returns the parts that were generated, as opposed to copied. */
async function build(reuse: Reuse, hasAllClusters = true): Promise<string[]> {
  const dist = join(root, 'dist');
  const out = join(root, 'out');
  const id = String(counter++);
  const generate = async (parts: string[]): Promise<void> => {
    for (const [part, file] of Object.entries(outputs))
      if (parts.includes(part) && !existsSync(join(out, file))) writeFileSync(join(out, file), id);
  };
  mkdirSync(out);
  change(
    'out/built',
    JSON.stringify(
      await writePrebuiltData({ root, dist, out, reuse, hasAllClusters, programFiles: [program], generate }),
    ),
  );
  rmSync(dist, { recursive: true, force: true });
  renameSync(out, dist);
  return Object.entries(outputs).flatMap(([part, file]) =>
    existsSync(join(dist, file)) && readFileSync(join(dist, file), 'utf8') === id ? [part] : [],
  );
}

const isStale = () => readBuildRecord(join(root, 'dist'))?.isStale;

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'cka-lab-prebuilt-'));
  for (const path of [program, lab, application, ...otherInputs]) change(path);
  expect(await build('stale')).toEqual(allParts);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

it.each([
  ['src/app/ui/screen.ts', []],
  [lab, ['content']],
  ['labs/.DS_Store', []],
  [`${application}~`, []],
  ['labs/storage/a/files/.env', ['content']],
  [application, ['applications', 'content']],
  [program, allParts],
])('after a change to %s, generates %j', async (path, parts) => {
  change(path);
  expect([await build('current'), isStale()]).toEqual([parts, false]);
});

it('a clean build copies nothing', async () => expect(await build('none')).toEqual(allParts));

it('an ordinary build creates no cluster, and keeps those that were created on first use', async () => {
  expect(await build('none', false)).toEqual(['content']);
  change(`dist/${outputs.profiles}`);
  expect(await build('current', false)).toEqual([]);
  expect(await build('current')).toEqual(['applications']);
});

it('the next ordinary build replaces what a fast build kept or derived from it', async () => {
  change(program);
  expect([await build('stale'), isStale()]).toEqual([[], true]);
  change(application);
  expect([await build('stale'), isStale()]).toEqual([['applications', 'content'], true]);
  expect([await build('current'), isStale()]).toEqual([allParts, false]);
});
