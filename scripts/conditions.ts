// Implements `npm run conditions -- BASE [VITEST_ARGUMENT...]`: runs `npm test`, or the selected tests, and lists the
// conditions on the lines that have changed since BASE that were never both true and false. It is an aid to review.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { spawnSync } from 'cross-spawn';
import { parsePatch } from 'diff';
import { type ConditionSettings, listConditions } from '../test/setup/conditions.ts';

const [base, ...selection] = process.argv.slice(2);
if (!base || base.startsWith('-')) {
  console.error('Usage: npm run conditions -- BASE [VITEST_ARGUMENT...]');
  process.exit(2);
}

const gitArguments = [
  'diff',
  '--unified=0',
  '--no-prefix',
  '--no-color',
  '--no-ext-diff',
  '--diff-filter=d',
  base,
  '--',
  'src',
];
const diff = spawnSync('git', gitArguments, {
  encoding: 'utf8',
  maxBuffer: 2 ** 30,
  stdio: ['ignore', 'pipe', 'inherit'],
});
if (diff.status !== 0) process.exit(2);

const lines = Object.fromEntries(
  parsePatch(diff.stdout)
    .map(({ newFileName = '', hunks }): [string, number[]] => [
      newFileName,
      hunks.flatMap(({ newStart, newLines }) => Array.from({ length: newLines }, (_, i) => newStart + i)),
    ])
    .filter(([path]) => /(?<!\.d)\.tsx?$/.test(path)),
);
const conditions = Object.entries(lines).flatMap(([path, numbers]) => {
  const text = readFileSync(path, 'utf8');
  return listConditions(path, text, numbers).map(({ id, start, end }) => ({ id, source: text.slice(start, end) }));
});
if (conditions.length === 0) {
  console.log(`No condition in src/ has changed since ${base}.`);
  process.exit(0);
}

const directory = mkdtempSync(join(tmpdir(), 'cka-lab-conditions-'));
const settings: ConditionSettings = { lines, log: join(directory, 'values.txt') };
const env = { ...process.env, TEST_CONDITIONS: join(directory, 'settings.json') };
writeFileSync(settings.log, '');
writeFileSync(env.TEST_CONDITIONS, JSON.stringify(settings));

const hasProject = selection.some((word) => word.startsWith('--project'));
const { status } = spawnSync('vitest', ['run', ...(hasProject ? [] : ['--project', 'test']), ...selection], {
  stdio: 'inherit',
  env,
});
const seen = new Set(readFileSync(settings.log, 'utf8').split('\n'));
rmSync(directory, { recursive: true });

let complete = 0;
for (const { id, source } of conditions) {
  const [value, other] = [true, false].filter((each) => seen.has(`${id} ${each}`));
  if (other !== undefined) complete++;
  else
    console.log(
      `${id}  ${value === undefined ? 'never reached' : `always ${value}`}  ${source.replace(/\s+/g, ' ').slice(0, 100)}`,
    );
}
console.log(`${complete} of ${conditions.length} conditions on the changed lines took both values.`);
process.exitCode = status ?? 1;
