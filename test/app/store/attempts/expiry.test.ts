// Tests which records of attempts are deleted to make room for a new one.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { DiskAttemptStore } from '#app/store/attempts/store.ts';
import type { AttemptSetup } from '#practice/review/record.ts';

const about = { lab: 'lab', title: 'Lab', startedAt: 1000 };
const setup = {} as AttemptSetup;
const examTask = (startedAt: number, task: number) => ({ exam: { title: 'Exam', startedAt, task } });

test.each([
  ['a lab', {}, []],
  ['a retry', { retryOf: { attempt: 1, command: 1 } }, [1]],
  ['an exam task', examTask(3000, 2), [3]],
])('%s deletes the oldest records, except for those that it needs', (_, more, kept) => {
  const home = mkdtempSync(join(tmpdir(), 'expiry-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const store = new DiskAttemptStore(home);
  for (const earlier of [{}, examTask(2000, 1), examTask(3000, 1)])
    store.create({ ...about, ...earlier }, setup, 'lab');
  const newer = Array.from({ length: 199 }, (_, index) => index + 4);
  for (const id of newer) mkdirSync(join(home, 'attempts', String(id)));
  expect(store.create({ ...about, ...more }, setup, 'lab')).toBe(203);
  expect(store.ids()).toEqual([...kept, ...newer, 203]);
});
