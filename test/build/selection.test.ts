// Tests which tests a run selects: the steps of CI must repeat no test, and must cover every test over the rotation.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseCheckOptions } from '../../build/checkOptions.mjs';
import { selectTests } from '../../build/selectTests.mjs';
import { allShares, includesTags, shareOfCommit } from '../../build/tiers.mjs';
import { ciTier, fullTier, quickTier, sampleByName } from '../sampling.ts';

const root = join(import.meta.dirname, '../..');
const parse = (line: string) => parseCheckOptions(line.split(' ').filter(Boolean));

describe('tiers', () => {
  const rotation = ['', '--tiers ci', ...allShares.map((share) => `--tiers full --share ${share}`)];
  const fullTags = [0, 9, 10, 137, 'a lab, values 2'].map((key) => fullTier(key).tags);
  const tagLists = [quickTier.tags, ciTier.tags, ...fullTags, ...fullTags.map((tags) => [...ciTier.tags, ...tags])];

  it.each(tagLists.map((tags) => [tags]))(
    'a test with the tags %j runs once per rotation, and in the proofs',
    (tags) => {
      expect(rotation.filter((line) => includesTags(parse(line).selection, tags))).toHaveLength(1);
      expect(includesTags(parse('--proofs').selection, tags)).toBe(true);
    },
  );

  it('a sample by name refuses a case that does not exist', () => {
    expect(['a', 'b'].map((name) => sampleByName(['a', 'b'], ['a'])(name))).toEqual([ciTier, fullTier('b')]);
    expect(() => sampleByName(['a', 'b'], ['a', 'c'])).toThrow(new Error('No case is named c.'));
  });

  it('consecutive commits select every share', () => {
    expect(new Set(allShares.map((i) => shareOfCommit(1234 + i)))).toEqual(new Set(allShares));
  });

  it('a run by name shows its progress, and counts the tests that it leaves out', ciTier, () => {
    const { stdout } = spawnSync(process.execPath, ['build/check.mjs', 'test/build/tierExamples'], {
      cwd: root,
      encoding: 'utf8',
    });
    expect(stdout.replace(/\d+ s\./, 'N s.').split('\n')).toEqual([
      'Files: 1 of 1. Passed: 2. Time: N s.',
      '3 more tests are in the full tier: npm run proofs -- test/build/tierExamples',
      '2 passed, 0 failed',
      '',
    ]);
  });

  it('Vitest on its own runs only the quick tier', ciTier, () => {
    const { stdout } = spawnSync(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', 'test/build/tierExamples'],
      { cwd: root, encoding: 'utf8', env: { ...process.env, TEST_SELECTS_TIERS: '' } },
    );
    expect(JSON.parse(stdout)).toMatchObject({ numPassedTests: 1, numFailedTests: 0, numTotalTests: 5 });
  });

  it('Vitest runs the tests of the selected tiers only', ciTier, () => {
    const { stdout } = spawnSync(
      process.execPath,
      ['build/check.mjs', '--tiers', 'ci,full', '--share', '3', 'test/build/tierExamples'],
      { cwd: root, encoding: 'utf8' },
    );
    expect(stdout.split('\n').slice(-3)).toEqual([
      'Ran share 3 of 60. To repeat it: npm run proofs -- --tiers full --share 3',
      '3 passed, 0 failed',
      '',
    ]);
  });
});

describe('files', () => {
  const files = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.test\.tsx?$/.test(path))
    .map((path) => `test/${path.replaceAll('\\', '/')}`)
    .sort();
  const select = (line: string): string[] => [...selectTests(files, parse(line)).keys()];

  it('the proofs select every file', () => expect(select('--proofs')).toEqual(files));

  it('a file whose tiers are set by a helper is selected for the later tiers', () => {
    expect(select('--tiers full')).toContain('test/practice/labs/proofs/storage.test.ts');
  });

  it('a goal selects its own tests, and not those of a goal with a longer name', () => {
    const proofs = 'test/practice/families/proofs.test.ts';
    const pattern = selectTests(files, parse('--proofs gen-routing/create-ingress')).get(proofs);
    const names = ['create-ingress', 'create-ingress-class', 'gateway'].map((goal) => `gen-routing/${goal} passes`);
    expect(names.map((name) => pattern?.test(name))).toEqual([true, false, false]);
  });

  it('every file is in exactly one shard', () => {
    const shards = [1, 2, 3].flatMap((index) => select(`--tiers ci,full --shard ${index}/3`));
    expect(shards.sort()).toEqual(select('--tiers ci,full'));
  });

  it('only the first shard runs the static checks', () => {
    expect(['--shard 1/2', '--shard 2/2'].map((line) => parse(`--tiers static ${line}`).hasStaticChecks)).toEqual([
      true,
      false,
    ]);
  });
});

it.each([
  ['--tiers slow', 'Unknown tier "slow". The tiers are static, quick, ci, full.'],
  ['--share 1', '--share needs the full tier.'],
  ['--proofs --share 0', '--share must be from 1 to 60, or "commit".'],
  ['--proofs --share 61', '--share must be from 1 to 60, or "commit".'],
  ['--shard 3/2', '--shard must be I/N, with I from 1 to N.'],
  ['--shard 2', '--shard must be I/N, with I from 1 to N.'],
])('rejects %s', (line, message) => {
  expect(() => parse(line)).toThrow(new Error(message));
});
