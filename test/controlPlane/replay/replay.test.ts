// Tests the results of the replay and its command line. The replay itself needs a real cluster, and is not part of CI.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { listReplayItems } from './items.ts';
import { parseReplayOptions } from './options.ts';
import { ReplayProgress, readResults, resultsFile } from './results.ts';

const results = readResults(resultsFile);

// An item without a line counts as not run.
it(`every line in ${resultsFile} is about a lab, a goal or a fault`, () => {
  const ids = listReplayItems().map(({ id }) => id);
  expect([...results.keys()].filter((id) => !ids.includes(id))).toEqual([]);
});

it('every item that is not the same has a reason', () => {
  expect([...results].filter(([, { verdict, reason }]) => verdict !== 'same' && !reason)).toEqual([]);
});

it('the measurements have the counts of the results', () => {
  const kindOf = (id: string): string => (id.startsWith('fault/') ? 'Faults' : id.includes('/') ? 'Goals' : 'Labs');
  const rows = ['Labs', 'Goals', 'Faults'].map((kind) => {
    const own = [...results].filter(([id]) => kindOf(id) === kind);
    return `| ${kind} | ${['same', 'different'].map((name) => own.filter(([, { verdict }]) => verdict === name).length).join(' | ')} |`;
  });
  const lines = readFileSync('docs/measurements.md', 'utf8').split(/\r?\n/);
  expect(lines.filter((line) => /^\| (Labs|Goals|Faults) \| \d+ \|/.test(line))).toEqual(rows);
});

it.each([
  ['--node-command on --destroy-cluster', '--kubeconfig and --node-command are required.'],
  ['--kubeconfig config --destroy-cluster', '--kubeconfig and --node-command are required.'],
  [
    '--kubeconfig config --node-command on',
    'The replay deletes objects and breaks nodes. Confirm this with --destroy-cluster.',
  ],
  ['--kubeconfig config --node-command on --destroy-cluster --jobs 0', '--jobs must be a positive integer.'],
])('refuses %s', (line, message) => {
  expect(() => parseReplayOptions(line.split(' '))).toThrow(new Error(message));
});

it('two runs share the items, and a later one resumes', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'replay-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'results.txt');
  writeFileSync(file, 'b not run: needs metrics-server\n');
  const open = (): ReplayProgress => new ReplayProgress(directory, file);
  const first = open();
  const second = open();
  expect([first.claim('fault/a'), second.claim('fault/a'), second.claim('c')]).toEqual([true, false, true]);
  await second.finish('c', { verdict: 'different', reason: '`ls` exits with 2: no file' }, '');
  await first.finish('fault/a', { verdict: 'same' }, '');
  expect(open().claim('c')).toBe(false);
  expect([...readResults(file)]).toEqual([
    ['b', { verdict: 'not run', reason: 'needs metrics-server' }],
    ['c', { verdict: 'different', reason: '`ls` exits with 2: no file' }],
    ['fault/a', { verdict: 'same' }],
  ]);
});
