// Tests when a file in the working directory counts as written.
import { mkdtempSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readWorkFile } from '#app/session/workDirectory.ts';

/** Returns a directory into which an answer from yesterday has just been moved. */
function moveOldAnswer() {
  const directory = mkdtempSync(join(tmpdir(), 'work-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const now = statSync(directory).mtimeMs;
  const yesterday = new Date(now - 86_400_000);
  writeFileSync(join(directory, 'right.txt'), 'right');
  utimesSync(join(directory, 'right.txt'), yesterday, yesterday);
  renameSync(join(directory, 'right.txt'), join(directory, 'answer.txt'));
  return { directory, yesterday, anHourAgo: now - 3_600_000 };
}

it('counts a file as written when it was moved into place', () => {
  const { directory, anHourAgo } = moveOldAnswer();
  expect([readWorkFile(directory, 'answer.txt', anHourAgo), readWorkFile(directory, 'answer.txt')]).toEqual([
    undefined,
    'right',
  ]);
});

it.runIf(process.platform === 'linux')('keeps the times in a copy of the lab home', () => {
  const { directory, yesterday, anHourAgo } = moveOldAnswer();
  utimesSync(directory, yesterday, yesterday);
  expect(readWorkFile(directory, 'answer.txt', anHourAgo)).toBe('right');
});
