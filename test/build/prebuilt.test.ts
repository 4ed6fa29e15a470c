// Tests which prebuilt data a build generates again, with a stand-in for the generator.
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readBuildRecord, type Reuse, writePrebuiltData } from '../../build/prebuilt.mjs';

const outputs = { profiles: 'profiles/plain.gz', applications: 'profiles/application-a.gz', content: 'labs.json' };
const allParts = Object.keys(outputs);
const program = 'src/simulator.ts';
const lab = 'labs/storage/a/lab.yaml';
const application = 'labs/incidents/applications/a.yaml';
const otherInputs = [
  'src/releases/a.ts',
  'src/cluster/profiles/names.ts',
  'src/practice/labs/a.ts',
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
function build(reuse: Reuse): string[] {
  const [dist, out, id] = [join(root, 'dist'), join(root, 'out'), String(counter++)];
  change(
    'out/prebuild.js',
    `for (const part of process.argv.slice(3))
      require('node:fs').writeFileSync(process.argv[2] + '/' + ${JSON.stringify(outputs)}[part], '${id}');`,
  );
  change('out/built', JSON.stringify(writePrebuiltData({ root, dist, out, programFiles: [program], reuse })));
  rmSync(dist, { recursive: true, force: true });
  renameSync(out, dist);
  return Object.entries(outputs).flatMap(([part, file]) =>
    readFileSync(join(dist, file), 'utf8') === id ? [part] : [],
  );
}

const isStale = () => readBuildRecord(join(root, 'dist'))?.isStale;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'cka-lab-prebuilt-'));
  for (const path of [program, lab, application, ...otherInputs]) change(path);
  expect(build('stale')).toEqual(allParts);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

it.each([
  ['src/app/ui/screen.ts', []],
  [lab, ['content']],
  [application, ['applications', 'content']],
  [program, allParts],
])('after a change to %s, generates %j', (path, parts) => {
  change(path);
  expect([build('current'), isStale()]).toEqual([parts, false]);
});

it('a clean build copies nothing', () => expect(build('none')).toEqual(allParts));

it('the next ordinary build replaces what a fast build kept or derived from it', () => {
  change(program);
  expect([build('stale'), isStale()]).toEqual([[], true]);
  change(application);
  expect([build('stale'), isStale()]).toEqual([['applications', 'content'], true]);
  expect([build('current'), isStale()]).toEqual([allParts, false]);
});
