// Tests that the cache of starting states gives way on a full disk.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { SaveFile } from '#app/store/saveFile.ts';
import { interceptFileOperations } from './transactions/faultyDisk.ts';

/** Saves progress while writes fail with this code, until the cache has no more than `limit` files. */
function saveWithLimit(code: string, limit: number) {
  const home = mkdtempSync(join(tmpdir(), 'full-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  for (const name of ['prepared', 'progress']) mkdirSync(join(home, name));
  for (const name of ['a'.repeat(64), 'notes.txt']) writeFileSync(join(home, 'prepared', name), '');
  const listCache = () => readdirSync(join(home, 'prepared'));
  const file = new SaveFile(join(home, 'progress'), 'progress');
  const save = () =>
    interceptFileOperations(
      () => file.write(['1']),
      ({ needsSpace }) => {
        if (needsSpace && listCache().length > limit) throw Object.assign(new Error(code), { code, syscall: 'write' });
      },
    );
  return { save, file, listCache };
}

it('empties the cache and saves', () => {
  const { save, file, listCache } = saveWithLimit('ENOSPC', 1);
  save();
  expect([file.read()?.lines, listCache()]).toEqual([['1'], ['notes.txt']]);
});

it('reports a disk that is still full', () => {
  expect(saveWithLimit('ENOSPC', 0).save).toThrow('the disk is full');
});

it('names the file that exceeds a size limit', () => {
  expect(saveWithLimit('EFBIG', 0).save).toThrow(
    /^could not write .*progress.*, because it would exceed a limit on the size/,
  );
});

it('keeps the cache after any other error', () => {
  const { save, listCache } = saveWithLimit('EIO', 1);
  expect(save).toThrow('input/output error');
  expect(listCache()).toHaveLength(2);
});
