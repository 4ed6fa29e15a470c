// A write that is cut, by a full disk or a crash, loses only itself.
import {
  chmodSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { overwriteFile } from '#app/store/atomicWrite.ts';
import { decodeJournal, encodeLine } from '#app/store/attempts/journal.ts';
import { appendState, readStateLines, statesPath } from '#app/store/attempts/states.ts';
import { fillDiskAt } from './transactions/faultyDisk.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'cut-writes-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

it('a journal keeps the events around a line that is cut at any byte', () => {
  const [before, lost, after] = [1, 2, 3].map((at) => ({ type: 'input', name: '-', text: '7 {"type":"ü"}', at }));
  const line = Buffer.from(encodeLine(lost));
  for (let length = 1; length < line.length; length++)
    expect(decodeJournal(encodeLine(before) + line.toString('utf8', 0, length) + encodeLine(after))).toEqual({
      events: [before, after],
      hasGaps: true,
    });
});

const stateOf = (name: string): string[] => ['"shared"', `"${name}"`];

it('a state that does not fit on the disk leaves no trace', () => {
  appendState(directory, stateOf('first'));
  const saved = readFileSync(statesPath(directory));
  expect(fillDiskAt(0, true, () => appendState(directory, stateOf('lost')))?.error).toMatchObject({ code: 'ENOSPC' });
  expect(readFileSync(statesPath(directory))).toEqual(saved);
});

it.each([0, 1])('the other states can be read if a state is cut after %i others', (count) => {
  const save = (name: string) => ({ name, key: appendState(directory, stateOf(name)) ?? -1 });
  const earlier = ['earlier'].slice(0, count).map(save);
  const cut = save('cut');
  truncateSync(statesPath(directory), cut.key + 12);
  for (const { name, key } of [...earlier, save('later')])
    expect(readStateLines(directory, key)).toEqual(stateOf(name));
  expect(() => readStateLines(directory, cut.key)).toThrow();
});

it("a user's file stays whole wherever the disk fills up while it is overwritten", () => {
  const path = join(directory, 'export.json');
  writeFileSync(path, 'old');
  let index = 0;
  for (; fillDiskAt(index, true, () => overwriteFile(path, 'new text')); index++)
    expect([readdirSync(directory), readFileSync(path, 'utf8')]).toEqual([['export.json'], 'old']);
  expect(index).toBeGreaterThan(0);
  expect(readFileSync(path, 'utf8')).toBe('new text');
});

it.skipIf(process.platform === 'win32')('overwriting keeps links and permissions, and writes to a device', () => {
  const path = join(directory, 'file');
  const link = join(directory, 'link');
  writeFileSync(path, 'old');
  chmodSync(path, 0o640);
  symlinkSync(path, link);
  overwriteFile(link, 'new');
  expect([readFileSync(path, 'utf8'), statSync(path).mode & 0o777]).toEqual(['new', 0o640]);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  overwriteFile('/dev/null', 'discarded');
  expect(statSync('/dev/null').isCharacterDevice()).toBe(true);
});
